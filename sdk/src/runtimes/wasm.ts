import { isResumable } from "@conun/vm/internal";
import { pinOnce } from "../pinning.ts";
import type { TaskRuntime } from "../requester/local/chosen-runtime.ts";
import { isContainerProgram } from "./container-program.ts";
import { WASM_TRAITS } from "./describe.ts";
import type { Executable, Runtime } from "./runtime.ts";

/** The requester's WebAssembly runtime. It needs no storage, because a program is complete in itself. */
export class WasmRuntime implements Runtime {
  readonly #threads: TaskRuntime;

  constructor(threads: TaskRuntime) {
    this.#threads = threads;
  }

  accepts(program: Uint8Array): boolean {
    return !isContainerProgram(program);
  }

  async load(bytes: Uint8Array): Promise<Executable> {
    const program = await pinOnce(bytes);
    return {
      id: program.id,
      traits: WASM_TRAITS,
      run: ({ region, limits, signal, isProbe }) =>
        this.#threads.run({ program, region, limits, signal, isProbe, isResumable: isResumable(bytes) }),
      [Symbol.dispose]: () => undefined,
    };
  }
}
