import { failure } from "../errors/failure.ts";
import type { JobSpec } from "./market.ts";
import { type Address, address, type Hex, NOBODY } from "./primitives.ts";

/** The fields of `JobSpec.extension`. Version 1 has only the attester; quorum jobs ignore the last two. */
export interface Extension {
  /** The storage attester, on whose receipts results are paid; undefined if the job names none. */
  readonly attester: Address | undefined;
  /** The pool whose members alone may claim; zero: anybody may. */
  readonly pool: number;
  /** Steps a second by which a challenge window grows with the revealed steps; zero in version 1. */
  readonly replaySpeed: bigint;
  /** Seconds after which another owner may take a claim over; zero: never. */
  readonly backupDelay: number;
}

const SPEED_UNIT = 1_000_000n;
const MAX_FIELD = 2 ** 32 - 1;

/** Workers decode it for each of their results on every pass, and an address checksum takes a hash. */
const decoded = new WeakMap<object, Extension>();

/** Reads the `extension` of a specification. */
export function decodeExtension(spec: Pick<JobSpec, "extension">): Extension {
  const known = decoded.get(spec);
  if (known !== undefined) return known;
  const attester = `0x${spec.extension.slice(-40)}`;
  const fields = {
    attester: attester === NOBODY ? undefined : address(attester, "extension"),
    pool: Number(`0x${spec.extension.slice(18, 26)}`),
    replaySpeed: BigInt(`0x${spec.extension.slice(10, 18)}`) * SPEED_UNIT,
    backupDelay: Number(spec.extension.slice(0, 10)),
  };
  decoded.set(spec, fields);
  return fields;
}

/**
 * The `extension` of a specification; with only an attester it is valid in version 1. A replay speed other than zero is
 * rounded down to whole millions, but not below one million.
 *
 * @throws ConunError `ARGUMENT_INVALID` if the speed is negative, or the pool or the delay is not a whole 32-bit number.
 */
export function encodeExtension(fields: ExtensionOptions): Hex {
  const { attester = NOBODY, pool = 0, replaySpeed = 0n, backupDelay = 0 } = fields;
  if (replaySpeed < 0n) throw failure("ARGUMENT_INVALID", `replaySpeed: ${replaySpeed} is negative.`);
  for (const [name, value] of Object.entries({ pool, backupDelay })) {
    if (Number.isInteger(value) && value >= 0 && value <= MAX_FIELD) continue;
    throw failure("ARGUMENT_INVALID", `${name}: ${value} is not a whole number from 0 to ${MAX_FIELD}.`);
  }
  const speed = replaySpeed === 0n ? 0 : Math.min(MAX_FIELD, Math.max(1, Number(replaySpeed / SPEED_UNIT)));
  const upper = [backupDelay, speed, pool].map((field) => field.toString(16).padStart(8, "0"));
  return `0x${upper.join("")}${attester.slice(2).toLowerCase()}`;
}

type ExtensionOptions = { readonly [Field in keyof Extension]?: Extension[Field] | undefined };
