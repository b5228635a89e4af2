// The models that a job asks for, in its options and in the header of its script.
import { parse } from "smol-toml";
import * as z from "zod/mini";
import { failure } from "../../../errors/failure.ts";
import { MODEL_NAME } from "../../../runtimes/model-name.ts";
import type { Declaration } from "../../requirements/declared.ts";

export interface WantedModel {
  readonly name: string;
  /** A branch, a tag or a commit. */
  readonly revision: string;
  /** Which weights to send. Empty for the default. */
  readonly patterns: readonly string[];
  /** Set if the revision is not to be looked up again. */
  readonly commit?: string;
}

export const DEFAULT_REVISION = "main";

const HINT = "Write each as OWNER/NAME, OWNER/NAME@REVISION or OWNER/NAME:FILES.";
const listSchema = z.array(z.string().check(z.regex(MODEL_NAME)));
const headerSchema = z.object({ tool: z.object({ conun: z.object({ models: z.unknown() }) }) });

/**
 * The option's entries for a model replace those of a header.
 *
 * @throws ConunError `ARGUMENT_INVALID`.
 */
export function wantedModels(option: unknown, declaration?: Declaration): WantedModel[] {
  const declared = declaration ? modelsIn(headerModels(declaration), "models in the script's header") : [];
  const byName = new Map([...declared, ...modelsIn(option, "models")].map((model) => [model.name, model]));
  return [...byName.values()];
}

/** A header that is not TOML is reported by whoever reads its packages. */
function headerModels({ header = "" }: Declaration): unknown {
  try {
    return headerSchema.parse(parse(header)).tool.conun.models;
  } catch {
    return undefined;
  }
}

function modelsIn(list: unknown, source: string): WantedModel[] {
  const { data: entries } = listSchema.safeParse(list ?? []);
  if (entries === undefined) {
    const message = `${source}: ${JSON.stringify(list)} is not a list of names such as ["openai/whisper-tiny"].`;
    throw failure("ARGUMENT_INVALID", message, { hint: HINT });
  }
  const parts = entries.map((entry) => MODEL_NAME.exec(entry)?.groups ?? {});
  return [...Map.groupBy(parts, ({ name = "" }) => name)].map(([name, own]) => {
    const [revision = DEFAULT_REVISION, other] = new Set(own.map((one) => one.revision ?? DEFAULT_REVISION));
    if (other !== undefined) {
      const hint = "A job has one revision of each model. Send another one with --files.";
      throw failure("ARGUMENT_INVALID", `${source}: ${name} has the revisions ${revision} and ${other}.`, { hint });
    }
    const patterns = own.flatMap(({ pattern }) => pattern ?? []);
    if (patterns.length > 0 && patterns.length < own.length) {
      const hint = `Give a pattern in each entry, such as ${name}:*.safetensors.`;
      throw failure("ARGUMENT_INVALID", `${source}: ${name} is named both with and without files.`, { hint });
    }
    return { name, revision, patterns };
  });
}
