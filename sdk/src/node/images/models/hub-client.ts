// Runs Hugging Face's own client, so that the user's login, mirror, proxy and cache apply as they do to a local script.
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod/mini";
import { failure } from "../../../errors/failure.ts";
import { hostPython } from "../../packages/conda-environment.ts";
import { folderOnce, withFolder } from "../../packages/folders.ts";
import type { Following } from "../../packages/progress.ts";
import { runTool } from "../../packages/tools.ts";
import { findUv, indexVariables } from "../../requirements/uv.ts";

const VERSION = "2.9.0";
const PYTHON = "3.12";

const HINT =
  "Check the name, the revision and the connection. For a gated or private model, run `hf auth login` or set HF_TOKEN. HF_ENDPOINT names a mirror.";

/** Its arguments are the client's folder, and a file with the request, which the response replaces. */
const PROGRAM = `
import json, os, sys
sys.path.insert(0, sys.argv[1])
from huggingface_hub import hf_hub_download, model_info

def describe(name, revision):
    info = model_info(name, revision=revision, files_metadata=True, timeout=30)
    sizes = {file.rfilename: file.size for file in info.siblings}
    return {"commit": info.sha, "sizes": sizes, "isPrivate": bool(info.private), "isGated": bool(info.gated)}

def download(name, commit, paths):
    for count, path in enumerate(paths):
        print(f"[file {count}]", flush=True)
        folder = hf_hub_download(name, path, revision=commit)[: -len(path)]
    return os.path.abspath(folder)

with open(sys.argv[2], encoding="utf-8") as file:
    function, *arguments = json.load(file)
try:
    response = globals()[function](*arguments)
except Exception as error:
    sys.exit(f"{type(error).__name__}: {error}")
with open(sys.argv[2], "w") as file:
    json.dump(response, file)
`;

export interface Listing {
  readonly commit: string;
  /** By path. Some mirrors list no sizes. */
  readonly sizes: Readonly<Record<string, number | null>>;
  readonly isPrivate: boolean;
  readonly isGated: boolean;
}

export const COMMIT: RegExp = /^[0-9a-f]{40}$/;

const isInside = (path: string): boolean => path.split(/[/\\]/).every((part) => !["", ".", ".."].includes(part));

export const listingSchema: z.ZodMiniType<Listing> = z.object({
  commit: z.string().check(z.regex(COMMIT)),
  sizes: z.record(z.string().check(z.refine(isInside)), z.nullable(z.int())),
  isPrivate: z.boolean(),
  isGated: z.boolean(),
});

/** @throws ConunError `IMAGE_BUILD_FAILED`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`. */
export async function describeModel(name: string, revision: string, following: Following): Promise<Listing> {
  const message = `The model ${name}@${revision} cannot be found on Hugging Face.`;
  const { data } = listingSchema.safeParse(await call(["describe", name, revision], message, following));
  // A mirror may answer with the only commit that it has.
  if (data !== undefined && (data.commit === revision || !COMMIT.test(revision))) return data;
  const why = data === undefined ? "The list of its files is invalid." : `The hub offers ${data.commit} instead.`;
  throw failure("IMAGE_BUILD_FAILED", `${message}\n${why}`, { hint: HINT });
}

/**
 * Returns the folder of the commit in the client's cache. Throws as {@link describeModel}.
 *
 * @param onFile Called with the index of each file before it is fetched.
 */
export async function downloadModel(
  { name, commit, paths }: { readonly name: string; readonly commit: string; readonly paths: readonly string[] },
  following: Following,
  onFile: (index: number) => void,
): Promise<string> {
  const onOutput = (text: string): void => {
    for (const [, index] of text.matchAll(/\[file (\d+)\]/g)) onFile(Number(index));
  };
  const message = `The model ${name} cannot be downloaded from Hugging Face.`;
  return String(await call(["download", name, commit, paths], message, following, onOutput));
}

async function call(
  request: readonly unknown[],
  message: string,
  following: Following,
  onOutput?: (text: string) => void,
): Promise<unknown> {
  const python = await hostPython(PYTHON, following);
  const client = await install(python, following);
  return withFolder(async (folder) => {
    const file = join(folder, "call.json");
    await writeFile(file, JSON.stringify(request));
    await runTool(python, ["-I", "-Wignore", "-c", PROGRAM, client, file], {
      env: { HF_HUB_DISABLE_PROGRESS_BARS: "1", HF_HUB_VERBOSITY: "error" },
      signal: following.signal,
      onOutput,
      failed: { message, hint: HINT },
    });
    return JSON.parse(await readFile(file, "utf8"));
  });
}

function install(python: string, following: Following): Promise<string> {
  return folderOnce(join("images", `huggingface-hub-${VERSION}`), async (empty) => {
    following.onNotice?.(`installing Hugging Face's client ${VERSION}, once for this machine`);
    const flags = [`--target=${empty}`, `--python=${python}`, "--only-binary=:all:", "--quiet"];
    await runTool(await findUv(following), ["pip", "install", ...flags, `huggingface-hub==${VERSION}`], {
      // The settings of the user's project are meant for its own packages.
      cwd: empty,
      env: indexVariables(),
      signal: following.signal,
      failed: { message: "uv cannot install Hugging Face's client.", hint: "Check the connection to PyPI." },
    });
  });
}
