/** The types of a request's values, and how each is read from text. */

import { con } from "../../protocol/amounts.ts";
import { type Address, address, type Hex } from "../../protocol/primitives.ts";
import { weiOfThreadHours } from "../../protocol/thread-hours.ts";
import { MODEL_NAME } from "../../runtimes/model-name.ts";
import { MOUNT_NAME } from "../../runtimes/mount-name.ts";
import { CONFIDENCE_EXPECTED, CONFIDENCE_RANGE, isConfidence } from "../verify/confidence.ts";
import { arePatterns, PATTERNS_EXPECTED } from "../verify/ignored-files.ts";

export interface ValueType<T> {
  /** A `switch` is off by default, and an `optOut` is on. An `id` is a name or a number. A `list` is text with commas, or an array. */
  readonly kind: "switch" | "optOut" | "integer" | "number" | "amount" | "text" | "path" | "id" | "list";
  /** Completes "It must be". */
  readonly expected: string;
  readonly choices?: readonly string[];
  /** For front ends that put it into their own words. */
  readonly range?: { readonly min: number; readonly max: number } | undefined;
  /** Undefined if the text is no such value. */
  readonly parse: (text: string) => T | undefined;
}

function unlessInvalid<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}

export const SWITCH: ValueType<boolean> = {
  kind: "switch",
  expected: "true or false",
  parse: (text) => (text === "true" || text === "false" ? text === "true" : undefined),
};
export const OPT_OUT: ValueType<boolean> = { ...SWITCH, kind: "optOut" };

export const TEXT: ValueType<string> = { kind: "text", expected: "a string", parse: (text) => text };
export const PATH: ValueType<string> = { ...TEXT, kind: "path", expected: "a path" };
export const POOL: ValueType<string | number> = { ...TEXT, kind: "id", expected: "the name or number of a pool" };

/** In wei. */
export const AMOUNT: ValueType<bigint> = {
  kind: "amount",
  expected: "an amount of CON such as 12.5",
  parse: (text) => unlessInvalid(() => con(text)),
};

/** In wei. Thread-hours have the unit `h`. */
export const COMPUTE: ValueType<bigint> = {
  kind: "amount",
  expected: `${AMOUNT.expected}, or thread-hours such as 50h`,
  parse: (text) => (text.endsWith("h") ? unlessInvalid(() => weiOfThreadHours(text.slice(0, -1))) : AMOUNT.parse(text)),
};

export const STEPS: ValueType<bigint> = {
  kind: "integer",
  expected: "a whole number",
  parse: (text) => (/^\d+$/.test(text) ? BigInt(text) : undefined),
};

/** A request gets the seed `index` only from a stored job or results folder. */
export const SEED: ValueType<bigint | "index"> = {
  kind: "id",
  expected: "a whole number from 0 to 2^256 - 1",
  parse: (text) => (/^\d{1,78}$/.test(text) && BigInt(text) < 2n ** 256n ? BigInt(text) : undefined),
};

export const ADDRESS: ValueType<Address> = {
  kind: "text",
  expected: "an address: 0x and 40 hexadecimal digits",
  parse: (text) => unlessInvalid(() => address(text)),
};

export const RESOLVER: ValueType<"votes" | "proofs" | Address> = {
  kind: "text",
  expected: `votes, proofs, or ${ADDRESS.expected}`,
  parse: (text) => (text === "votes" || text === "proofs" ? text : ADDRESS.parse(text)),
};

export const PROJECT: ValueType<Hex> = {
  kind: "text",
  expected: "the id of a research project: 0x and 64 hexadecimal digits",
  parse: (text) => (/^0x[0-9a-fA-F]{64}$/.test(text) ? (text as Hex) : undefined),
};

export const PYTHON_VERSION: ValueType<string> = {
  kind: "text",
  expected: "a Python version such as 3.12",
  parse: (text) => (/^3\.\d{1,2}$/.test(text) ? text : undefined),
};

export const SHARE: ValueType<number> = {
  kind: "number",
  expected: "a number from 0 to 1",
  parse: (text) => (text.trim() !== "" && Number(text) >= 0 && Number(text) <= 1 ? Number(text) : undefined),
};

export const CONFIDENCE: ValueType<number> = {
  kind: "number",
  expected: CONFIDENCE_EXPECTED,
  range: CONFIDENCE_RANGE,
  parse: (text) => (isConfidence(Number(text)) ? Number(text) : undefined),
};

export const TOLERANCE: ValueType<number> = {
  kind: "number",
  expected: "a number from 0 to below 1, such as 1e-4",
  parse: (text) => (Number(text) < 1 ? SHARE.parse(text) : undefined),
};

export const FILE_PATTERNS: ValueType<string> = {
  kind: "text",
  expected: PATTERNS_EXPECTED,
  parse: (text) => (arePatterns(text) ? text : undefined),
};

export const PATH_PATTERNS: ValueType<string> = {
  kind: "list",
  expected: "paths or names such as `.env,*.log,data/raw`, with a single `*` as the only wildcard",
  parse: (text) => (text.split(",").every((one) => one.trim() !== "" && arePatterns(one)) ? text : undefined),
};

export const MOUNTS: ValueType<string> = {
  kind: "text",
  expected: "names such as genomes,models",
  parse: (text) => (text.split(",").every((name) => MOUNT_NAME.test(name)) ? text : undefined),
};

export const MODELS: ValueType<string> = {
  kind: "list",
  expected: "names on Hugging Face, such as openai/whisper-tiny,google-t5/t5-small@REVISION",
  parse: (text) => (text.split(",").every((name) => MODEL_NAME.test(name)) ? text : undefined),
};

export const integer = (least: number, most: number): ValueType<number> => ({
  kind: "integer",
  expected: `a whole number from ${least} to ${most}`,
  range: { min: least, max: most },
  parse: (text) => (/^\d+$/.test(text) && Number(text) >= least && Number(text) <= most ? Number(text) : undefined),
});

export const oneOf = <const T extends string>(...choices: T[]): ValueType<T> => ({
  kind: "text",
  expected: choices.join(" or "),
  choices,
  parse: (text) => choices.find((choice) => choice === text),
});
