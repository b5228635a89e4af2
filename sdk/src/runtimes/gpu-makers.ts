// Whose GPUs an image can use. On another maker's card, most programs silently compute on the CPU.
import type { ContainerCapacity } from "../pools/profile.ts";

const MAKERS = [
  { maker: "NVIDIA", device: /(^|\.)nvidia\.com\//, model: /\b(nvidia|geforce|quadro|tesla)\b/i },
  { maker: "AMD", device: /(^|\.)amd\.com\//, model: /\b(amd|radeon|instinct)\b/i },
  { maker: "Intel", device: /(^|\.)intel\.com\//, model: /\b(intel|arc)\b/i },
];

const makerOfModel = (name: string): string | undefined => MAKERS.find(({ model }) => model.test(name))?.maker;

/** Of a card of this machine, by its name in the Container Device Interface or else by its model. */
export const makerOfGpu = (gpu: { readonly device: string; readonly model: string }): string | undefined =>
  MAKERS.find(({ device }) => device.test(gpu.device))?.maker ?? makerOfModel(gpu.model);

/** Of a card in a profile. A worker publishes its maker only if the rest does not show it. */
export const makerOfOffered = (
  { maker, model }: { readonly maker?: string | undefined; readonly model: string },
  { nvidia }: Pick<ContainerCapacity, "nvidia">,
): string | undefined => maker ?? makerOfModel(model) ?? (nvidia && "NVIDIA");

/** A card of an unknown maker may suit every program, and every card may suit a program that names no maker. */
export const suits = (maker: string | undefined, needed: string | undefined): boolean =>
  maker === undefined || needed === undefined || maker === needed;

/** Why a machine with enough GPUs cannot run a program, to follow "has". */
export const describeOtherMaker = (needed: string | undefined, gpus: number): string =>
  `${gpus === 1 ? `no ${needed} GPU` : `fewer than ${gpus} ${needed} GPUs`} (the image is built for ${needed === "AMD" ? "ROCm" : "CUDA"})`;
