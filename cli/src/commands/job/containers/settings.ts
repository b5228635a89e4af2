/** Completes and checks the options of a job before anything is built or paid. */

import { realpath } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { parseToml } from "@conun/cli-kit/internal";
import { isInside } from "@conun/sdk/internal/node";
import {
  type Features,
  FIELDS,
  type FieldName,
  flagOf,
  parseField,
  refusalOf,
  requireConfidence,
} from "@conun/sdk/internal/request";
import { findDeclaration } from "@conun/sdk/node";
import { z } from "zod";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import type { SourceOptions } from "../../program/source.ts";
import type { JobOptions, WaitingOptions } from "../options.ts";
import { comparerOf } from "./compare.ts";
import { withDefaultPool } from "./default-pool.ts";
import type { CompareOptions, ContainerOptions } from "./options.ts";

type Options = JobOptions & SourceOptions & ContainerOptions & CompareOptions & Pick<WaitingOptions, "check">;
type Name = keyof Options;

const field = (name: FieldName): z.ZodType =>
  z.number().refine((value) => parseField(name, value) !== undefined, `must be ${FIELDS[name].expected}`);
const header = z.looseObject({
  tool: z
    .looseObject({
      conun: z
        .strictObject({
          // The image builder reads these four.
          conda: z.unknown(),
          cuda: z.unknown(),
          reuse: z.unknown(),
          models: z.unknown(),
          files: z.string(),
          memory: field("memory"),
          disk: field("disk"),
          threads: field("threads"),
          tolerance: field("tolerance"),
        })
        .partial()
        .optional(),
    })
    .optional(),
});

/**
 * The options, with those that a native script's header gives in `[tool.conun]`.
 *
 * @param known For a retry, the features of the program that it keeps.
 * @throws CliError USAGE for options that do not go together.
 */
export async function checkedOptions<T extends Options>(
  context: Context,
  program: string | undefined,
  options: T,
  known?: Partial<Features>,
): Promise<T> {
  const refusal = refusalOf(options, { spell: flagOf, known: await withDefaultPool(context, options, known) });
  if (refusal !== undefined) throw cliError("USAGE", refusal.message, { hint: refusal.hint });
  requireConfidence(options.confidence, options.check);
  if (options.compare !== undefined) await comparerOf(options.compare);
  if (options.native !== true || program === undefined) return options;
  const defaults = Object.entries(await headerOptions(program)).filter(
    ([name]) => options[name as Name] === undefined && !(name === "tolerance" && options.compare !== undefined),
  );
  if (defaults.length > 0)
    context.out.note(`from the script's header: ${defaults.map(([name, value]) => `--${name} ${value}`).join(" ")}`);
  return { ...options, ...Object.fromEntries(defaults) };
}

async function headerOptions(script: string): Promise<object> {
  const text = (await findDeclaration(script).catch(() => undefined))?.header;
  if (text === undefined) return {};
  const invalid = (why: string, hint = "Fix the header."): Error =>
    cliError("USAGE", `The header of ${script} is invalid: ${why}`, { hint });
  let table: unknown;
  try {
    table = parseToml(text);
  } catch (error) {
    throw invalid(String((error as Error).message.split("\n")[0]));
  }
  const parsed = header.safeParse(table);
  if (!parsed.success) throw invalid(z.prettifyError(parsed.error));
  const {
    conda: _conda,
    cuda: _cuda,
    reuse: _reuse,
    models: _models,
    files,
    ...others
  } = parsed.data.tool?.conun ?? {};
  if (files === undefined) return others;
  const path = resolve(dirname(script), files);
  // The script may be a stranger's, and must not make this command upload the user's other files.
  const target = await realpath(path).catch(() => undefined);
  if (target !== undefined && !isInside(await realpath(dirname(script)), target))
    throw invalid(`files = "${files}" leads out of the script's folder.`, "Name such files with --files.");
  return { files: path, ...others };
}
