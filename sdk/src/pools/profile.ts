import { getBytes, hexlify, toUtf8Bytes, toUtf8String } from "ethers";
import * as z from "zod/mini";
import { failure } from "../errors/failure.ts";
import type { Hex } from "../protocol/primitives.ts";

/** What a worker publishes about itself. Nothing verifies it. */
export interface WorkerProfile {
  /** The X25519 public key to which private jobs are encrypted. */
  readonly publicKey?: string | undefined;
  /** Present if the worker runs containers. */
  readonly containers?: ContainerCapacity | undefined;
}

/** The resources that a worker offers to containers. */
export interface ContainerCapacity {
  /** As OCI names it, such as `linux/amd64`. */
  readonly platform: string;
  readonly threads: number;
  /** Bytes. */
  readonly memory: number;
  /** The highest disk limit of a task, in bytes. */
  readonly disk: number;
  /** The most bytes of one task's input files. */
  readonly inputs: number;
  /** One entry per device, with its memory in bytes. */
  readonly gpus: readonly {
    readonly model: string;
    readonly memory: number;
    /** @internal Set if it follows neither from the model nor from `nvidia`. */
    readonly maker?: string | undefined;
  }[];
  /** With NVIDIA cards: the driver's major version, and the lowest compute capability among them. */
  readonly nvidia?: { readonly driver: number; readonly capability?: number | undefined } | undefined;
  /** The names of the read-only folders that tasks can ask for. */
  readonly mounts?: readonly string[] | undefined;
}

const MAX_BYTES = 1024;

function parse(value: unknown) {
  // Printable ASCII only: terminals and pages show text that any operator can write.
  const text = (length: number) => z.string().check(z.regex(/^[ -~]+$/), z.maxLength(length));
  const amount = z.int().check(z.nonnegative());
  const gpus = z.array(z.object({ model: text(128), memory: amount, maker: z.optional(text(32)) }));
  const nvidia = z.optional(z.object({ driver: amount, capability: z.optional(z.number()) }));
  const containers = z.object({
    platform: text(64),
    threads: amount,
    memory: amount,
    gpus,
    nvidia,
    // Profiles stay on the chain, and the earliest ones have neither field.
    disk: z._default(amount, 0),
    inputs: z._default(amount, 0),
    mounts: z.optional(z.array(text(32))),
  });
  return z.object({ publicKey: z.optional(text(128)), containers: z.optional(containers) }).safeParse(value);
}

/** A profile as the contract stores it: UTF-8 JSON. Throws `ARGUMENT_INVALID` if it is malformed or too large. */
export function encodeWorkerProfile(profile: WorkerProfile): Hex {
  const { data, error } = parse(profile);
  if (error !== undefined) {
    throw failure("ARGUMENT_INVALID", `${["profile", ...(error.issues[0]?.path ?? [])].join(".")} is invalid.`);
  }
  const bytes = toUtf8Bytes(JSON.stringify(data));
  if (bytes.length <= MAX_BYTES) return hexlify(bytes) as Hex;
  throw failure("ARGUMENT_INVALID", `The profile has ${bytes.length} bytes; the limit is ${MAX_BYTES}.`);
}

/** Undefined if the bytes are not a valid profile. Unknown fields are ignored. */
export function decodeWorkerProfile(stored: Hex): WorkerProfile | undefined {
  try {
    return parse(JSON.parse(toUtf8String(getBytes(stored)))).data;
  } catch {
    return undefined;
  }
}
