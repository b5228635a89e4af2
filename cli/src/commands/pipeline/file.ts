import { dirname, resolve } from "node:path";
import { problemsOf, readToml } from "@conun/cli-kit/internal";
import { ConunError, type LoadedProgram, type PipelineStep } from "@conun/sdk";
import { withoutCredentials } from "@conun/sdk/internal";
import { keyOf, refusalOf } from "@conun/sdk/internal/request";
import { type Conun, recipes } from "@conun/sdk/node";
import { z } from "zod";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { comparerOf } from "../job/containers/compare.ts";
import { withDefaultPool } from "../job/containers/default-pool.ts";
import { jobProgram } from "../job/containers/program.ts";
import { checkedOptions } from "../job/containers/settings.ts";
import { type MapInputs, openInputs } from "../job/inputs/inputs.ts";
import { placeholderIn } from "../job/placeholders/command.ts";
import type { UploadFlags } from "../program/upload-options.ts";
import { type KeyFinder, keyFinder } from "./key.ts";
import { nameOf, sourcesOf } from "./sources.ts";
import { fieldSchema, MISPLACED, requestOf, type StepKeys, settingsOf, stepSchema } from "./step-keys.ts";

const fileSchema = z.strictObject({
  ...MISPLACED,
  /** Most that all steps may cost together. */
  budget: fieldSchema("budget").optional(),
  /** Folder for the results of the last step, or of each that no other one reads. */
  out: z.string().optional(),
  /** Another key makes another run of the same. */
  key: z.string().optional(),
  /** For the inputs and all steps. A step may add its own. */
  exclude_files: fieldSchema("excludeFiles").optional(),
  allow_secret: fieldSchema("allowSecret").optional(),
  folder: z.string().optional(),
  lines: z.string().optional(),
  csv: z.string().optional(),
  jsonl: z.string().optional(),
  /** As the options of `conun job map`. */
  rows: z.enum(["cells", "header", "objects"]).optional(),
  header_line: z.int().min(0).optional(),
  all_rows: z.boolean().optional(),
  encoding: z.string().optional(),
  step: z.array(stepSchema).min(1, "is required: a pipeline needs at least one [[step]]"),
});

/** A key as messages name it: who reads them counts steps from 1. */
function keyName([first, place, ...rest]: readonly PropertyKey[]): string {
  if (first === "step" && typeof place === "number" && rest.length > 0) return `step ${place + 1}'s ${rest.join(".")}`;
  return [first, place, ...rest].filter((part) => part !== undefined).join(".");
}

type Step = Omit<PipelineStep, "program"> & { readonly from: readonly number[] };
export type LoadedStep = Step & { readonly program: LoadedProgram };

/** For commands that only look for a pipeline's jobs: a secret that has appeared since must not keep one from being cancelled. */
export const NO_UPLOAD: UploadFlags = { allowSecret: "*" };

/** A pipeline as its file describes it. */
export interface Pipeline {
  readonly budget: bigint | undefined;
  readonly out: string | undefined;
  readonly findKey: KeyFinder;
  readonly inputs: MapInputs;
  /** Steps as the file names them. */
  readonly names: readonly string[];
  readonly steps: readonly Step[];
  /** Builds the images, and loads all programs. Nothing is uploaded. */
  readonly load: (conun: Conun) => Promise<LoadedStep[]>;
}

/**
 * Reads a pipeline's file, its inputs and its programs. Paths in it begin where it lies.
 *
 * @param given What the command has in place of the file's keys.
 * @throws CliError CONFIG_INVALID naming the key, and as `openInputs` and `jobProgram`.
 */
export async function readPipeline(
  context: Context,
  path: string,
  given: Pick<UploadFlags, "out" | "allowSecret"> = {},
): Promise<Pipeline> {
  const fail = (message: string, cause?: unknown): Error =>
    cliError("CONFIG_INVALID", message, { cause, hint: "Fix the file; docs/guides/pipelines.md has an example." });
  const parsed = fileSchema.safeParse(readToml(path, { mustExist: true, fail }));
  if (!parsed.success) throw fail(`In ${path}: ${problemsOf(parsed.error, keyName).join("; ")}.`);
  const {
    budget,
    out,
    key = "",
    step: steps,
    rows,
    header_line,
    all_rows,
    encoding,
    exclude_files,
    allow_secret,
    ...places
  } = parsed.data;
  const sources = sourcesOf(steps, (message) => fail(`In ${path}: ${message}`));
  const resolved = (place: string): string => (/^https?:/.test(place) ? place : resolve(dirname(path), place));
  const at = (place: string | undefined): string | undefined => (place === undefined ? place : resolved(place));
  for (const [place, step] of steps.entries()) {
    const request = requestOf(step, resolved);
    const refusal = refusalOf(request, { spell: keyOf, known: await withDefaultPool(context, request) });
    if (refusal === undefined) continue;
    throw cliError("CONFIG_INVALID", `In ${path}: step ${place + 1}'s ${refusal.message}`, { hint: refusal.hint });
  }
  const { signal } = context;
  const [first] = steps;
  const upload = {
    baseFolder: dirname(path),
    excludeFiles: exclude_files,
    allowSecret: given.allowSecret ?? allow_secret,
    out: given.out ?? at(out),
  };
  const inputs = await openInputs(
    {
      ...Object.fromEntries(Object.entries(places).map(([kind, place]) => [kind, at(place)])),
      ...{ rows, headerLine: header_line, allRows: all_rows, encoding },
      ...{ excludeFiles: upload.excludeFiles, baseFolder: upload.baseFolder },
    },
    { program: withoutCredentials(first?.program ?? ""), out: upload.out, allowSecret: upload.allowSecret, signal },
  ).catch(refuseWithKeys);
  try {
    const read: ReadStep[] = [];
    for (const [place, step] of steps.entries())
      read.push(await readStep(context, step, sources[place] ?? [], resolved, upload));
    return {
      budget,
      out: at(out),
      findKey: await keyFinder(key, inputs, signal),
      inputs,
      names: steps.map(nameOf),
      steps: read.map(({ step }) => step),
      load: async (conun) => {
        const loaded: LoadedStep[] = [];
        for (const { step, load } of read) loaded.push({ ...step, program: await load(conun) });
        return loaded;
      },
    };
  } catch (error) {
    await inputs.close();
    throw error;
  }
}

/** A refused table's hint names options of `job map`, which a pipeline has as keys. */
function refuseWithKeys(error: unknown): never {
  if (!(error instanceof ConunError) || error.code !== "USAGE") throw error;
  const hint = error.hint
    .replace(/--header-line (\d+)/g, "header_line = $1")
    .replace("--header-line", "header_line")
    .replace("--all-rows", "all_rows = true")
    .replace("--no-all-rows", "all_rows = false");
  throw hint === error.hint ? error : cliError("USAGE", error.message, { hint });
}

interface ReadStep {
  readonly step: Step;
  readonly load: (conun: Conun) => Promise<LoadedProgram>;
}

/** Prepares a step as `job map` prepares its job. @param at Resolves a path of the file. */
async function readStep(
  context: Context,
  keys: StepKeys,
  from: readonly number[],
  at: (path: string) => string,
  shared: UploadFlags,
): Promise<ReadStep> {
  const { program, command, files, lang, snapshot, requirements } = keys;
  const place = isKnown(program) ? program : at(program);
  const request = requestOf(keys, at);
  const joined = (name: "excludeFiles" | "allowSecret"): string | undefined =>
    [shared[name] ?? [], request[name] ?? []].flat().join(",") || undefined;
  const options = await checkedOptions(context, place, {
    ...request,
    ...{ ...shared, excludeFiles: joined("excludeFiles"), allowSecret: joined("allowSecret") },
    command,
    files: files === undefined ? undefined : [files].flat().map(at),
    lang,
    snapshot,
    requirements: requirements && at(requirements),
  });
  const braces = placeholderIn(options);
  if (braces !== undefined) context.out.note(`warning: ${braces} is passed unchanged: pipelines have no placeholders`);
  const compare = options.compare === undefined ? undefined : await comparerOf(options.compare, context.signal);
  return { step: { ...settingsOf(keys, options), from, compare }, load: await jobProgram(context, place, options) };
}

const isKnown = (program: string): boolean => recipes().some(({ name }) => name === program);
