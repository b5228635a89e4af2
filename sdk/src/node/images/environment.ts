// What a Python script declares about its environment: its PEP 723 header, or a requirements file.
import { dirname } from "node:path";
import { validRange } from "@renovatebot/pep440";
import { parse } from "smol-toml";
import * as z from "zod/mini";
import { failure } from "../../errors/failure.ts";
import { type Declaration, type Requirements, withoutSecrets } from "../requirements/declared.ts";
import { requirementsOf } from "../requirements/header.ts";
import { satisfies } from "../requirements/versions.ts";

export interface Environment extends Requirements {
  /** The folder that relative paths in requirements start from. */
  readonly folder: string | undefined;
  /** A version specifier of PEP 440. */
  readonly requiresPython: string | undefined;
  /** Conda packages. */
  readonly conda: readonly string[];
  /** The CUDA version that the workers' drivers support. Without it, conda-forge's CPU builds are chosen. */
  readonly cuda: string | undefined;
  /** If it comes from an environment.yml or an R script. */
  readonly file?: {
    readonly path: string;
    readonly channels: readonly string[];
    /** The URLs of the packages in `conda`, if the file is an explicit list. Nothing can be added to them. */
    readonly explicit?: readonly string[] | undefined;
    /** The version of a Python that is installed apart from the packages. */
    readonly sidePython?: string | undefined;
    /** As NAME=VALUE. */
    readonly variables: readonly string[];
    /** The error if the conda packages cannot be installed. */
    readonly failed: { readonly message: string; readonly hint: string };
  };
}

/** In the order of preference. */
const PYTHON_VERSIONS = ["3.12", "3.13", "3.14", "3.11", "3.10", "3.15", "3.9"];

const COMMAND_DEFAULTS = ["files", "memory", "disk", "threads", "tolerance"];

const matching = (pattern: RegExp, message: string) => z.string().check(z.regex(pattern, message));
const headerSchema = z.object({
  dependencies: z.optional(z.array(matching(/^\s*\w.*$/, "not a requirement"))),
  "requires-python": z.optional(z.string().check(z.refine(validRange, "not a version specifier"))),
  tool: z.optional(
    z.object({
      conun: z.optional(
        z.strictObject(
          {
            conda: z.optional(z.array(matching(/^\w[\w.*=<>!~,|+ -]*$/, "not a package of conda-forge"))),
            cuda: z.optional(matching(/^\d+(\.\d+)?$/, 'not a version such as "12.9"')),
            reuse: z.optional(z.unknown()),
            models: z.optional(z.unknown()),
            // Defaults of the command line's options, which it checks.
            ...Object.fromEntries(COMMAND_DEFAULTS.map((name) => [name, z.optional(z.unknown())])),
          },
          `it may have only the keys conda and cuda, and reuse, models, ${COMMAND_DEFAULTS.join(", ")}`,
        ),
      ),
    }),
  ),
});

/** @throws ConunError `IMAGE_BUILD_FAILED` for an invalid header, `REQUIREMENTS_UNMET` for an unreadable file. */
export async function readEnvironment(
  declaration: Declaration | undefined,
  defaultCuda?: string,
): Promise<Environment> {
  const { path, header } = declaration ?? {};
  const declared = parseHeader(path, header ?? "");
  return {
    ...(declaration === undefined ? { listed: [], options: [], ignored: [] } : await requirementsOf(declaration)),
    folder: path && dirname(path),
    requiresPython: declared["requires-python"],
    conda: declared.tool?.conun?.conda ?? [],
    cuda: declared.tool?.conun?.cuda ?? defaultCuda,
  };
}

function parseHeader(path: string | undefined, header: string): z.infer<typeof headerSchema> {
  try {
    return headerSchema.parse(parse(header));
  } catch (cause) {
    const why = cause instanceof z.core.$ZodError ? z.prettifyError(cause) : (cause as Error).message;
    throw failure("IMAGE_BUILD_FAILED", `The header of ${path} is invalid: ${withoutSecrets(why)}`, {
      hint: "Fix the header.",
    });
  }
}

/** Whether a specifier allows some release of a Python version such as "3.12". */
function allows(specifier: string, version: string): boolean {
  const releases = Array.from({ length: 100 }, (_, patch) => `${version}.${patch}`);
  return releases.some((release) => satisfies(release, specifier));
}

/**
 * The Python version of an image, such as "3.12".
 *
 * @param given The version that the caller needs, or that a base image has.
 * @throws ConunError `IMAGE_BUILD_FAILED` if `requires-python` excludes it.
 */
export function pythonVersionOf({ requiresPython, conda }: Environment, given: string | undefined): string {
  const fixed = given ?? conda.map((spec) => /^python[ =]+(3\.\d+)/.exec(spec)?.[1]).find(Boolean);
  if (fixed !== undefined && !/^3\.\d+$/.test(fixed)) {
    throw failure("ARGUMENT_INVALID", `python: "${fixed}" is not a version such as "3.12".`);
  }
  const candidates = fixed === undefined ? PYTHON_VERSIONS : [fixed];
  const chosen = candidates.find((version) => requiresPython === undefined || allows(requiresPython, version));
  if (chosen !== undefined) return chosen;
  const message = `The script requires Python ${requiresPython}, but the image can have only ${candidates.join(", ")}.`;
  throw failure("IMAGE_BUILD_FAILED", message, {
    hint: "Change `requires-python`, or use a base image with that version.",
  });
}
