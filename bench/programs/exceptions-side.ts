// A process that runs the program on its standard input with the engine's own exceptions and lowered, in turns and without a
// meter. What the program prints goes to standard output; to standard error, the ratios of their times. Arguments: WORK ROUNDS.
import { buffer } from "node:stream/consumers";
import { WASI } from "node:wasi";
import { inspect } from "../../vm/src/validate.ts";

const [work = "", rounds] = process.argv.slice(2);
const written = await buffer(process.stdin);
const plain = inspect(written).program?.context.module;
if (plain === undefined || written.equals(plain.bytes)) throw new Error("nothing was lowered");
const own = new WebAssembly.Module(new Uint8Array(written));
const lowered = new WebAssembly.Module(new Uint8Array(plain.bytes));

function timeOf(module: WebAssembly.Module): number {
  const wasi = new WASI({ version: "preview1", args: ["program", work] });
  const instance = new WebAssembly.Instance(module, wasi.getImportObject() as WebAssembly.Imports);
  const before = process.threadCpuUsage();
  if (wasi.start(instance) !== 0) throw new Error(`${work} has failed`);
  const { user, system } = process.threadCpuUsage(before);
  return user + system;
}

const ratios = Array.from({ length: Number(rounds) + 1 }, () => timeOf(lowered) / timeOf(own));
process.stderr.write(JSON.stringify(ratios.slice(1))); // the first run compiles
