/** The keys of a `[[step]]`: its own, and those of a job request. */
import type { PipelineStep } from "@conun/sdk";
import { resolveImage } from "@conun/sdk/internal/node";
import {
  FIELD_NAMES,
  FIELDS,
  type FieldName,
  type JobRequest,
  keyOf,
  parseField,
  toOptions,
} from "@conun/sdk/internal/request";
import { z } from "zod";
import { LANGUAGES } from "../program/source.ts";

/** Fields of a request that a step cannot have, with the reason. */
const REFUSED: Partial<Record<FieldName, string>> = {
  budget: "belongs to the whole pipeline: put it above the first [[step]]",
  key: "belongs to the whole pipeline: put it above the first [[step]]",
  project: "a research project does not pay for pipelines",
};

export const fieldSchema = <Name extends FieldName>(name: Name): z.ZodType<JobRequest[Name]> =>
  z
    .unknown()
    .transform((value) => parseField(name, value))
    .refine((value) => value !== undefined, `must be ${FIELDS[name].expected}`);

const requestShape = (schemaOf: (name: FieldName) => z.ZodType): object =>
  Object.fromEntries(FIELD_NAMES.map((name) => [keyOf(name), schemaOf(name).optional()]));

/** Refuses the keys of a step at the top of the file. */
export const MISPLACED: object = requestShape(() => z.never("belongs to a step: put it below each [[step]]"));

export const stepSchema = z
  .strictObject({
    ...requestShape((name) => (name in REFUSED ? z.never(REFUSED[name]) : fieldSchema(name))),
    name: z
      .string()
      .regex(/^[^/\\<>:"|?*]*[^/\\<>:"|?*. ]$/, "must be a valid folder name")
      .optional(),
    program: z.string().optional(),
    image: fieldSchema("image").optional(),
    env: fieldSchema("env").optional(),
    command: z.array(z.string(), "must be a list of strings").optional(),
    files: z.union([z.string(), z.array(z.string())], "must be a path, or a list of paths").optional(),
    lang: z.enum(LANGUAGES).optional(),
    snapshot: z.boolean().optional(),
    requirements: z.union([z.string(), z.literal(false)], "must be a path, or false").optional(),
    from: z.union([z.string(), z.array(z.string())]).optional(),
    group: z.union([z.int().min(1), z.literal("all")], 'must be a positive whole number, or "all"').optional(),
    reads: z.string().optional(),
  })
  .superRefine((step, issues) => {
    const refuse = (key: string, message: string): void => issues.addIssue({ code: "custom", path: [key], message });
    const has = (key: string): boolean => Boolean(Reflect.get(step, key));
    if (has("sample_segments") && !["checkpoints", "segment_seconds", "segment_steps"].some(has)) {
      refuse("sample_segments", "needs checkpoints = true");
    }
    const source = step.env !== undefined && !has("native") ? "env" : "image";
    if (source === "env" && !step.command?.length)
      return refuse("env", "needs a command, or a program with native = true");
    if (step[source] === undefined) {
      if (step.program === undefined) refuse("program", "is required, unless the step has an image");
      if (step.command !== undefined) refuse("command", "needs an image, or env without native");
      return;
    }
    for (const key of ["program", "lang", "requirements", "snapshot"] as const) {
      if (step[key] !== undefined) refuse(key, `cannot be used with ${source === "env" ? "command" : source}`);
    }
  })
  .transform((step) => ({ ...step, program: step.program ?? step.image ?? (step.env as string) }));

export type StepKeys = z.infer<typeof stepSchema>;

/** @param at Resolves a path of the file. */
export function requestOf(step: StepKeys, at: (path: string) => string): JobRequest {
  const entries = FIELD_NAMES.map((name) => {
    const value: unknown = Reflect.get(step, keyOf(name));
    if (FIELDS[name].kind !== "path" || typeof value !== "string") return [name, value];
    return [name, name === "image" || name === "base" ? resolveImage(value, at) : at(value)];
  });
  return Object.fromEntries(entries);
}

/** A step as the SDK takes it, without what needs files. */
export function settingsOf({ group, reads }: StepKeys, request: JobRequest): Omit<PipelineStep, "program"> {
  const options = toOptions(request);
  const hasLength = (request.segmentSeconds ?? request.segmentSteps) !== undefined;
  return {
    ...options,
    // Unlike a job, a step has no checkpoints by default, and needs `private = false` to publish private data.
    checkpoints: (request.checkpoints ?? hasLength) && (options.checkpoints ?? {}),
    private: request.private,
    group: group === "all" ? Number.MAX_SAFE_INTEGER : group,
    reads: reads as PipelineStep["reads"],
  };
}
