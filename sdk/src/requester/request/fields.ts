/** The schema of a job request. The CLI's flags, pipeline keys, Python's options and the web app's settings derive from it. */
import {
  AMOUNT,
  COMPUTE,
  CONFIDENCE,
  FILE_PATTERNS,
  integer,
  MODELS,
  MOUNTS,
  OPT_OUT,
  oneOf,
  PATH,
  PATH_PATTERNS,
  POOL,
  PROJECT,
  PYTHON_VERSION,
  RESOLVER,
  SEED,
  SHARE,
  STEPS,
  SWITCH,
  TEXT,
  TOLERANCE,
  type ValueType,
} from "./values.ts";

const DAY = 86_400;
const TIMEOUT = integer(1, 30 * DAY);
/** Up to 16 TiB. */
const MEBIBYTES = integer(1, 2 ** 24);

export const FIELDS = {
  budget: COMPUTE,
  resolver: RESOLVER,
  votes: SWITCH,
  replicas: integer(1, 15),
  retries: integer(0, 14),
  batchSize: integer(1, 2 ** 32 - 1),
  taskFee: AMOUNT,
  stepPrice: AMOUNT,
  bond: AMOUNT,
  auditRate: SHARE,
  confidence: CONFIDENCE,
  window: TIMEOUT,
  steps: STEPS,
  memory: MEBIBYTES,
  maxOutput: integer(1, 2 ** 20),
  seconds: integer(1, 7 * DAY),
  segmentSeconds: integer(1, 1800),
  segmentSteps: STEPS,
  sampleSegments: SWITCH,
  relay: OPT_OUT,
  checkpoints: OPT_OUT,
  matchTimeout: TIMEOUT,
  executeTimeout: TIMEOUT,
  key: TEXT,
  name: TEXT,
  onNoQuorum: oneOf("reopen", "refund"),
  project: PROJECT,
  keeper: OPT_OUT,
  prepaid: SWITCH,
  pool: POOL,
  private: SWITCH,
  native: SWITCH,
  image: PATH,
  env: PATH,
  base: PATH,
  python: PYTHON_VERSION,
  platform: oneOf("linux/amd64", "linux/arm64"),
  threads: integer(1, 1024),
  processes: integer(1, 65_536),
  gpus: integer(0, 16),
  gpuMemory: MEBIBYTES,
  disk: MEBIBYTES,
  mount: MOUNTS,
  models: MODELS,
  seed: SEED,
  tolerance: TOLERANCE,
  compare: PATH,
  compareIgnore: FILE_PATTERNS,
  excludeFiles: PATH_PATTERNS,
  allowSecret: PATH_PATTERNS,
} as const satisfies Record<string, ValueType<unknown>>;

export type FieldName = keyof typeof FIELDS;

export const FIELD_NAMES = Object.keys(FIELDS) as readonly FieldName[];

/** What a user asks of a job, as plain data. Amounts are in wei, sizes in MiB, and times in seconds. */
export type JobRequest = { readonly [Name in FieldName]?: ReturnType<(typeof FIELDS)[Name]["parse"]> };

/** A field's name in TOML and in Python. */
export const keyOf = (name: string): string => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

export const flagOf = (name: FieldName): string =>
  `--${FIELDS[name].kind === "optOut" ? "no-" : ""}${keyOf(name).replaceAll("_", "-")}`;

const DECIMAL = { useGrouping: false, maximumSignificantDigits: 21 } as const;

/** Reads a value of a command line, a form, TOML or JSON; undefined if it is not what the field's `expected` says. */
export function parseField<Name extends FieldName>(name: Name, value: unknown): JobRequest[Name] {
  const { kind, parse } = FIELDS[name];
  const isNumber = typeof value === "number" || typeof value === "bigint";
  // As a number, the Python version 3.10 would be 3.1.
  const takesNumbers = kind !== "text" && kind !== "path" && kind !== "list";
  const isList = kind === "list" && Array.isArray(value) && value.every((one) => typeof one === "string");
  const fits =
    kind === "switch" || kind === "optOut"
      ? typeof value === "boolean"
      : typeof value === "string" || isList || (isNumber && takesNumbers);
  // `String` gives a small amount an exponent.
  const text = kind === "amount" && typeof value === "number" ? value.toLocaleString("en", DECIMAL) : String(value);
  return (fits ? parse(text) : undefined) as JobRequest[Name];
}
