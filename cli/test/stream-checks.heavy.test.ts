import { expect } from "chai";
import { garbage, honest, poolScene, refusal, rootOf } from "../../sdk/test/support/pool-scene.ts";
import { tellResults } from "../src/commands/job/stream.ts";
import { processOutput } from "../src/output/output.ts";
import { temporaryFolder } from "./lib/cli.ts";

describe("the results that --stream prints for a job in a pool", function () {
  this.timeout(120_000);
  const scene = poolScene();
  const folder = temporaryFolder();
  const dataDir = process.env.CONUN_DATA_DIR;
  let printed: string[];

  beforeEach(() => {
    process.env.CONUN_DATA_DIR = folder.path("data");
    printed = [];
  });
  after(() => {
    if (dataDir === undefined) delete process.env.CONUN_DATA_DIR;
    else process.env.CONUN_DATA_DIR = dataDir;
  });

  async function stream(scripts) {
    const out = processOutput("json", "text");
    out.note = () => undefined;
    out.raw = async (line) => {
      const { event, stdoutBase64 } = JSON.parse(line.toString());
      if (event === "result") printed.push(atob(stdoutBase64));
    };
    const context = { config: {}, out, signal: new AbortController().signal };
    const job = await scene.post(scripts, 3);
    await Promise.race([tellResults(context, scene.conun, job, { final: true }, undefined), scene.lab.failed]);
  }

  it("include none that is disputed", async () => {
    expect((await refusal(stream([garbage, honest]))).code).to.equal("RESULTS_UNVERIFIED");
    expect(printed).to.deep.equal([]);
  });

  it("include none of a member that is outvoted", async () => {
    await stream([garbage, honest, honest]);
    expect(printed).to.have.members([1, 2, 3].map((one) => rootOf(one).toFixed(9)));
  });
});
