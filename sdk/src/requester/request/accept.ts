/** Checks the SDK's options against the table of rules. An option applies, is refused, or causes a warning. */
import { failure } from "../../errors/failure.ts";
import type { EstimateOptions, MapOptions } from "../options.ts";
import { type Features, violationsOf } from "./check.ts";
import { requestOf } from "./convert.ts";
import type { FieldName } from "./fields.ts";

const SPELLINGS: Partial<Record<FieldName, string>> = {
  segmentSeconds: "checkpoints.seconds",
  segmentSteps: "checkpoints.steps",
  sampleSegments: "checkpoints.sample",
};

type DataOption = Exclude<keyof EstimateOptions, `on${string}` | "compare" | "extraFunds"> | "onNoQuorum";

/** The options that are not callbacks, each with the keys of its own options. */
const KNOWN: Record<DataOption, true | readonly string[]> = {
  allowSecret: true,
  annotations: true,
  auditRate: true,
  batchSize: true,
  bond: true,
  budget: true,
  callback: true,
  checkedBy: true,
  checkpoint: true,
  checkpoints: ["seconds", "steps", "sample", "relay"],
  compareIgnore: true,
  confidence: true,
  description: true,
  exclude: true,
  keeper: true,
  key: true,
  limits: ["steps", "memoryBytes", "outputBytes", "storesFiles", "seconds"],
  maxFeePerGas: true,
  measured: true,
  mediaType: true,
  name: true,
  onNoQuorum: true,
  pool: true,
  postEarly: true,
  prepaid: true,
  price: ["taskFee", "stepPrice", "stepsPerSecond"],
  private: true,
  project: true,
  replicas: true,
  repost: true,
  resolver: true,
  retries: true,
  seed: true,
  signal: true,
  stream: true,
  taskCount: true,
  timeouts: ["match", "execute", "verify"],
  tolerance: true,
  trial: true,
  trialMayFail: true,
  retryOf: true,
};

const REMEMBERED_WARNINGS = 1_000;
const printed = new Set<string>();

/** Tells `onWarning`, or else the console, which gets each text once. */
export function warn({ onWarning }: Pick<MapOptions, "onWarning">, text: string | undefined): void {
  if (text === undefined) return;
  if (onWarning !== undefined) onWarning(text);
  else if (!printed.has(text)) {
    if (printed.size === REMEMBERED_WARNINGS) printed.clear();
    printed.add(text);
    // biome-ignore lint/suspicious/noConsole: the caller has given no other place for it
    console.warn(`CONUN: ${text}`);
  }
}

const dataIn = (options: object): [string, unknown][] =>
  Object.entries(options).filter(([, value]) => value !== undefined && typeof value !== "function");

function unknownIn(options: EstimateOptions): string[] {
  return dataIn(options).flatMap(([name, value]) => {
    if (!Object.hasOwn(KNOWN, name)) return [name];
    const keys = KNOWN[name as DataOption];
    if (keys === true) return [];
    return dataIn(value ?? {}).flatMap(([key]) => (keys.includes(key) ? [] : [`${name}.${key}`]));
  });
}

/**
 * Refuses options that do not go together, and warns of those that have no effect.
 *
 * @param known What the program and the network decide.
 * @throws ConunError `ARGUMENT_INVALID`.
 */
export function acceptOptions(options: EstimateOptions, known: Pick<Features, "container" | "quorum">): void {
  const request = { ...requestOf(options), native: known.container };
  // A job that is derived from another one names its single replica, which is no vote.
  if (options.replicas === 1 && options.resolver === "votes") request.resolver = undefined;
  const spell = (name: FieldName): string =>
    name === "native" && known.container ? "A container job" : `\`${SPELLINGS[name] ?? name}\``;
  const violations = violationsOf(request, { spell, known });
  const refusal = violations.find(({ rule }) => rule.sdk === undefined);
  if (refusal !== undefined) throw failure("ARGUMENT_INVALID", refusal.message, { hint: refusal.hint });
  for (const { rule, message } of violations) if (rule.sdk === "warns") warn(options, `${message} It is ignored.`);
  for (const name of unknownIn(options)) warn(options, `\`${name}\` is not an option of a job. It is ignored.`);
}
