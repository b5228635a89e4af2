import { readFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import * as z from "zod/mini";
import { failure } from "../../errors/failure.ts";
import { RECIPE_FILES } from "../compile/embedded.ts";
import { textsIn } from "../packages/texts.ts";

const texts = z.array(z.string());
const known = { file: z.string(), sha256: z.string().check(z.regex(/^[0-9a-f]{64}$/)), bytes: z.int() };
const pattern = z.string().check(z.refine(isPattern));
/** For jobs that bring no file: what the program prints with these arguments, and these files of Hugging Face. */
const defaultFile = z.object({
  name: z.string(),
  repository: z.string(),
  revision: z.string(),
  files: z.array(z.object(known)),
  arguments: texts,
});
const schema = z.object({
  about: z.string(),
  licence: z.string(),
  /** Source packages on PyPI, and the folder that each is unpacked to, as far as its paths begin as `take` says. */
  sources: z.array(
    z.object({
      package: z.string(),
      ...known,
      into: z.string(),
      take: z.optional(texts),
    }),
  ),
  /** A pattern for the paths of what is compiled, and one for what is left out of that. */
  compile: pattern,
  except: z.optional(pattern),
  flags: texts,
  cxxFlags: z.optional(texts),
  vectors: z.optional(z.boolean()),
  /** Before those of the task. `{file}` is the first file of the job that `file.pattern` fits. */
  arguments: texts,
  file: z.optional(z.object({ pattern, what: z.string(), default: z.optional(defaultFile) })),
  /** A command to begin with. */
  example: z.string(),
  /** With `test/input` as standard input, and `test/data` as files, it prints `expect` somewhere. */
  test: z.object({ arguments: texts, expect: z.string() }),
  /** Minutes of one core to build it, and what some work takes. */
  buildMinutes: z.number(),
  cost: z.object({ of: z.string(), steps: z.number() }),
});

/** How a well-known program is built from its sources: `recipe.json`, in a folder with the files that go over them. */
export interface Recipe extends z.infer<typeof schema> {
  readonly name: string;
  /** The folder's files, by their paths in it. */
  readonly files: Readonly<Record<string, string>>;
}

const DESCRIPTION = "recipe.json";

/** The programs that are known by name. */
export const recipes = (): Recipe[] => Object.entries(RECIPE_FILES).map(([name, files]) => recipeOf(name, files));

/**
 * The recipe of this name, or in this folder; undefined if there is none.
 *
 * @throws ConunError `PROGRAM_UNREADABLE` if it does not follow the format.
 */
export async function recipeAt(place: string): Promise<Recipe | undefined> {
  const isFolder = await readFile(join(place, DESCRIPTION)).then(Boolean, () => false);
  if (isFolder) return recipeOf(basename(resolve(place)), await textsIn(place));
  return recipes().find(({ name }) => name === place);
}

function isPattern(text: string): boolean {
  try {
    return Boolean(new RegExp(text));
  } catch {
    return false;
  }
}

function recipeOf(name: string, files: Readonly<Record<string, string>>): Recipe {
  try {
    return { ...schema.parse(JSON.parse(files[DESCRIPTION] as string)), name, files };
  } catch (cause) {
    const [first] = (cause as Partial<z.core.$ZodError>).issues ?? [];
    const what = first === undefined ? (cause as Error).message : `${first.path.join(".")} is missing or wrong`;
    throw failure("PROGRAM_UNREADABLE", `${DESCRIPTION} of ${name}: ${what}.`, {
      cause,
      hint: "docs/guides/programs-by-name.md has the format.",
    });
  }
}
