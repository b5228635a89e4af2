// The program of a container job: docs/design/formats.md, "Container programs".

import { type ProgramId, toHex } from "@conun/vm";
import { keccak, tag } from "@conun/vm/internal";
import * as z from "zod/mini";
import { failure } from "../errors/failure.ts";
import { upgradeContainerProgram } from "../storage/codec/earlier-versions.ts";
import { MOUNT_NAME } from "./mount-name.ts";
import type { ProgramTraits } from "./runtime.ts";

/** A step of a container is a microsecond of the time that it runs. */
export const CONTAINER_STEPS_PER_SECOND = 1_000_000;
/** The largest size of an encoded container program, without its image. */
export const MAX_CONTAINER_PROGRAM_BYTES = 262_144;
/** The largest number of layers in an image. */
export const MAX_LAYERS = 127;

export const DEFAULT_DISK_BYTES: number = 2 ** 30;
const TOOLKIT_MAKERS = { cuda: "NVIDIA", rocm: "AMD" } as const;
const PREFIX = new TextEncoder().encode('{"kind":"conun/container"');

/** The least and the most that a task can ask for. */
export const RESOURCE_RANGES: Readonly<
  Record<"threads" | "processes" | "diskBytes" | "gpus" | "gpuMemoryBytes", Range>
> = {
  threads: [1, 1024],
  processes: [1, 65_536],
  diskBytes: [1, 2 ** 44],
  gpus: [0, 16],
  gpuMemoryBytes: [0, 2 ** 44],
};

type Range = readonly [least: number, most: number];

const between = (least: number, most: number): z.ZodMiniInt => z.int().check(z.gte(least), z.lte(most));
const word = z.string().check(z.refine((text) => !text.includes("\0"), "contains a zero byte"));

const blob = z.strictObject({
  mediaType: z.string().check(z.maxLength(200)),
  digest: z.string().check(z.regex(/^sha256:[0-9a-f]{64}$/)),
  size: z.int().check(z.nonnegative()),
  /** The blob in storage, or its ciphertext if there is a `key`. */
  stored: z.strictObject({ cid: z.string().check(z.maxLength(200)), size: z.int().check(z.nonnegative()) }),
  key: z.optional(z.string().check(z.regex(/^0x[0-9a-f]{64}$/))),
});

const schema = z.strictObject({
  kind: z.literal("conun/container"),
  version: z.literal(3),
  platform: z.enum(["linux/amd64", "linux/arm64"]),
  config: blob,
  layers: z.array(blob).check(z.maxLength(MAX_LAYERS)),
  /** Replaces the image's entry point and command, unless it is empty. A task's arguments follow it. */
  command: z.array(word),
  environment: z.record(z.string().check(z.regex(/^[A-Za-z_][A-Za-z0-9_]*$/)), word),
  threads: between(...RESOURCE_RANGES.threads),
  processes: between(...RESOURCE_RANGES.processes),
  diskBytes: between(...RESOURCE_RANGES.diskBytes),
  gpus: between(...RESOURCE_RANGES.gpus),
  gpuMemoryBytes: between(...RESOURCE_RANGES.gpuMemoryBytes),
  /** Set if tasks have input files: the most bytes of one task's. */
  inputBytes: z.optional(z.int().check(z.nonnegative())),
  /** The workers' folders that tasks read below /mnt. */
  mounts: z.optional(z.array(z.string().check(z.regex(MOUNT_NAME))).check(z.minLength(1), z.maxLength(64))),
  /** What the image is built for, and so which GPUs suit it. A program without GPUs has it too, because its retry may ask for one. */
  gpuToolkit: z.optional(z.strictObject({ name: z.enum(["cuda", "rocm"]), version: word.check(z.minLength(1)) })),
  /** Set if the command continues in the tasks' arguments, so that no other command fits those tasks. */
  hasPartialCommand: z.optional(z.literal(true)),
});

/** An OCI image by the digests of its parts, a command, and resources. Memory, time and output are limits of the job. */
export type ContainerProgram = z.infer<typeof schema>;
export type ImageBlob = z.infer<typeof blob>;

/** Whether a program's bytes begin as those of a container program. */
export const isContainerProgram = (bytes: Uint8Array): boolean => PREFIX.every((byte, i) => bytes[i] === byte);

/**
 * Validates and encodes a container program.
 *
 * @throws ConunError `PROGRAM_REFUSED`
 */
export function encodeContainerProgram(program: Omit<ContainerProgram, "kind" | "version">): Uint8Array {
  const json = JSON.stringify(checked({ ...program, kind: "conun/container", version: 3 }));
  const bytes = new TextEncoder().encode(json);
  checkSize(bytes);
  return bytes;
}

/** Reads bytes of untrusted origin. A program of an earlier version is converted. @throws ConunError `PROGRAM_REFUSED` */
export function decodeContainerProgram(bytes: Uint8Array): ContainerProgram {
  checkSize(bytes);
  let value: unknown;
  try {
    value = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
  } catch (cause) {
    throw failure("PROGRAM_REFUSED", "The container program is not JSON in UTF-8.", { cause });
  }
  return checked(upgradeContainerProgram(value));
}

/** The program id of an encoded container program. */
export function containerProgramId(bytes: Uint8Array): ProgramId {
  return toHex(keccak(Uint8Array.from([...tag("container"), ...keccak(bytes)]))) as ProgramId;
}

/** The traits of a container program, such as the resources that its tasks need. */
export function containerTraits({
  threads,
  gpus,
  gpuMemoryBytes,
  platform,
  gpuToolkit,
  diskBytes,
  inputBytes,
  mounts,
}: ContainerProgram): ProgramTraits {
  const toolkit = gpus > 0 ? gpuToolkit : undefined;
  const gpuMaker = toolkit && TOOLKIT_MAKERS[toolkit.name];
  const cuda = toolkit?.name === "cuda" && toolkit.version;
  const resources = { threads, gpus, gpuMemoryBytes, ...(gpuMaker && { gpuMaker }) };
  return {
    isDeterministic: false,
    stepsPerSecond: CONTAINER_STEPS_PER_SECOND,
    resources,
    platform,
    ...(cuda && { cuda }),
    ...(diskBytes > DEFAULT_DISK_BYTES && { diskBytes }),
    ...(inputBytes !== undefined && { inputBytes }),
    ...(mounts && { mounts }),
  };
}

function checkSize({ length }: Uint8Array): void {
  if (length <= MAX_CONTAINER_PROGRAM_BYTES) return;
  throw failure(
    "PROGRAM_REFUSED",
    `The container program has ${length} bytes; the limit is ${MAX_CONTAINER_PROGRAM_BYTES}.`,
  );
}

function checked(value: unknown): ContainerProgram {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  throw failure("PROGRAM_REFUSED", `Not a valid container program: ${z.prettifyError(parsed.error).slice(0, 500)}`);
}
