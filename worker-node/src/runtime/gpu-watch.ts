import { setTimeout as sleep } from "node:timers/promises";
import type { ContainerCapacity, Resources } from "@conun/sdk/internal";
import type { Gpu } from "@conun/sdk/internal/node";
import { type GpuProblem, makerOfGpu, makerOfOffered, type Nvidia, nvidiaOf } from "@conun/sdk/internal/node";
import type { ContainerRuntime } from "@conun/sdk/node";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import { type Refusal, refuse } from "../strategy/refusal.ts";
import { type Capacity, gpusThatFit } from "../strategy/resources.ts";

const CHECK_MS = 10_000;

export const capacityOfGpus = (gpus: readonly Gpu[] = []): Pick<Capacity, "gpuMemoryBytes" | "gpuMakers"> => ({
  gpuMemoryBytes: gpus.map(({ memoryBytes }) => memoryBytes),
  gpuMakers: gpus.map(makerOfGpu),
});

interface GpuWatchParts {
  readonly runtime: Pick<ContainerRuntime, "gpus" | "checkGpus">;
  readonly log: Logger;
  readonly wake: () => void;
}

/** Keeps track of which offered GPUs work and are not in use by other programs, so that nothing is claimed for the others. */
export class GpuWatch extends Component<GpuWatchParts> {
  readonly #stopping = new AbortController();
  #watching: Promise<void> | undefined;
  #problems: readonly GpuProblem[] = [];
  #nvidia: Nvidia | undefined;

  get problems(): readonly GpuProblem[] {
    return this.#problems;
  }

  get nvidia(): Nvidia | undefined {
    return this.#nvidia;
  }

  /** For the profile. A busy card stays in it, so that jobs wait for it. */
  get working(): readonly Gpu[] {
    return this.#without(this.#problems.filter(({ state }) => state === "broken"));
  }

  /** The working cards, as the profile lists them. It has little room, so it names only makers that readers cannot derive. */
  get offered(): ContainerCapacity["gpus"] {
    return this.working.map((gpu) => {
      const maker = makerOfGpu(gpu);
      const listed = { model: gpu.model, memory: gpu.memoryBytes };
      return maker === undefined || maker === makerOfOffered(listed, this) ? listed : { ...listed, maker };
    });
  }

  get available(): readonly Gpu[] {
    return this.#without(this.#problems);
  }

  /** Resolves after the first check. */
  async start(): Promise<void> {
    if (this.parts.runtime.gpus.length === 0) return;
    await this.#check();
    this.#watching = this.#watch();
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#watching;
  }

  /** Why tasks that fit this machine cannot get their GPUs now. */
  refusalOf(resources: Resources): Refusal | undefined {
    if (gpusThatFit(resources, capacityOfGpus(this.available)) >= resources.gpus) return undefined;
    const causes = this.#problems.map(
      ({ gpu, state }) => `${gpu.device} ${state === "busy" ? "is in use by another program" : "does not work"}`,
    );
    return refuse("resources-lacking", causes.join(", "));
  }

  #without(problems: readonly GpuProblem[]): readonly Gpu[] {
    return this.parts.runtime.gpus.filter((one) => !problems.some(({ gpu }) => gpu === one));
  }

  async #watch(): Promise<void> {
    const { signal } = this.#stopping;
    while (await sleep(CHECK_MS, true, { signal }).catch(() => false)) await this.#check();
  }

  async #check(): Promise<void> {
    const { runtime, log, wake } = this.parts;
    const before = this.#problems;
    this.#problems = await runtime.checkGpus();
    let hasChanged = false;
    for (const gpu of runtime.gpus) {
      const problem = this.#problems.find((one) => one.gpu === gpu);
      if (problem?.state === before.find((one) => one.gpu === gpu)?.state) continue;
      hasChanged = true;
      const fields = { gpu: gpu.device, cause: problem?.cause, hint: problem?.fix };
      if (problem?.state === "broken") log.warn(fields, "a GPU does not work, and is not offered");
      else log.info(fields, problem ? "a GPU is left to another program" : "a GPU is available again");
    }
    if (hasChanged || this.#nvidia === undefined)
      this.#nvidia = await nvidiaOf(this.working.map(({ device }) => device));
    if (hasChanged) wake();
  }
}
