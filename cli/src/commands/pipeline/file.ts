import { createHash } from "node:crypto";
import { dirname, resolve } from "node:path";
import { problemsOf, readToml } from "@conun/cli-kit";
import { con, type PipelineStep } from "@conun/sdk";
import { withoutCredentials } from "@conun/sdk/internal";
import { recipes } from "@conun/sdk/node";
import { z } from "zod";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { type MapInputs, openInputs } from "../job/inputs/inputs.ts";
import { inBytes } from "../job/options.ts";
import { LANGUAGES, programAt } from "../program/source.ts";
import { nameOf, sourcesOf } from "./sources.ts";

const whole = z.int().min(1);
const amount = z.union([z.string(), z.number()]).transform((value, issues) => {
  try {
    return con(String(value));
  } catch {
    issues.addIssue({ code: "custom", message: "must be an amount of CON such as 12.5" });
    return z.NEVER;
  }
});

const stepSchema = z.strictObject({
  /** What other steps call it, and a folder of results; its program where there is none. */
  name: z
    .string()
    .regex(/^[^/\\<>:"|?*]*[^/\\<>:"|?*. ]$/, "must be a valid folder name")
    .optional(),
  /** A .wasm file, a script, or an http(s) address. */
  program: z.string(),
  /** Steps above whose outputs it reads, one behind another; `[]`: the pipeline's inputs. Default: the step above. */
  from: z.union([z.string(), z.array(z.string())]).optional(),
  /** Folder of files that the program finds below /data. */
  files: z.string().optional(),
  lang: z.enum(LANGUAGES).optional(),
  /** Outputs of other steps that one task reads, one behind another, or `all` of them. Default: 1. */
  group: z.union([whole, z.literal("all")], 'must be a positive whole number, or "all"').optional(),
  /** As the options of `conun job map`. */
  resolver: z.enum(["votes", "proofs"]).optional(),
  replicas: whole.max(15).optional(),
  steps: whole.optional(),
  memory: whole.max(4096).optional(),
  max_output: whole.optional(),
  seconds: whole.max(86_400).optional(),
});

const fileSchema = z.strictObject({
  /** Most that all steps may cost together. */
  budget: amount.optional(),
  /** Folder for the results of the last step, or of each that no other one reads. */
  out: z.string().optional(),
  /** Another key makes another run of the same. */
  key: z.string().optional(),
  folder: z.string().optional(),
  lines: z.string().optional(),
  csv: z.string().optional(),
  jsonl: z.string().optional(),
  /** As the options of `conun job map`. */
  rows: z.enum(["cells", "header", "objects"]).optional(),
  header_line: whole.optional(),
  all_rows: z.boolean().optional(),
  encoding: z.string().optional(),
  step: z.array(stepSchema).min(1, "is required: a pipeline needs at least one [[step]]"),
});

/** A key as messages name it: who reads them counts steps from 1. */
function keyName([first, place, ...rest]: readonly PropertyKey[]): string {
  if (first === "step" && typeof place === "number" && rest.length > 0) return `step ${place + 1}'s ${rest.join(".")}`;
  return [first, place, ...rest].filter((part) => part !== undefined).join(".");
}

/** A pipeline as its file describes it. */
export interface Pipeline {
  readonly budget: bigint | undefined;
  readonly out: string | undefined;
  readonly key: string;
  readonly inputs: MapInputs;
  /** Steps as the file names them. */
  readonly names: readonly string[];
  readonly steps: readonly (PipelineStep & { readonly from: readonly number[] })[];
}

/**
 * Reads a pipeline's file, its inputs and its programs. Paths in it begin where it lies.
 *
 * @throws CliError CONFIG_INVALID naming the key, and as `openInputs` and `programAt`.
 */
export async function readPipeline(context: Context, path: string): Promise<Pipeline> {
  const fail = (message: string, cause?: unknown): Error =>
    cliError("CONFIG_INVALID", message, { cause, hint: "Fix the file; docs/guides/pipelines.md has an example." });
  const parsed = fileSchema.safeParse(readToml(path, { mustExist: true, fail }));
  if (!parsed.success) throw fail(`In ${path}: ${problemsOf(parsed.error, keyName).join("; ")}.`);
  const { budget, out, key = "", step: steps, rows, header_line, all_rows, encoding, ...places } = parsed.data;
  const sources = sourcesOf(steps, (message) => fail(`In ${path}: ${message}`));
  const at = (place: string | undefined): string | undefined =>
    place === undefined || /^https?:/.test(place) ? place : resolve(dirname(path), place);
  const { signal } = context;
  const [first] = steps;
  const inputs = await openInputs(
    {
      ...Object.fromEntries(Object.entries(places).map(([kind, place]) => [kind, at(place)])),
      ...{ rows, headerLine: header_line, allRows: all_rows, encoding },
    },
    { program: withoutCredentials(first?.program ?? ""), out: at(out), signal },
  );
  try {
    const read: Pipeline["steps"][number][] = [];
    for (const [place, { name, program, files, lang, group, resolver, replicas, ...step }] of steps.entries()) {
      read.push({
        name,
        from: sources[place] ?? [],
        program: await programAt(context, isKnown(program) ? program : (at(program) ?? program), {
          files: at(files),
          lang,
        }),
        group: group === "all" ? Number.MAX_SAFE_INTEGER : group,
        resolver,
        replicas,
        limits: {
          steps: step.steps === undefined ? undefined : BigInt(step.steps),
          seconds: step.seconds,
          memoryBytes: inBytes(step.memory),
          outputBytes: inBytes(step.max_output),
        },
      });
    }
    // Other inputs are another pipeline, and so are other files of the same name.
    const stamp = createHash("sha256")
      .update(`${key}\0${inputs.place}\0${inputs.stamp(0, inputs.count)}`)
      .digest("hex");
    return {
      budget,
      out: at(out),
      key: `pipeline ${stamp}`,
      inputs,
      names: steps.map(nameOf),
      steps: read,
    };
  } catch (error) {
    await inputs.close();
    throw error;
  }
}

const isKnown = (program: string): boolean => recipes().some(({ name }) => name === program);
