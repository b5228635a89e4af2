/**
 * Converts job manifests, envelopes and container programs of earlier versions, which kept some of their data in descriptions,
 * limits and environment variables: docs/design/formats.md, "Earlier versions". No other file knows these conventions.
 *
 * The functions take parsed JSON of untrusted origin. They return any value that is not of an earlier version unchanged, and the
 * caller validates the result. Digests and ids cover the stored bytes, so a converted value never replaces those bytes.
 */
import { taskLimitsOf } from "../../private/spec.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { annotationFields, type JobAnnotations } from "./annotations.ts";

type Json = Readonly<Record<string, unknown>>;

/** Exactly this output limit meant that larger outputs are stored as files. */
const STORING_OUTPUT_LIMIT = 10n * 2n ** 20n + 1519n;
/** The first of these variables that had a value named the GPU toolkit. */
const TOOLKIT_VARIABLES = { rocm: "CONUN_ROCM", cuda: "CONUN_CUDA" } as const;
const PARTIAL_COMMAND_VARIABLE = "CONUN_PLACEHOLDERS";

const isObject = (value: unknown): value is Json => typeof value === "object" && value !== null;
const hasAny = (value: Json, keys: readonly string[]): boolean => keys.some((key) => value[key] !== undefined);
const hasAnnotations = (value: Json): boolean => hasAny(value, Object.keys(annotationFields));

/** Converts a job manifest of version 1 or 2. Only the job's `spec` shows whether it stores large outputs as files. */
export function upgradeManifest(value: unknown, spec: Pick<JobSpec, "programId" | "limits"> | undefined): unknown {
  if (!isObject(value) || !isObject(value.outputs)) return value;
  const version = hasAny(value, ["blobs", "exclude", "envelope"]) ? 2 : 1;
  if (value.version !== version || hasAnnotations(value) || "storesFiles" in value.outputs) return value;
  const storesFiles = spec !== undefined && taskLimitsOf(spec).outputBytes === STORING_OUTPUT_LIMIT;
  const outputs = { ...value.outputs, ...(storesFiles && { storesFiles }) };
  return { ...value, version: 3, outputs, ...annotationsIn(value.description) };
}

/** Converts the content of an envelope of version 1. */
export function upgradeEnvelope(value: unknown): unknown {
  if (!isObject(value) || value.version !== 1 || !isObject(value.secrets) || hasAnnotations(value.secrets))
    return value;
  return { ...value, version: 2, secrets: { ...value.secrets, ...annotationsIn(value.secrets.description) } };
}

/** Anybody could write any description, so text that does not make a valid field is only text. */
function annotationsIn(description: unknown): JobAnnotations {
  if (typeof description !== "string") return {};
  const [, run, links] = /^Continues the long run (\S+)\. Links: (\S+)$/.exec(description) ?? [];
  const candidates: Record<keyof JobAnnotations, unknown> = {
    confidence: Number(/(?:^|\n)Spot checks: confidence (0\.\d+)$/.exec(description)?.[1]),
    seed: /^Random seed: (\S+)$/m.exec(description)?.[1],
    retryOf: /^Retry of (\S+)(?:\n|$)/.exec(description)?.[1],
    rerun: jsonIn(description),
    seal: sealIn(description),
    continues: { run, links },
  };
  const valid = Object.entries(annotationFields).flatMap(([key, schema]) => {
    const { data } = schema.safeParse(candidates[key as keyof JobAnnotations]);
    return data === undefined ? [] : [[key, data]];
  });
  return Object.fromEntries(valid);
}

function jsonIn(description: string): unknown {
  try {
    return description.startsWith("{") ? JSON.parse(description) : undefined;
  } catch {
    return undefined;
  }
}

function sealIn(description: string): unknown {
  if (!/^Sealed tasks:( 0x[0-9a-f]{10}=\d{1,10})+$/.test(description)) return undefined;
  return Array.from(description.matchAll(/(\w+)=(\d+)/g), ([, holder, task]) => [holder, Number(task)]);
}

/** Converts a container program of version 1 or 2. */
export function upgradeContainerProgram(value: unknown): unknown {
  if (!isObject(value) || (value.version !== 1 && value.version !== 2)) return value;
  if (!isObject(value.environment) || hasAny(value, ["gpuToolkit", "hasPartialCommand"])) return value;
  const { [PARTIAL_COMMAND_VARIABLE]: partial, ...variables } = value.environment;
  const converted = { ...value, version: 3, ...(partial !== undefined && { hasPartialCommand: true }) };
  const [name, variable] = Object.entries(TOOLKIT_VARIABLES).find(([, one]) => variables[one]) ?? [];
  if (variable === undefined) return { ...converted, environment: variables };
  const { [variable]: version, ...environment } = variables;
  return { ...converted, environment, gpuToolkit: { name, version } };
}

interface ConvertedFields {
  readonly environment: Readonly<Record<string, string>>;
  readonly inputBytes?: number | undefined;
  readonly mounts?: readonly string[] | undefined;
  readonly gpuToolkit?: { readonly name: keyof typeof TOOLKIT_VARIABLES; readonly version: string } | undefined;
  readonly hasPartialCommand?: true | undefined;
}

/**
 * A decoded container program as version 1 or 2 had it, with its keys in their order. Users' job keys, pipelines, results folders
 * and checkpoints are named by hashes of this form, so it remains what identifies a program's work. It is never stored.
 */
export function identifyingForm(converted: ConvertedFields): Json & Pick<ConvertedFields, "environment"> {
  const { gpuToolkit, hasPartialCommand, ...program } = converted;
  const environment = {
    ...(gpuToolkit && { [TOOLKIT_VARIABLES[gpuToolkit.name]]: gpuToolkit.version }),
    ...program.environment,
    ...(hasPartialCommand && { [PARTIAL_COMMAND_VARIABLE]: "1" }),
  };
  const version = (program.inputBytes ?? program.mounts) === undefined ? 1 : 2;
  return { ...program, version, environment };
}
