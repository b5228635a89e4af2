import { outputRoot, toHex } from "@conun/vm";
import { resultLeafHash, toBytes } from "@conun/vm/internal";
import { Computer, ComputerError } from "../../src/compute/computer.ts";

/** A program and the inputs that it is run with, as text that can be sent to a browser. */
export interface Asked {
  readonly program: string;
  readonly regions: readonly string[];
  readonly limits: { readonly steps: number; readonly pages: number; readonly outputBytes: number };
}

/** What each task came to in this browser: steps and hash of the result, or why there is none. */
export async function compute(asked: readonly Asked[]): Promise<readonly (readonly string[])[]> {
  const computer = new Computer();
  const found: string[][] = [];
  for (const { program, regions, limits } of asked) {
    const id = await computer.load(toBytes(program as `0x${string}`));
    const results: string[] = [];
    for (const region of regions) {
      try {
        const task = { ...limits, steps: BigInt(limits.steps) };
        const { kind, code, output, steps } = await computer.run(id, toBytes(region as `0x${string}`), task);
        const leaf = { taskIndex: 0, kind, code, steps, outputRoot: outputRoot(output), outputLength: output.length };
        results.push(`${steps} ${toHex(resultLeafHash(leaf))}`);
      } catch (error) {
        results.push(error instanceof ComputerError ? error.code : String(error));
      }
    }
    found.push(results);
  }
  computer.close();
  return found;
}

Object.assign(globalThis, { compute });
