import { failure } from "../../errors/failure.ts";
import { makerOfGpu, suits } from "../../runtimes/gpu-makers.ts";
import type { Resources } from "../../runtimes/runtime.ts";
import { cardNamed, NVIDIA, nvidiaCards } from "./nvidia.ts";

export interface Gpu {
  /** Its name in the Container Device Interface (CDI), such as `nvidia.com/gpu=0`. */
  readonly device: string;
  readonly model: string;
  readonly memoryBytes: number;
}

/** A device that the owner offers. Model and memory may be left out for a card that nvidia-smi lists. */
export interface GpuSetting {
  readonly device: string;
  readonly model?: string | undefined;
  readonly memoryBytes?: number | undefined;
}

const CDI_NAME = /^[a-z0-9][\w.-]*\/[a-z0-9][\w.-]*=[a-z0-9][\w.:-]*$/i;

/**
 * The GPUs that the owner names, or else all that nvidia-smi lists.
 *
 * @throws ConunError `ARGUMENT_INVALID` for a setting that does not describe exactly one device.
 */
export async function findGpus(settings?: readonly GpuSetting[]): Promise<Gpu[]> {
  if (settings?.length === 0) return [];
  const cards = await nvidiaCards();
  if (settings === undefined) return cards.map(({ uuid: _, ...gpu }) => gpu);
  const seen = new Set<string>();
  return settings.map(({ device, ...given }) => {
    const invalid = (why: string): Error => failure("ARGUMENT_INVALID", `The GPU ${JSON.stringify(device)} ${why}.`);
    if (!CDI_NAME.test(device)) throw invalid(`is not a CDI name such as ${NVIDIA}0`);
    if (device.endsWith("=all")) throw invalid("is a group of devices: name each one");
    const card = cardNamed(cards, device);
    if (seen.has(card?.device ?? device)) throw invalid("is named twice");
    seen.add(card?.device ?? device);
    const [model, memoryBytes] = [given.model ?? card?.model, given.memoryBytes ?? card?.memoryBytes];
    if (model === undefined || memoryBytes === undefined)
      throw invalid("is not listed by nvidia-smi: set its model and memory");
    return { device, model, memoryBytes };
  });
}

/** The smallest of `gpus` that satisfy a task; undefined if there are too few. */
export function chooseGpus(gpus: readonly Gpu[], resources: Resources): Gpu[] | undefined {
  const { gpus: count, gpuMemoryBytes, gpuMaker } = resources;
  const fitting = gpus.filter((gpu) => gpu.memoryBytes >= gpuMemoryBytes && suits(makerOfGpu(gpu), gpuMaker));
  return fitting.length < count ? undefined : fitting.sort((a, b) => a.memoryBytes - b.memoryBytes).slice(0, count);
}
