import { execFile, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { cp, mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { type DevNetwork, startDev } from "../../cli/test/lib/network.ts";
import { withLock } from "../../scripts/lib/lock.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { scriptOf } from "./command.ts";
import { blocksOf } from "./documents.ts";
import { pythonWithRequirements } from "./python-requirements.ts";

/** Whether Debian's libpython3.11-testsuite is installed. */
export const HAS_CPYTHON_TESTS = existsSync("/usr/lib/python3.11/test/test_concurrent_futures.py");

interface Said {
  readonly stdout: string;
  readonly stderr: string;
}

/** Each fails unless its program ends well. */
export interface Python {
  /** Runs a module in a copy of `python/`. */
  module(...args: string[]): Promise<Said>;
  /** Runs files of `python/tests`. */
  tests(pattern: string): Promise<void>;
  /** Runs the code blocks of a page that are marked so; the page defaults to the Python guide. */
  examples(info: string, page?: string): Promise<Said[]>;
}

/** The wheel, installed, and a local network, for the suite around the call; that is skipped without Python 3.15. */
export function installedPython(devOptions: readonly string[] = []): Python {
  let network: DevNetwork;
  /** A path in the folder that the files of one test run share. */
  const shared = (name: string): string => join(process.env.CONUN_TEST_SHARED ?? network.path(), name);
  const run = (program: string, ...args: string[]): Promise<Said> => {
    const { path } = network;
    const others = Object.entries(process.env).filter(([name]) => !/^(PYTHON|CONUN_(?!CACHE|NPM|PYPI))/.test(name));
    const env = {
      ...Object.fromEntries(others),
      ...{ CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: path("data"), CONUN_COMMAND: path("conun") },
      ...{ IPYTHONDIR: path("ipython"), JUPYTER_DATA_DIR: path("jupyter") },
    };
    return promisify(execFile)(program, args, { env, cwd: path("python") }).catch((error: Error & Said) => {
      throw new Error(`${error.message}${error.stdout}`);
    });
  };
  const python = (...args: string[]) => run(shared("venv/bin/python"), ...args);
  const module = (...args: string[]) => python("-m", ...args);

  async function installOnce(): Promise<void> {
    if (existsSync(shared("venv/complete"))) return;
    const { path } = network;
    await run("python3", "-m", "venv", "--clear", "--without-pip", shared("venv"));
    // pip and the requirements come from the machine's environment; only the wheel is installed in this one.
    const printSite = ["-c", "import site; print(site.getsitepackages()[0], end='')"];
    const requirements = await run(await pythonWithRequirements(), ...printSite);
    await writeFile(join((await python(...printSite)).stdout, "requirements.pth"), requirements.stdout);
    await module("pip", "wheel", "--no-deps", "--wheel-dir", path("wheels"), ".");
    const wheels = (await readdir(path("wheels"))).map((name) => path("wheels", name));
    await module("pip", "install", "--no-compile", ...wheels);
    await writeFile(shared("venv/complete"), "");
  }

  before(async function () {
    if (spawnSync("python3", ["-c", "import ensurepip, sys; sys.exit(sys.version_info < (3, 15))"]).status !== 0)
      this.skip();
    network = await startDev(1, 0, devOptions);
    const { path } = network;
    await cp(at("python"), path("python"), { recursive: true });
    await mkdir(path("examples"));
    const command = `#!/bin/sh\nexec "${process.execPath}" --conditions=conun-source "${scriptOf("cli/src/main.ts")}" "$@"\n`;
    await writeFile(path("conun"), command, { mode: 0o755 });
    await withLock(shared("venv.lock.db"), installOnce);
  });
  after(() => network?.stop());

  return {
    module,
    async tests(pattern) {
      const { stderr } = await module("unittest", "discover", "--start-directory", "tests", "--pattern", pattern);
      if (!/^Ran [1-9]/m.test(stderr)) throw new Error(`No test is in ${pattern}.`);
    },
    async examples(info, page = "docs/guides/python.md") {
      const said: Said[] = [];
      for (const { code } of blocksOf(page).filter((block) => block.info === info)) {
        await writeFile(network.path("examples/example.py"), code);
        said.push(await python(network.path("examples/example.py")));
      }
      return said;
    },
  };
}
