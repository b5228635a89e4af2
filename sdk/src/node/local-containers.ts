import { join } from "node:path";
import type { Client } from "../client/client.ts";
import { mapAtOnce } from "../concurrent.ts";
import { failure } from "../errors/failure.ts";
import { isContainerProgram } from "../runtimes/container-program.ts";
import type { Executable, Execution, LoadOptions, Runtime } from "../runtimes/runtime.ts";
import type { ContainerRuntime } from "./containers/runtime.ts";
import { conunPaths } from "./paths.ts";

/** The requester's own Podman, if it has one. Nothing is loaded or started until a task has to run here. */
export class LocalContainers implements Runtime {
  #runtime: Promise<ContainerRuntime> | undefined;
  readonly #client: Client;

  constructor(client: Client) {
    this.#client = client;
  }

  accepts(program: Uint8Array): boolean {
    return isContainerProgram(program);
  }

  /** @throws ConunError `RUNTIME_MISSING`, and as `ContainerRuntime.load`. */
  async load(program: Uint8Array, options: LoadOptions): Promise<Executable> {
    this.#runtime ??= open();
    const executable = await (await this.#runtime).load(program, options);
    const { job } = options;
    const storeFiles: Execution["storeFiles"] = async (paths, upload) => {
      // A replay has no place in storage, and only reports its files.
      if (job === undefined) {
        const { hashFile } = await import("./files/describe.ts");
        return mapAtOnce(1, paths, (path) => hashFile(path, upload));
      }
      const place = { ...job, storage: options.storage };
      return (await import("./files/upload.ts")).uploadOutputs(this.#client, place, paths, upload);
    };
    return { ...executable, run: (task) => executable.run({ ...task, storeFiles }) };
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
