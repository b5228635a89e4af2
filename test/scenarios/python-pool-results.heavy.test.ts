import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { DEFAULT_TOLERANCE } from "../../sdk/src/requester/verify/comparison.ts";
import { outputsAgree } from "../../sdk/test/support/outputs.ts";
import { usePythonPool } from "../lib/python-pool.ts";

describe("results of Python tasks in a pool", function () {
  this.timeout(1_200_000);
  const { python, tests } = usePythonPool();

  it("returns large results, messages and pickled objects", () => tests("network_pool_results.py"));

  it("reads local files", () => tests("network_pool_files.py"));

  it("runs a function in a conda environment", async () => {
    const { stdout } = await python(
      "-c",
      `import conun, os, pathlib
pathlib.Path("e.yml").write_text("dependencies: [python>=3.9]\\nvariables: {WORD: hello}")
print(*conun.map(os.getenv, ["WORD"], pool="lab", native=True, env="e.yml"))`,
    );
    expect(stdout).to.equal("hello\n");
  });

  it("accepts fitted models that differ by rounding, and no others", async () => {
    async function fitted(noise: string) {
      const folder = await mkdtemp(join(tmpdir(), "conun-models-"));
      try {
        await python(at("python/tests/models.py"), folder, noise);
        return await Promise.all((await readdir(folder)).sort().map((name) => readFile(join(folder, name))));
      } finally {
        await rm(folder, { recursive: true });
      }
    }
    const exact = await fitted("0");
    const verdicts = async (noise: string) =>
      Promise.all((await fitted(noise)).map((output, i) => outputsAgree(exact[i], output, DEFAULT_TOLERANCE)));
    expect(await verdicts("1e-12")).to.deep.equal(Array(7).fill(true));
    expect(await verdicts("0.01")).to.deep.equal(Array(7).fill(false));
  });
});
