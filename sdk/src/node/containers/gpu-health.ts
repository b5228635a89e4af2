import { readFile } from "node:fs/promises";
import type { Gpu } from "./gpus.ts";
import { type ComputeProcess, cardNamed, computeProcesses, NVIDIA, nvidiaCards } from "./nvidia.ts";
import type { ContainerCheck } from "./self-test.ts";

/** Why tasks do not get a GPU for now. */
export interface GpuProblem {
  readonly gpu: Gpu;
  /** `broken`: a container cannot use it. `busy`: another program computes on it. */
  readonly state: "broken" | "busy";
  readonly cause: string;
  readonly fix?: string;
}

interface Trial {
  readonly check: ContainerCheck;
  readonly at: number;
  /** Whether nvidia-smi listed the card. That changes when the driver is updated or the card is lost. */
  readonly isListed: boolean;
}

const RETRY_MS = 60_000;
/** How long claimed tasks wait for a busy card. A machine that gives a batch back cannot claim it again. */
const PATIENCE_MS = 300_000;
/** Browsers and remote desktops also count as compute processes, and hold less than this. */
const BUSY_BYTES = 512 * 2 ** 20;

/** Finds the GPUs that are broken or busy. */
export class GpuHealth {
  readonly #gpus: readonly Gpu[];
  readonly #try: (gpu: Gpu) => Promise<ContainerCheck>;
  readonly #trials = new Map<Gpu, Trial>();
  readonly #fitAt = new Map<Gpu, number>();

  constructor(gpus: readonly Gpu[], tryGpu: (gpu: Gpu) => Promise<ContainerCheck>) {
    this.#gpus = gpus;
    this.#try = tryGpu;
  }

  /** Has the next check try these again. */
  doubt(gpus: readonly Gpu[]): void {
    for (const gpu of gpus) this.#trials.delete(gpu);
  }

  /** @param usedByTasks The GPUs that our containers have held since it was last called. */
  async check(usedByTasks: () => readonly Gpu[], now: number = performance.now()): Promise<GpuProblem[]> {
    const cards = this.#gpus.some(({ device }) => device.startsWith(NVIDIA)) ? await nvidiaCards() : [];
    const processes = cards.length > 0 ? await computeProcesses() : [];
    const used = usedByTasks();
    const problems: GpuProblem[] = [];
    for (const gpu of this.#gpus) {
      const card = cardNamed(cards, gpu.device);
      const check = await this.#tried(gpu, card !== undefined, now);
      const onCard = processes.filter(({ uuid }) => uuid === card?.uuid);
      if (!check.ok) problems.push({ gpu, state: "broken", cause: check.cause, fix: check.fix });
      else if (await hasOtherUser(onCard, used.includes(gpu))) {
        problems.push({ gpu, state: "busy", cause: `Another program is using ${gpu.device}.` });
      } else this.#fitAt.set(gpu, now);
    }
    return problems;
  }

  /** The GPUs that are broken, or have been busy for too long to wait for. */
  lostAmong(problems: readonly GpuProblem[], now: number = performance.now()): Gpu[] {
    const isLost = ({ gpu, state }: GpuProblem): boolean =>
      state === "broken" || now > (this.#fitAt.get(gpu) ?? 0) + PATIENCE_MS;
    return problems.filter(isLost).map(({ gpu }) => gpu);
  }

  async #tried(gpu: Gpu, isListed: boolean, now: number): Promise<ContainerCheck> {
    const last = this.#trials.get(gpu);
    if (last?.isListed === isListed && (last.check.ok || now < last.at + RETRY_MS)) return last.check;
    const check = await this.#try(gpu);
    this.#trials.set(gpu, { check, at: now, isListed });
    return check;
  }
}

/** On a card that our tasks use, a process is another program's only if it is seen to run outside Podman. */
async function hasOtherUser(processes: readonly ComputeProcess[], isUsedByTasks: boolean): Promise<boolean> {
  for (const { pid, memoryBytes = BUSY_BYTES } of processes) {
    if (memoryBytes < BUSY_BYTES) continue;
    if (!isUsedByTasks) return true;
    const cgroup = await readFile(`/proc/${pid}/cgroup`, "utf8").catch(() => undefined);
    if (cgroup?.includes("libpod") === false) return true;
  }
  return false;
}
