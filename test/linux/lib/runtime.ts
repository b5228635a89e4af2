import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { decodeContainerProgram, encodeContainerProgram } from "@conun/sdk/runtimes";
import { bundleOf } from "../../../scripts/bundle/bundle.ts";
import { fetchImageBlob } from "../../../sdk/src/node/images/fetch.ts";
import { buildContainerProgram } from "../../../sdk/src/node/images/program.ts";
import { containerBench } from "../../../sdk/test/support/containers.ts";
import { typed } from "../../../worker-node/src/installation/commands.ts";

/** Logs when its container started, and runs its input as code. */
const SCRIPT = `import os, signal, sys, time
print(open("/proc/1/stat").read().split()[21], file=sys.stderr, flush=True)
exec(sys.stdin.read())
`;

/** The command that runs driver.ts. */
export const driver = (...args) => typed(["/mnt/node", "/mnt/driver.cjs", ...args]);

export const resultsOf = (printed) => printed.split("\n").map((line) => JSON.parse(line));

/** Writes the driver, and the programs `shell`, `mounting` and `python` with their blocks. */
export async function writeRuntime(folder) {
  copyFileSync(process.execPath, join(folder, "node"));
  await bundleOf("test/linux/lib/driver.ts", join(folder, "driver.cjs"));
  mkdirSync(join(folder, "blocks"));
  const bench = await containerBench();
  const get = async (cid, options) => {
    const block = await bench.storage.get(cid, options);
    writeFileSync(join(folder, "blocks", `${cid}`), block);
    return block;
  };
  try {
    writeFileSync(join(bench.folder, "task.py"), SCRIPT);
    const python = await buildContainerProgram(join(bench.folder, "task.py"), {});
    await python.publish(bench.storage);
    const shell = encodeContainerProgram(await bench.program({ command: ["sh"] }));
    const mounting = encodeContainerProgram(await bench.program({ command: ["sh"], mounts: ["share"] }));
    for (const [name, bytes] of Object.entries({ shell, mounting, python: python.bytes })) {
      writeFileSync(join(folder, name), bytes);
      const { config, layers } = decodeContainerProgram(bytes);
      for (const blob of [config, ...layers])
        await fetchImageBlob(blob, join(bench.folder, "blob"), { storage: { get } });
    }
  } finally {
    await bench.close();
  }
}
