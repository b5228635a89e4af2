// Reads conda's environment.yml, or an explicit list.
import { readFile } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import * as z from "zod/mini";
import { failure } from "../../errors/failure.ts";
import { refuseSecrets, secretIn } from "../../scripts/secrets.ts";
import { decodeText } from "../../scripts/text.ts";
import { parseRequirements, withoutSecrets } from "../requirements/declared.ts";
import { Selection } from "../upload/selection.ts";
import { channelOf, channelsOf, packageUrlOf } from "./conda-channels.ts";
import type { Environment } from "./environment.ts";
import { isExplicitList, parseExplicitList, requirePlatform } from "./explicit-list.ts";
import { sidePythonIn } from "./side-python.ts";
import { platformFor, type TargetedOptions } from "./target.ts";

/** An export pins these to the exporting machine's system. They serve only compilers. */
const HOST_PACKAGE = /^(sysroot|kernel-headers)_linux-/;
const RESOLVE_HINT =
  "Check the connection, the channels, and the names and versions. The packages must exist for Linux with glibc 2.28: on another system, export with `conda env export --from-history`.";

/** Every scalar is read as text, so that 1.10 stays 1.10. A key without a value has empty text. */
const section = <T>(schema: z.ZodMiniType<T>) =>
  z.optional(
    z.pipe(
      z.transform((value): unknown => value || undefined),
      z.optional(schema),
    ),
  );
const line = z.string().check(z.regex(/^[^\s-].*$/, "not a name"));
const pipSchema = z.strictObject({ pip: section(z.array(z.string())) });
const fileSchema = z.looseObject(
  {
    name: z.optional(z.unknown()),
    prefix: z.optional(z.unknown()),
    channels: section(z.array(line, "not a list")),
    dependencies: z.array(
      z.union([line, pipSchema], "neither a package nor `pip:` with a list"),
      "not a list of packages",
    ),
    variables: section(
      z.record(z.string().check(z.regex(/^[A-Za-z_]\w*$/)), z.string(), "not of the form NAME: value"),
    ),
  },
  "it must be YAML with a list `dependencies`",
);

const nameOf = (spec: string): string => /^[\w.-]*/.exec(spec.replace(/^.*::/, ""))?.[0] ?? "";

/** The package, unless the environment names it itself. */
export const unlessListed = ({ conda }: Environment, spec: string): string[] =>
  conda.some((listed) => nameOf(listed) === nameOf(spec)) ? [] : [spec];

/** @throws ConunError `IMAGE_BUILD_FAILED`; `REQUIREMENTS_UNMET` for a file that the pip section includes. */
export async function readEnvironmentFile(path: string, options: TargetedOptions): Promise<Environment> {
  const text = await readFile(path).then(
    (bytes) => decodeText(bytes, path),
    (cause: unknown) => {
      throw failure(
        "IMAGE_BUILD_FAILED",
        `The environment file ${path.replace(/^(\w+=).*/s, "$1...")} cannot be read.`,
        {
          cause,
          hint: "Name a conda environment.yml; `conda env export` writes one. Variables belong in its section `variables`.",
        },
      );
    },
  );
  const folder = dirname(resolve(path));
  const parsed = await parseFile(text, folder).catch((error: Error) => {
    const why = error instanceof z.core.$ZodError ? z.prettifyError(error) : error.message;
    throw failure("IMAGE_BUILD_FAILED", `${path} is not a valid environment file: ${withoutSecrets(why)}`, {
      hint: "Fix the file.",
    });
  });
  const { channels = [], conda, pip, subdirs = [], unused = [], urls, variables = [] } = parsed;
  requirePlatform(path, subdirs, platformFor(options));
  const kind = secretIn(variables.join("\n"));
  if (kind !== undefined && !new Selection(options).allows(path)) refuseSecrets([{ path, kind }]);
  const requirements = await parseRequirements(pip.join("\n"), folder);
  const editable = pip.filter((one) => /^(-e|--editable)\b/.test(one));
  const hint = urls === undefined ? RESOLVE_HINT : "Check the connection, and the URLs and hashes in the list.";
  const failed = { message: `micromamba cannot install the packages of ${path}.`, hint };
  return {
    ...requirements,
    listed: requirements.listed.filter(({ name }) => name !== "conun"),
    ignored: [...new Set([...requirements.ignored, ...editable, ...unused.map((key) => `\`${key}\` in ${path}`)])],
    folder,
    requiresPython: undefined,
    conda,
    cuda: process.env.CONDA_OVERRIDE_CUDA || options.target?.cuda,
    file: { path, channels, explicit: urls, sidePython: sidePythonIn(text), variables, failed },
  };
}

type Parsed = Record<"conda" | "pip", string[]> &
  Partial<Record<"channels" | "subdirs" | "unused" | "urls" | "variables", string[]>>;

async function parseFile(text: string, folder: string): Promise<Parsed> {
  if (isExplicitList(text)) return parseExplicitList(text, folder);
  const { default: yaml } = await import("yaml");
  const file = fileSchema.parse(yaml.parse(text, { schema: "failsafe", logLevel: "error" }));
  // conda ignores it too.
  const { PATH, ...variables } = file.variables ?? {};
  const unknown = Object.keys(file).filter((key) => !Object.hasOwn(fileSchema.shape, key));
  const specs = file.dependencies.filter((one) => typeof one === "string");
  return {
    channels: channelsOf(file.channels ?? [], folder),
    conda: specs
      .filter((spec) => !HOST_PACKAGE.test(nameOf(spec)))
      .map((spec) => (/\.(conda|tar\.bz2)$/.test(spec) ? packageUrlOf(spec, folder) : spec))
      .map((spec) => spec.replace(/^.+(?=::)/, (channel) => channelOf(channel, folder))),
    pip: file.dependencies.flatMap((one) => (typeof one === "string" ? [] : (one.pip ?? []))),
    unused: PATH === undefined ? unknown : [...unknown, "variables.PATH"],
    variables: Object.entries(variables).map((pair) => pair.join("=")),
  };
}
