import { join } from "node:path";
import { failure } from "../errors/failure.ts";
import { isContainerProgram } from "../runtimes/container-program.ts";
import type { Executable, LoadOptions, Runtime } from "../runtimes/runtime.ts";
import type { ContainerRuntime } from "./containers/runtime.ts";
import { conunPaths } from "./paths.ts";

/** The requester's own Podman, if it has one. Nothing is loaded or started until a task has to run here. */
export class LocalContainers implements Runtime {
  #runtime: Promise<ContainerRuntime> | undefined;

  accepts(program: Uint8Array): boolean {
    return isContainerProgram(program);
  }

  /** @throws ConunError `RUNTIME_MISSING`, and as `ContainerRuntime.load`. */
  async load(program: Uint8Array, options: LoadOptions): Promise<Executable> {
    this.#runtime ??= open();
    return (await this.#runtime).load(program, options);
  }

  async close(): Promise<void> {
    await (await this.#runtime?.catch(() => undefined))?.close();
  }
}

async function open(): Promise<ContainerRuntime> {
  const [{ ContainerRuntime }, { findGpus }] = await Promise.all([
    import("./containers/runtime.ts"),
    import("./containers/gpus.ts"),
  ]);
  const gpus = await findGpus().catch(() => []);
  return ContainerRuntime.open({ directory: join(conunPaths().cache, "containers"), gpus }).catch((cause: Error) => {
    throw failure("RUNTIME_MISSING", `This machine cannot run containers: ${cause.message}`, { cause });
  });
}
