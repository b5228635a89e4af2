import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rename, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";
import { networkError } from "../errors.ts";
import { cachedPath, ENGINES, type EngineName, howToGet, isBefore, problemOf } from "./find.ts";

const run = promisify(execFile);

/** From this version on, Go downloads the newer toolchain that an engine needs. */
const OLDEST_GO = "1.21";

/** Throws NetworkError `ENGINE_MISSING` unless Go can build these engines. The hint says what to do without Go. */
export async function requireGo(names: readonly EngineName[], env: NodeJS.ProcessEnv = process.env): Promise<void> {
  const told = await run("go", ["version"], { env }).catch(() => undefined);
  const version = /\bgo(\d+\.\d+)/.exec(told?.stdout ?? "")?.[1];
  if (version !== undefined && !isBefore(version, OLDEST_GO)) return;
  const found = version === undefined ? "`go` is not on the PATH" : `this is Go ${version}`;
  throw networkError(
    "ENGINE_MISSING",
    `Building ${names.join(" and ")} needs Go ${OLDEST_GO} or newer, and ${found}.`,
    {
      hint: [
        "Install Go from https://go.dev/dl and run this command again.",
        ...names.map((name) => howToGet(name)),
      ].join("\n"),
    },
  );
}

/**
 * Whether the C compiler that Go would call can be started. With one, geth checks signatures faster. Go's own check is not
 * enough: conda-forge's Go enables cgo, and names a compiler that it does not install.
 */
async function hasCCompiler(env: NodeJS.ProcessEnv): Promise<boolean> {
  const { stdout } = await run("go", ["env", "CC"], { env });
  const [compiler = ""] = stdout.trim().split(" ");
  return run(compiler, ["--version"], { env }).then(
    () => true,
    () => false,
  );
}

/**
 * Builds the pinned version of an engine into the user's cache, completely or not at all. Go verifies the sources against
 * its checksum database, and follows its own proxy settings.
 *
 * @throws NetworkError `ENGINE_MISSING`.
 */
export async function installEngine(
  name: EngineName,
  signal: AbortSignal,
  env: NodeJS.ProcessEnv = process.env,
): Promise<void> {
  const { module, version } = ENGINES[name];
  const target = cachedPath(name, env);
  let GOBIN: string | undefined;
  try {
    await mkdir(dirname(target), { recursive: true, mode: 0o700 });
    GOBIN = await mkdtemp(join(dirname(target), "building-"));
    const cgo = (await hasCCompiler(env)) ? {} : { CGO_ENABLED: "0" };
    await run("go", ["install", `${module}@v${version}`], { cwd: GOBIN, env: { ...env, ...cgo, GOBIN }, signal });
    const built = join(GOBIN, basename(target));
    const problem = await problemOf(name, built);
    if (problem !== undefined) throw new Error(problem);
    await rename(built, target);
  } catch (cause) {
    signal.throwIfAborted();
    const { stderr, message } = cause as Error & { stderr?: string };
    const lines = (stderr || message).split("\n").filter((line) => line !== "" && !line.startsWith("go: downloading"));
    throw networkError("ENGINE_MISSING", `${name} ${version} could not be installed: ${lines.slice(-5).join("\n")}`, {
      hint: `On a restricted network, set GOPROXY or HTTPS_PROXY. ${howToGet(name)}`,
    });
  } finally {
    if (GOBIN !== undefined) await rm(GOBIN, { recursive: true, force: true });
  }
}
