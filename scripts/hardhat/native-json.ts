import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Compiler, CompilerInput, CompilerOutput } from "hardhat/types/solidity";

/** The same compiler, whose output is read with `JSON.parse`. Hardhat's streaming parser takes many seconds for the tests' 70 MB. */
export function withNativeJson(compiler: Compiler): Compiler {
  if (!compiler.isSolcJs) return compiler;
  return {
    ...compiler,
    async compile(input: CompilerInput): Promise<CompilerOutput> {
      const args = [join(import.meta.dirname, "run-solc.ts"), compiler.compilerPath];
      const running = promisify(execFile)(process.execPath, args, { maxBuffer: Number.POSITIVE_INFINITY });
      // If the process ends early, its exit is reported.
      running.child.stdin?.on("error", () => undefined).end(JSON.stringify(input));
      return JSON.parse((await running).stdout) as CompilerOutput;
    },
  };
}
