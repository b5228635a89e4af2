import { createHash } from "node:crypto";
import type { TaskInput } from "@conun/sdk/internal";
import { drawSeed } from "@conun/sdk/internal/request";
import { taskSeed } from "@conun/vm/internal";
import { z } from "zod";
import { Problem } from "../problem.ts";
import { DEFAULTS, JSON_DEPTH, LIMITS, STEPS_A_SECOND } from "./limits.ts";
import type { Programs, Source } from "./programs.ts";

export const LANGUAGES = ["javascript", "python", "ruby"] as const;

/** What a request asks to have computed. */
export interface Order {
  readonly route: "run" | "map";
  readonly source: Source;
  readonly tasks: readonly TaskInput[];
  /** The seed that each task has named, or that was drawn for it. */
  readonly seeds: readonly number[];
  /** Limits of each task. */
  readonly steps: number;
  readonly outputBytes: number;
  /** Orders of one kind can share a job. */
  readonly kind: string;
  /** Stands for the whole request. */
  readonly subject: string;
  /** Memory that it may take. */
  readonly bytes: number;
}

const base64 = z.base64().transform((text) => new Uint8Array(Buffer.from(text, "base64")));
const utf8 = new TextEncoder();
const WASM = Buffer.from("\0asm");

const program = z.union(
  [
    z.string().max(100),
    z.strictObject({ wasm: base64 }),
    z.strictObject({ language: z.enum(LANGUAGES), source: z.string() }),
  ],
  `is a name that GET / lists, {"wasm": BASE64}, or {"language": "${LANGUAGES.join('" or "')}", "source": TEXT}`,
);
const common = {
  program,
  seconds: z.number().positive().max(LIMITS.seconds).optional(),
  steps: z
    .int()
    .positive()
    .max(LIMITS.seconds * STEPS_A_SECOND)
    .optional(),
  outputBytes: z.int().positive().max(LIMITS.outputBytes).default(DEFAULTS.outputBytes),
};
const BODIES = {
  run: z.strictObject({ ...common, input: z.unknown().default("") }),
  map: z.strictObject({ ...common, inputs: z.array(z.unknown()).min(1).max(LIMITS.tasks) }),
};

/** What the machine would refuse must not get into a job that others share. */
const argument = z
  .union([z.string(), z.number().transform(String)])
  .refine((text) => text.isWellFormed() && !text.includes("\0"), "must be text without NUL characters");
const task = z.object({
  stdin: z.string().optional(),
  stdinBase64: base64.optional(),
  args: z.array(argument).max(256).default([]),
  seed: z.int().nonnegative().optional(),
});

/** Reads a request's body. Nothing of a program is run, checked or pinned for it. @throws Problem */
export function orderOf(route: Order["route"], body: Uint8Array, programs: Programs): Order {
  const asked = checked(BODIES[route], jsonOf(body), []);
  const { seconds = DEFAULTS.seconds, steps = Math.ceil(seconds * STEPS_A_SECOND), outputBytes } = asked;
  if (asked.seconds !== undefined && asked.steps !== undefined) throw invalid("Name seconds or steps, not both.");
  const source = programs.sourceOf(bounded(asked.program));
  const read =
    "inputs" in asked
      ? asked.inputs.map((input, index) => taskOf(input, source.name, ["inputs", index]))
      : [taskOf(asked.input, source.name, ["input"])];
  const seeds = read.map(({ seed }) => seed ?? Number(drawSeed()));
  const tasks = read.map((one, index) => ({ ...one, seed: taskSeed(seeds[index] as number) }));
  if (tasks.length * steps > LIMITS.totalSeconds * STEPS_A_SECOND) {
    throw invalid(`All tasks together may have ${LIMITS.totalSeconds} seconds: name fewer, or send fewer inputs.`);
  }
  if (tasks.length * outputBytes > LIMITS.totalOutputBytes) {
    throw invalid(`All tasks together may have ${LIMITS.totalOutputBytes} outputBytes: name fewer.`);
  }
  const subject = `${route} ${createHash("sha256").update(body).digest("hex")}`;
  const bytes = body.length + tasks.length * outputBytes;
  const kind = `${source.key} ${steps} ${outputBytes}`;
  return { route, source, tasks, seeds, steps, outputBytes, kind, subject, bytes };
}

function bounded(asked: z.infer<typeof program>): z.infer<typeof program> {
  if (typeof asked === "string") return asked;
  const [bytes, most] =
    "wasm" in asked ? [asked.wasm.length, LIMITS.wasmBytes] : [Buffer.byteLength(asked.source), LIMITS.scriptBytes];
  if (bytes > most) throw new Problem(413, "TOO_LARGE", `program: has ${bytes} bytes, and may have ${most}.`);
  if ("wasm" in asked && !WASM.equals(asked.wasm.subarray(0, WASM.length)))
    throw invalid("program: is not WebAssembly.");
  return asked;
}

interface RequestedTask {
  readonly stdin: Uint8Array;
  readonly args?: readonly string[];
  readonly seed?: number | undefined;
}

/** As a value of a job's JSON. */
function taskOf(input: unknown, name: string, place: readonly PropertyKey[]): RequestedTask {
  const keys = typeof input === "object" && input !== null ? Object.keys(input) : [];
  if (keys.length === 0 || !keys.every((key) => Object.hasOwn(task.shape, key))) {
    const stdin = utf8.encode(typeof input === "string" ? input : JSON.stringify(input));
    return { stdin };
  }
  const { stdin, stdinBase64, args, seed } = checked(task, input, place);
  if (stdin !== undefined && stdinBase64 !== undefined) throw invalid("A task has stdin or stdinBase64, not both.");
  return { stdin: stdinBase64 ?? utf8.encode(stdin), args: [name, ...args], seed };
}

const invalid = (message: string): Problem => new Problem(400, "REQUEST_INVALID", message);

/** Before parsing, which would build every level first. */
function isTooDeep(json: Uint8Array): boolean {
  const [quote, backslash, ...brackets] = Buffer.from('"\\[{]}');
  let [depth, isInString] = [0, false];
  for (let at = 0; at < json.length && depth <= JSON_DEPTH; at++) {
    const byte = json[at];
    if (byte === quote) isInString = !isInString;
    else if (isInString) at += byte === backslash ? 1 : 0;
    else if (byte === brackets[0] || byte === brackets[1]) depth++;
    else if (byte === brackets[2] || byte === brackets[3]) depth--;
  }
  return depth > JSON_DEPTH;
}

function jsonOf(body: Uint8Array): unknown {
  if (isTooDeep(body)) throw invalid(`The body is nested more than ${JSON_DEPTH} levels deep: send the input as text.`);
  try {
    return JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(body));
  } catch {
    throw invalid('The body is not JSON. Send one like {"program": "primes", "input": "1000"}; GET / has details.');
  }
}

function checked<S extends z.ZodType>(schema: S, value: unknown, place: readonly PropertyKey[]): z.output<S> {
  const { data, error } = schema.safeParse(value);
  if (error === undefined) return data;
  const [{ path, message }] = error.issues as [z.core.$ZodIssue];
  throw invalid(`${[...place, ...path].join(".") || "body"}: ${message.slice(0, 200)}`);
}
