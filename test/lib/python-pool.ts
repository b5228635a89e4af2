// Needs Podman, micromamba, and access to conda-forge and PyPI.
import { execFile } from "node:child_process";
import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { delimiter } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import { useContainerNetwork } from "../../examples/test/lib/containers.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { scriptOf } from "./command.ts";
import { pythonWithRequirements, SAVES_BYTECODE } from "./python-requirements.ts";

const run = promisify(execFile);
const OPTIONS = 'pool="lab", native=True, allow_pickle=True';
const EXECUTOR = `import conun, functools; ProcessPoolExecutor = functools.partial(conun.Executor, ${OPTIONS})`;
const BACKEND = `import conun, joblib; joblib.parallel_config("conun", ${OPTIONS})`;

/** The program with the guide's options, added to one line so that its line numbers stay. */
const onPool = (source: string): string =>
  source.replace(
    /^(from concurrent\.futures import|from joblib import|import joblib)[\w, ]*/m,
    (line) => `${line}; ${line.includes("joblib") ? BACKEND : EXECUTOR}`,
  );

/** A pool of two container workers, and a Python with the package's sources, for the enclosing suite. */
export function usePythonPool(interpreter: () => Promise<string> = pythonWithRequirements) {
  const { path } = useContainerNetwork();

  before(async () => {
    const command = `#!/bin/sh\nexec "${process.execPath}" --conditions=conun-source "${scriptOf("cli/src/main.ts")}" "$@"\n`;
    await writeFile(path("conun"), command, { mode: 0o755 });
    const printFolder = "import cloudpickle; print(cloudpickle.__path__[0], end='')";
    const { stdout: cloudpickle } = await run(await pythonWithRequirements(), ["-c", printFolder]);
    await mkdir(path("programs"));
    await mkdir(path("site-packages"));
    await symlink(cloudpickle, path("site-packages/cloudpickle"));
  });

  async function python(...args: string[]) {
    const env = {
      ...process.env,
      ...SAVES_BYTECODE,
      CONUN_CONFIG_DIR: path("config"),
      CONUN_DATA_DIR: path("data"),
      CONUN_COMMAND: path("conun"),
      PYTHONPATH: [at("python/src"), path("site-packages")].join(delimiter),
      OMP_NUM_THREADS: "1",
    };
    return await run(await interpreter(), args, { env, cwd: path("programs") });
  }

  /** Runs one of `python/tests/programs` on this machine and on the pool. */
  async function expectSameOutput(name: string, jobs: number): Promise<void> {
    const original = at("python/tests/programs", `${name}.py`);
    const changed = path("programs", `${name}.py`);
    await writeFile(changed, onPool(await readFile(original, "utf8")));
    const local = await python(original);
    const remote = await python(changed);
    expect(local.stdout).not.to.equal("");
    expect(remote.stdout, remote.stderr).to.equal(local.stdout);
    const summaries = [...remote.stderr.matchAll(/results? (?:\(\d+ failed\) )?(?:of (\d+) jobs )?in \d.* CON;/g)];
    expect(Math.max(...summaries.map(([, count = 1]) => Number(count))), remote.stderr).to.be.at.least(jobs);
    expect(remote.stderr, remote.stderr).to.include("spot checks: passed");
    expect(remote.stderr, remote.stderr).not.to.match(/ResultMayDiffer|unverified|wrong results|not checked/);
  }

  const tests = (file: string) => python("-m", "unittest", "discover", at("python/tests"), file);
  return { python, tests, expectSameOutput };
}
