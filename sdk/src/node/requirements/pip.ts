/** Resolves and downloads wheels with the user's pip, which follows the user's settings for indexes. */
import { execFile } from "node:child_process";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { failure } from "../../errors/failure.ts";
import { ENGINES } from "../../scripts/engines.ts";
import { withFolder } from "../packages/folders.ts";
import type { Following } from "../packages/progress.ts";
import { normalized, withoutSecrets } from "./declared.ts";
import { writePlaceholders } from "./placeholders.ts";
import { conflictHint, PROVIDED } from "./provided.ts";

const PYTHON_VERSION = ENGINES.python.version;
const TIMEOUT_MS = 300_000;
const SHOWN_LINES = 20;

/** An environment made by uv has no pip, but its Python usually carries the wheel. Debian keeps it in WHEEL_PKG_DIR. */
const FIND_PIP = `
import glob, importlib.util, json, os, sys, sysconfig
if not importlib.util.find_spec("pip"):
    import ensurepip
    for folder in filter(None, [os.path.join(ensurepip.__path__[0], "_bundled"), sysconfig.get_config_var("WHEEL_PKG_DIR")]):
        sys.path[:0] = glob.glob(os.path.join(folder, "pip-*.whl"))
import pip
`;

const LIST_STANDARD = `${FIND_PIP}
print(json.dumps(sorted(sys.stdlib_module_names)))
`;

/**
 * pip runs a package's build code in a child Python, even with --only-binary if a requirement is a path or a URL: the hook
 * stops it first. pip also evaluates markers for its own interpreter, whatever --python-version says.
 */
const DOWNLOAD = `${FIND_PIP}
import runpy
from pip._vendor.packaging import markers

def refuse_builds(event, arguments):
    if event == "subprocess.Popen" and sys.executable in str(arguments[1]).replace("\\\\\\\\", "\\\\"):
        print("ERROR: A requirement is source code, which would have to be built. Only wheels are used.", flush=True)
        os._exit(1)

sys.addaudithook(refuse_builds)
target = markers.default_environment() | {
    "python_version": "${PYTHON_VERSION.replace(/\.\d+$/, "")}", "python_full_version": "${PYTHON_VERSION}",
    "implementation_version": "${PYTHON_VERSION}", "implementation_name": "cpython",
    "platform_python_implementation": "CPython", "os_name": "posix", "sys_platform": "wasi",
    "platform_system": "wasi", "platform_machine": "wasm32",
}
markers.default_environment = target.copy
runpy.run_module("pip", run_name="__main__", alter_sys=True)
`;

const FETCHED_VERSION = "3.12";
let fetchedPython: string | undefined;

export const interpreter = (): string =>
  process.env.CONUN_PYTHON || fetchedPython || (process.platform === "win32" ? "python" : "python3");

function python(code: string, args: readonly string[], options: { cwd?: string; signal: AbortSignal | undefined }) {
  const index = process.env.CONUN_PYPI_INDEX;
  const env = {
    ...process.env,
    ...(index && { PIP_INDEX_URL: index }),
    // Each of these would make pip refuse the download, or start again without the hook.
    ...{ PIP_REQUIRE_VIRTUALENV: "0", PIP_REQUIRE_HASHES: "0", _PIP_RUNNING_IN_SUBPROCESS: "1" },
  };
  const limits = { timeout: TIMEOUT_MS, maxBuffer: 2 ** 26 };
  return promisify(execFile)(interpreter(), ["-P", "-c", code, ...args], { ...options, ...limits, env });
}

/** The modules of the standard library. Undefined if this machine has no Python 3.11 or newer with pip. */
export async function standardModules(signal: AbortSignal | undefined): Promise<string[] | undefined> {
  const said = await python(LIST_STANDARD, [], { signal }).catch(() => signal?.throwIfAborted());
  return said ? JSON.parse(said.stdout) : undefined;
}

/** Makes conda-forge's Python the {@link interpreter}, unless the user has named one. @returns Whether that worked. */
export async function fetchInterpreter(following: Following): Promise<boolean> {
  if (process.env.CONUN_PYTHON) return false;
  following.onNotice?.("there is no Python 3.11 or newer with pip here; using one from conda-forge");
  const { hostPython } = await import("../packages/conda-environment.ts");
  fetchedPython = await hostPython(FETCHED_VERSION, following).catch(() => undefined);
  following.signal?.throwIfAborted();
  return fetchedPython !== undefined;
}

export interface Resolution {
  /** By file name. */
  readonly wheels: ReadonlyMap<string, Uint8Array>;
  /** The engine's distributions that the requirements need. They are not downloaded. */
  readonly provided: readonly string[];
}

export interface Wanted {
  /** The lines of a requirements file. */
  readonly lines: readonly string[];
  readonly constraints: readonly string[];
  /** The folder that relative paths start from. */
  readonly cwd: string;
  /** For messages. */
  readonly source: string;
}

/** @throws ConunError `REQUIREMENTS_UNMET`, `CACHE_UNWRITABLE`. */
export function resolveWheels(wanted: Wanted, signal: AbortSignal | undefined): Promise<Resolution> {
  return withFolder(async (folder) => {
    const [requirements, constraints, wheels] = [join(folder, "r.txt"), join(folder, "c.txt"), join(folder, "wheels")];
    const provided = [...PROVIDED].map(([name, version]) => ({ name, version }));
    await mkdir(wheels);
    await writeFile(requirements, wanted.lines.join("\n"));
    await writeFile(constraints, [...wanted.constraints, ...(await writePlaceholders(folder, provided))].join("\n"));
    const args = [
      ...["download", "--dest", wheels, "--requirement", requirements, "--constraint", constraints],
      ...["--only-binary=:all:", "--platform=any", "--abi=none", `--python-version=${PYTHON_VERSION}`],
      ...["--no-input", "--disable-pip-version-check", "--progress-bar=off", "--no-color"],
    ];
    await python(DOWNLOAD, args, { cwd: wanted.cwd, signal }).catch((cause: unknown) => {
      signal?.throwIfAborted();
      throw unmet(wanted.source, cause as Failed);
    });
    const found = { wheels: new Map<string, Uint8Array>(), provided: [] as string[] };
    for (const file of (await readdir(wheels)).sort()) {
      if (PROVIDED.has(distributionOf(file))) found.provided.push(distributionOf(file));
      else found.wheels.set(file, await readFile(join(wheels, file)));
    }
    return found;
  });
}

export const distributionOf = (wheel: string): string => normalized(wheel.split("-")[0] as string);

interface Failed {
  readonly stdout?: string;
  readonly stderr?: string;
  readonly killed?: boolean;
}

function unmet(source: string, { stdout = "", stderr = "", killed }: Failed): Error {
  const conflict = /The conflict is caused by:\r?\n((?: +.*\r?\n)+)/.exec(stdout)?.[1] ?? "";
  const errors = `${stdout}\n${stderr}`.match(
    /^(ERROR: (?!ResolutionImpossible|Ignored)|WARNING: Retrying|[\w.]+Error: ).*/gm,
  );
  const lines = [
    ...(errors ?? stderr.trim().split("\n")).slice(-SHOWN_LINES),
    ...conflict.split("\n").slice(0, SHOWN_LINES),
  ];
  const shown = lines.filter((line) => line.trim() !== "" && !line.includes("(constraint)")).join("\n");
  const why = killed ? `pip did not finish within ${TIMEOUT_MS / 1000} s.` : shown;
  const message = `The requirements in ${source} cannot be met on workers.\n${withoutSecrets(why)}`;
  return failure("REQUIREMENTS_UNMET", message, conflictHint(conflict));
}
