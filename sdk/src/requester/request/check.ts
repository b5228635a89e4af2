/** Applies the table of rules to a request. */
import { type Address, NOBODY, ZERO_HASH } from "../../protocol/primitives.ts";
import { FIELD_NAMES, FIELDS, type JobRequest } from "./fields.ts";
import {
  CONFLICTS,
  type Feature,
  type OptionName,
  RULES,
  type Rule,
  type Spelling,
  spelled,
  THRESHOLDS,
} from "./rules.ts";

/** A request with the options that only the SDK has. */
export interface SdkRequest extends JobRequest {
  readonly exclude?: readonly Address[] | undefined;
  readonly callback?: Address | undefined;
}

export type Features = Readonly<Record<Feature, boolean>>;

export interface Checking {
  readonly spell: Spelling;
  /** Features that the options do not show, such as those of the program or the network. */
  readonly known?: Partial<Features> | undefined;
}

export interface Refusal {
  readonly message: string;
  readonly hint: string;
}

export function featuresOf(request: SdkRequest, known: Partial<Features> = {}): Features {
  const container = known.container ?? (request.native === true || (request.image ?? request.env) !== undefined);
  return {
    pool: request.pool !== undefined,
    private: request.private === true,
    container,
    native: request.native === true,
    gpu: request.gpus !== 0,
    quorum: container || request.private === true || request.votes === true || request.resolver === "votes",
    budget: (request.budget ?? 0n) !== 0n,
    prepaid: request.prepaid === true,
    project: asksFor(request, "project"),
    callback: (request.callback ?? NOBODY) !== NOBODY,
    taskLimit: (request.steps ?? request.seconds) !== undefined,
    stepLimit: request.steps !== undefined && !container,
    confidence: request.confidence !== undefined,
    batches: (request.batchSize ?? 1) !== 1,
    ...known,
  };
}

/** Whether a job runs in the network's own pool, if there is one: it needs trusted workers, and names none. */
export const usesNetworkPool = (features: Pick<Features, "container" | "pool" | "private">): boolean =>
  !features.pool && (features.container || features.private);

/** Whether an option is given, and not with a value that changes nothing. */
function asksFor(request: SdkRequest, name: OptionName): boolean {
  const value = request[name];
  if (name !== "exclude" && FIELDS[name].kind === "optOut") return value === false;
  if (typeof value === "number") return !(value <= (THRESHOLDS[name] ?? -Infinity));
  return value !== undefined && value !== false && value !== ZERO_HASH;
}

const forbids = ({ needs, excludes }: Rule, features: Features): boolean =>
  (needs !== undefined && !features[needs]) || (excludes !== undefined && features[excludes]);

/** Whether a job with these features could have an option. */
export const allows = (features: Features, name: OptionName): boolean =>
  !RULES.some((rule) => rule.options.includes(name) && forbids(rule, features));

/** The rules that a request breaks, in the table's order. */
export function violationsOf(request: SdkRequest, { spell, known }: Checking): (Refusal & { readonly rule: Rule })[] {
  const features = featuresOf(request, known);
  return RULES.filter((rule) => forbids(rule, features)).flatMap((rule) =>
    rule.options
      .filter((name) => asksFor(request, name))
      .map((name) => ({
        rule,
        message: `${rule.subject ?? (name === "exclude" ? name : spell(name))} ${spelled(rule.message, spell)}.`,
        hint: spelled(rule.hint ?? "docs/reference/job-options.md lists the options that go together.", spell),
      })),
  );
}

/** Why a front end refuses a request before it builds or connects; undefined if it does not. */
export function refusalOf(request: JobRequest, checking: Checking): Refusal | undefined {
  const { spell } = checking;
  for (const name of FIELD_NAMES.filter((one) => asksFor(request, one))) {
    const other = CONFLICTS[name]?.find((one) => asksFor(request, one));
    if (other !== undefined)
      return { message: `${spell(name)} cannot be used with ${spell(other)}.`, hint: "Omit one of them." };
  }
  return violationsOf(request, checking).find(({ rule }) => rule.subject === undefined);
}
