import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { compileProgram, inputRegion, pin, Runner, type TaskResult } from "@conun/vm";
import type { Packed } from "@conun/vm/internal/pack";
import { scriptProgram } from "@conun/vm/pack";

const utf8 = new TextEncoder();
const LIMITS = { steps: 10n ** 11n, pages: 16_384, outputBytes: 2 ** 26 };

/** A program that runs one text in JavaScript. */
export function javascriptProgram(text: string, packed: Packed = {}): Uint8Array {
  const engine = readFileSync(createRequire(import.meta.url).resolve("quickjs-wasi/quickjs.wasm"));
  return scriptProgram({ language: "javascript", engine, name: "host.js", source: utf8.encode(text), packed });
}

/** A program that runs the JavaScript that it finds on its standard input. */
export function javascriptHost(packed: Packed = {}): (code: string, ...args: string[]) => TaskResult {
  const bytes = javascriptProgram('(0, eval)(require("fs").readFileSync(0, "utf8"));', packed);
  const program = compileProgram(pin(bytes).module);
  const runner = new Runner();
  return (code, ...args) => {
    const region = inputRegion({ stdin: utf8.encode(code), args: ["host.wasm", ...args] });
    return runner.run(program, region, LIMITS);
  };
}

export const text = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
