// What must be uploaded after a small package is added to a PyTorch image.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { totalSize } from "@conun/sdk/internal";
import { buildContainerProgram } from "../../sdk/src/node/images/program.ts";
import { withFolder } from "../../sdk/src/node/packages/folders.ts";
import { decodeContainerProgram, type ImageBlob } from "../../sdk/src/runtimes/container-program.ts";
import type { BenchContext, Row } from "../lib/report.ts";

const ADDED = "tabulate";
/** The packages of the examples. */
const PYTORCH = { conda: ["pytorch-cpu", "torchvision"], PyPI: ["timm", "transformers"] };

type Stored = ImageBlob["stored"];

function objectsOf({ conda, PyPI }: typeof PYTORCH, { log, signal }: BenchContext): Promise<Stored[]> {
  return withFolder(async (folder) => {
    const script = join(folder, "main.py");
    const header = `# dependencies = ${JSON.stringify(PyPI)}\n# tool.conun.conda = ${JSON.stringify(conda)}`;
    await writeFile(script, `# /// script\n${header}\n# ///\nimport torch\n`);
    const { bytes } = await buildContainerProgram(script, { onNotice: log, signal });
    const { config, layers } = decodeContainerProgram(bytes);
    return [config, ...layers].map(({ stored }) => stored);
  });
}

export async function packageRows(context: BenchContext): Promise<Row[]> {
  const figures: number[] = [];
  const notes: string[] = [];
  const known = new Set((await objectsOf(PYTORCH, context)).map(({ cid }) => cid));
  for (const [source, packages] of Object.entries(PYTORCH)) {
    const after = await objectsOf({ ...PYTORCH, [source]: [...packages, ADDED] }, context);
    const mb = (totalSize(after.filter(({ cid }) => !known.has(cid))) / 1e6).toFixed(1);
    const note = `${source}: ${mb} of ${Math.round(totalSize(after) / 1e6)} MB in ${after.length - 1} layers`;
    context.log(note);
    figures.push(Number(mb));
    notes.push(note);
  }
  return [{ name: "add_package_mb", value: Math.max(...figures), unit: "MB", goal: 20, note: notes.join("; ") }];
}
