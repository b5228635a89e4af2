/** Completes and checks the options of a job before anything is built or paid. */
import { realpath } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { parseToml } from "@conun/cli-kit";
import { isInside } from "@conun/sdk/internal/node";
import { findDeclaration } from "@conun/sdk/node";
import { z } from "zod";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import type { SourceOptions } from "../../program/source.ts";
import type { JobOptions } from "../options.ts";
import { comparerOf } from "./compare.ts";
import { type CompareOptions, type ContainerOptions, isContainerJob, MAX_CONTAINER_MIB } from "./options.ts";

type Options = JobOptions & SourceOptions & ContainerOptions & CompareOptions;
type Name = keyof Options;

const MAX_WASM_MIB = 4096;
const NATIVE_ONLY: readonly Name[] = ["base", "python"];
const RESOURCES: readonly Name[] = ["threads", "processes", "gpus", "gpuMemory", "disk"];
const COMPARISON: readonly Name[] = ["tolerance", "compare"];
/** What only jobs with fraud proofs or votes have. */
const PROOFS: readonly Name[] = [
  "resolver",
  "votes",
  "retries",
  "auditRate",
  "segmentSeconds",
  "segmentSteps",
  "sampleSegments",
];

const mebibytes = z.int().min(1).max(MAX_CONTAINER_MIB);
const header = z.looseObject({
  tool: z
    .looseObject({
      conun: z
        .strictObject({
          // The image builder reads these two.
          conda: z.unknown(),
          cuda: z.unknown(),
          files: z.string(),
          memory: mebibytes,
          disk: mebibytes,
          threads: z.int().min(1).max(1024),
          tolerance: z.number().min(0).lt(1),
        })
        .partial()
        .optional(),
    })
    .optional(),
});

/**
 * The options, with those that a native script's header gives in `[tool.conun]`.
 *
 * @param original For a retry, what the job itself has.
 * @throws CliError USAGE for options that do not go together.
 */
export async function checkedOptions<T extends Options>(
  { out }: Pick<Context, "out">,
  program: string | undefined,
  options: T,
  original?: { readonly isContainer: boolean },
): Promise<T> {
  refuseMisfits(options, program === undefined && original?.isContainer === true);
  if (options.compare !== undefined) await comparerOf(options.compare);
  if (options.native !== true || program === undefined) return options;
  const defaults = Object.entries(await headerOptions(program)).filter(
    ([name]) => options[name as Name] === undefined && !(name === "tolerance" && options.compare !== undefined),
  );
  if (defaults.length > 0)
    out.note(`from the script's header: ${defaults.map(([name, value]) => `--${name} ${value}`).join(" ")}`);
  return { ...options, ...Object.fromEntries(defaults) };
}

/** @param keepsContainer Whether the program is that of an earlier container job. */
function refuseMisfits(options: Options, keepsContainer: boolean): void {
  const refuse = (names: readonly Name[], why: string, hint: string): void => {
    const name = names.find((one) => options[one] !== undefined);
    if (name === undefined) return;
    throw cliError("USAGE", `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)} ${why}.`, { hint });
  };
  const isContainer = isContainerJob(options) || keepsContainer;
  const useContainers = "Add --native for a Python script, or give an image with --image.";
  if (options.pool === undefined) {
    const hint = `Add --pool NAME. \`${COMMAND} pool create NAME\` creates one.`;
    refuse(["native", "image", "private"], "needs a pool of workers that you trust", hint);
  }
  if (options.native !== true) refuse(NATIVE_ONLY, "applies only with --native", "Add --native, or omit it.");
  if (!isContainer) {
    refuse([...RESOURCES, ...COMPARISON], "applies only to containers", useContainers);
    if ((options.memory ?? 0) > MAX_WASM_MIB)
      refuse(["memory"], `is at most ${MAX_WASM_MIB} for WebAssembly`, useContainers);
  } else {
    refuse(["steps"], "does not apply to containers, which are billed by time", "Limit tasks with --seconds.");
    if (options.gpus === 0) refuse(["gpuMemory"], "needs a GPU", "Omit --gpus 0.");
  }
  if (isContainer || options.private === true) {
    const why = `does not apply to ${isContainer ? "container" : "private"} jobs, which have no fraud proofs or votes`;
    const hint = "Omit it. --check sets the share of tasks that are spot-checked.";
    refuse((options.replicas ?? 1) > 1 ? ["replicas"] : PROOFS, why, hint);
  }
}

async function headerOptions(script: string): Promise<object> {
  const text = (await findDeclaration(script).catch(() => undefined))?.header;
  if (text === undefined) return {};
  const invalid = (why: string, hint = "Fix the header."): Error =>
    cliError("USAGE", `The header of ${script} is invalid: ${why}`, { hint });
  let table: unknown;
  try {
    table = parseToml(text);
  } catch (error) {
    throw invalid(String((error as Error).message.split("\n")[0]));
  }
  const parsed = header.safeParse(table);
  if (!parsed.success) throw invalid(z.prettifyError(parsed.error));
  const { conda: _conda, cuda: _cuda, files, ...others } = parsed.data.tool?.conun ?? {};
  if (files === undefined) return others;
  const path = resolve(dirname(script), files);
  // The script may be a stranger's, and must not make this command upload the user's other files.
  const target = await realpath(path).catch(() => undefined);
  if (target !== undefined && !isInside(await realpath(dirname(script)), target))
    throw invalid(`files = "${files}" leads out of the script's folder.`, "Name such files with --files.");
  return { files: path, ...others };
}
