// Builds Go programs for a release, and reads what they are made of.
import { tmpdir } from "node:os";
import { join } from "node:path";
import { requireGo } from "../../network-node/src/engines/install.ts";
import { folderOnce } from "../../sdk/src/node/packages/folders.ts";
import { findMicromamba } from "../../sdk/src/node/packages/micromamba.ts";
import { mustRun } from "../lib/run.ts";

const FETCHED_GO = "1.27";
/** Without cgo a program is static, so it runs with any C library. */
export const BUILD_VARIABLES = { CGO_ENABLED: "0", GOOS: "linux", GOARCH: "amd64", GOAMD64: "v1" };
export const BUILD_FLAGS = ["-trimpath", "-pgo=off", "-ldflags=-s -w"];

/** Runs `go`, and returns what it prints. */
export type Go = (args: readonly string[], options?: { cwd?: string; env?: Record<string, string> }) => Promise<string>;

/** As `go mod download -json` describes it. */
export interface GoModule {
  readonly Path: string;
  readonly Version: string;
  readonly Dir: string;
}

/** This machine's Go, or else conda-forge's. */
export async function findGo(say: (line: string) => void): Promise<Go> {
  const program = await requireGo([]).then(
    () => "go",
    () => fetchGo(say),
  );
  return (args, { cwd = tmpdir(), env } = {}) =>
    mustRun(program, args, { cwd, env: { ...BUILD_VARIABLES, GOTOOLCHAIN: "auto", GOWORK: "off", ...env } });
}

async function fetchGo(say: (line: string) => void): Promise<string> {
  const folder = await folderOnce(`go-${FETCHED_GO}`, async (empty) => {
    say(`Fetching Go ${FETCHED_GO} from conda-forge...`);
    const create = ["create", "--yes", "--prefix", join(empty, "env"), "--override-channels", "--channel=conda-forge"];
    await mustRun(await findMicromamba({ onNotice: say }), [...create, `go-nocgo=${FETCHED_GO}`], {
      env: { MAMBA_REGISTER_ENVS: "false" },
    });
  });
  return join(folder, "env", "bin", "go");
}

/** The modules that are linked into a program, its own first. */
export async function modulesOf(go: Go, program: string): Promise<[GoModule, ...GoModule[]]> {
  const lines = (await go(["version", "-m", program])).matchAll(/^\t(?:mod|dep)\t(\S+)\t(\S+)/gm);
  const named = [...lines].map(([, path, version]) => `${path}@${version}`);
  const objects = await go(["mod", "download", "-json", ...named]);
  return JSON.parse(`[${objects.replaceAll("}\n{", "},{")}]`);
}
