import { existsSync } from "node:fs";
import { parse } from "smol-toml";
import * as z from "zod/mini";
import { failure } from "../../errors/failure.ts";
import { type Declaration, type Requirements, readRequirements, requirementOf, withoutSecrets } from "./declared.ts";
import { ignoredKeys, stringsIn } from "./uv-settings.ts";

const NOT_A_LIST = "`dependencies` is not a list of requirements";
const headerSchema = z.object({
  dependencies: z.optional(z.array(z.string(NOT_A_LIST).check(z.regex(/^\s*\w.*$/, NOT_A_LIST)), NOT_A_LIST)),
  tool: z.optional(z.object({ uv: z.optional(z.record(z.string(), z.unknown(), "`tool.uv` is not a table")) })),
});

/**
 * What a header or a file requires of workers. That leaves out the client library, which is for the requester's side.
 *
 * @throws ConunError `REQUIREMENTS_UNMET`.
 */
export async function requirementsOf({ path, header }: Declaration): Promise<Requirements> {
  const all = header === undefined ? await readRequirements(path) : fromHeader(path, header);
  return { ...all, listed: all.listed.filter(({ name }) => name !== "conun") };
}

function fromHeader(path: string, header: string): Requirements {
  try {
    const { dependencies = [], tool } = headerSchema.parse(parse(header));
    const keys = ignoredKeys(tool?.uv ?? {}).map((key) => `tool.uv.${key}`);
    const lock = existsSync(`${path}.lock`) ? [`${path}.lock (give its \`uv export\` to --requirements)`] : [];
    const constraints = stringsIn([tool?.uv?.["constraint-dependencies"], tool?.uv?.["override-dependencies"]]).map(
      requirementOf,
    );
    return {
      listed: dependencies.map(requirementOf),
      options: [],
      constraints,
      uv: tool?.uv,
      ignored: [...keys, ...lock],
    };
  } catch (error) {
    const why = error instanceof z.core.$ZodError ? error.issues[0]?.message : (error as Error).message;
    throw failure("REQUIREMENTS_UNMET", withoutSecrets(`The header of ${path} is invalid: ${why}`), {
      hint: "Fix the header.",
    });
  }
}
