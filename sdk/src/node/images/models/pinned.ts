// The variable CONUN_MODELS, which tells a retry with another program what models the job had.
import * as z from "zod/mini";
import { failure } from "../../../errors/failure.ts";
import { MODEL_NAME } from "../../../runtimes/model-name.ts";
import { COMMIT } from "./hub-client.ts";
import { DEFAULT_REVISION, type WantedModel } from "./wanted.ts";

export type PinnedModel = Required<WantedModel>;

const hasValidNames = ({ name, revision, patterns }: WantedModel): boolean =>
  ["*", ...patterns].every((pattern) => MODEL_NAME.test(`${name}@${revision}:${pattern}`));

const pinnedSchema = z.array(
  z
    .object({
      name: z.string(),
      revision: z.string(),
      patterns: z.array(z.string()),
      commit: z.string().check(z.regex(COMMIT)),
    })
    .check(z.refine(hasValidNames)),
);

/** Naming the newest commit gives the same image as naming none. */
export const pinned = ({ name, revision, patterns }: WantedModel, commit: string): PinnedModel => ({
  name,
  revision: revision === commit ? DEFAULT_REVISION : revision,
  patterns,
  commit,
});

/**
 * Adds the models of an earlier job. One that is wanted again stays at its commit, unless another revision is named: the results
 * of both jobs end up in one folder.
 *
 * @param variable The earlier job's.
 * @throws ConunError `PROGRAM_REFUSED`.
 */
export function withEarlierModels(wanted: readonly WantedModel[], variable = "[]"): WantedModel[] {
  const models = new Map<string, WantedModel>(parsePinned(variable).map((model) => [model.name, model]));
  for (const model of wanted) {
    const earlier = models.get(model.name);
    const stays = earlier !== undefined && [DEFAULT_REVISION, earlier.revision].includes(model.revision);
    models.set(model.name, stays ? { ...earlier, patterns: model.patterns } : model);
  }
  return [...models.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

function parsePinned(variable: string): PinnedModel[] {
  try {
    return pinnedSchema.parse(JSON.parse(variable));
  } catch (cause) {
    const hint = "Post a new job instead of a retry.";
    throw failure("PROGRAM_REFUSED", "The job's list of models is invalid.", { cause, hint });
  }
}
