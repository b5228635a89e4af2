// The cache key of a request to uv. The local files that uv reads are known only afterwards, and are checked separately.
import { resolve } from "node:path";
import { digestOf } from "../packages/download.ts";
import { mirrorAt } from "../packages/mirrors.ts";
import type { Following } from "../packages/progress.ts";
import { readFrom } from "../packages/request.ts";
import {
  normalized,
  type Requirements,
  readRequirements,
  requirementOf,
  withoutSecrets,
  withVariables,
} from "./declared.ts";
import { warn } from "./differences.ts";
import { refreshing } from "./uv-local-files.ts";
import { compileWithUv, type UvOptions, type UvRequest, variablesFor } from "./uv-run.ts";
import { stringsIn } from "./uv-settings.ts";

const REMOTE_LIST = /^(?:-r|-c|--requirement|--constraint)[ =]*["']?(https?:[^\s"']+)/;
const REMOTE_WHEEL = /(?:^|[\s@])https?:\S+\.whl/;
const MAX_LIST_BYTES = 2 ** 24;
/** Each names requirements files, separated by spaces. */
const LIST_VARIABLES = ["UV_CONSTRAINT", "UV_OVERRIDE", "UV_EXCLUDE"];

/**
 * All that decides what a request installs, apart from local wheels and what the indexes hold. It has no credentials.
 *
 * @param constraints The content of the constraint files that the request's lines name.
 */
export async function keyOf(
  request: UvRequest,
  { constraints = [] }: Requirements,
  following: Following,
): Promise<string> {
  const { cwd, ...rest } = request;
  const { SSL_CERT_FILE: _certificates, ...indexes } = variablesFor(request);
  const named = LIST_VARIABLES.flatMap((name) => process.env[name]?.match(/\S+/g) ?? []);
  // uv itself reports a file that it cannot read.
  const local = await Promise.all(named.map((path) => readRequirements(resolve(cwd, path)).catch(() => undefined)));
  const urls = [...request.lines, ...named.map((path) => `-c ${path}`)].flatMap(
    (line) => REMOTE_LIST.exec(withVariables(line))?.[1] ?? [],
  );
  const remote = await Promise.all(urls.map((url) => digestOfList(url, following)));
  return withoutSecrets(withVariables(JSON.stringify([rest, indexes, constraints, local, remote])));
}

/** The part of a request that names wheels by URL and without a hash. Their content can change. */
export function unpinnedWheels(request: UvRequest): string[] {
  const sources = Object.entries(request.settings.script?.sources ?? {});
  const isRemote = (text: string): boolean => REMOTE_WHEEL.test(withVariables(text)) && !/sha256[:=]/.test(text);
  const fromSources = sources
    .filter(([, source]) => stringsIn(source).some(isRemote))
    .map(([name]) => normalized(name));
  return request.lines.filter(
    (line) => !line.startsWith("-") && (isRemote(line) || fromSources.includes(requirementOf(line).name ?? "")),
  );
}

/** Has uv ask the servers for the present hashes of {@link unpinnedWheels}. It downloads only a wheel that has changed. */
export async function hashesOfWheels(request: UvRequest, options: UvOptions): Promise<string[] | undefined> {
  const lines = unpinnedWheels(request);
  const names = lines.flatMap((line) => requirementOf(line).name ?? []);
  const hashes = async (flags: readonly string[]): Promise<string[]> => {
    const all = ["--no-deps", "--generate-hashes", ...flags];
    return (await compileWithUv({ ...request, lines }, "resolved.txt", all, options)).match(/--hash=\S+/g) ?? [];
  };
  return hashes(refreshing(names)).catch(() => {
    warnUnchecked(names.join(", "), options);
    return hashes(["--offline"]).catch(() => undefined);
  });
}

async function digestOfList(url: string, following: Following): Promise<string | undefined> {
  try {
    const options = { maxBytes: MAX_LIST_BYTES, signal: following.signal };
    return digestOf((await readFrom(mirrorAt(url, "a requirements file"), new URL(url), options)).bytes);
  } catch {
    warnUnchecked(url, following);
    return undefined;
  }
}

function warnUnchecked(what: string, following: Following): void {
  following.signal?.throwIfAborted();
  warn(following, `the server of ${what} cannot be asked for changes, so tasks may get what an earlier job installed`);
}
