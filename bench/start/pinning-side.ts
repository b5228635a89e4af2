// A process whose pool pins a program, compiles it, and runs a task. Arguments: FILE CACHE.
import { readFile } from "node:fs/promises";
import { inputRegion } from "@conun/vm";
import { createPool } from "@conun/vm/pool";

const [file = "", cache] = process.argv.slice(2);
await using pool = createPool({ size: 1, lowPriority: false, cache });
const { programId } = await pool.load(await readFile(file));
const limits = { steps: 10n ** 10n, pages: 8192, outputBytes: 1000 };
const { kind, code } = await pool.run(programId, inputRegion({ stdin: new Uint8Array(0) }), limits);
if (kind !== "halted" || code !== 0) throw new Error(`the task has ${kind} with ${code}`);
