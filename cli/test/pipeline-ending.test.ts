// When `pipeline run` ends, on a simulated network.
import { readdirSync, writeFileSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { con } from "@conun/sdk";
import { saveNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import { Market, STAKE } from "../../test/lib/market.ts";
import { start } from "../../test/lib/process.ts";
import { picky } from "../../test/lib/programs.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { isMark } from "../src/commands/job/results/names.ts";
import { startForgers } from "../src/local/forgers.ts";
import { PRIMES } from "./lib/job-commands.ts";

useSimulation();

const stepWith = (...keys: string[]): string =>
  ["[[step]]", `program = ${JSON.stringify(PRIMES)}`, "window = 60", ...keys].join("\n");

describe("the end of `pipeline run`", function () {
  this.timeout(300_000);
  let market: Market;
  const path = (...parts: string[]): string => join(market.folder, ...parts);
  const output = (...folder: string[]): Promise<string> => readFile(path(...folder, "0.out"), "utf8");
  const isMarked = (...folder: string[]): boolean => readdirSync(path(...folder)).some(isMark);

  function launch(...argv: string[]) {
    const env = { CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: path("data") };
    return start("cli/src/main.ts", ["pipeline", ...argv, "--output", "json"], { name: "conun", folder: path(), env });
  }

  async function resultOf(program: ReturnType<typeof start>) {
    expect(await program.ended, program.out + program.log).to.equal(0);
    return { ...JSON.parse(program.out), log: program.log };
  }

  function begin(steps: readonly string[], ...options: string[]) {
    writeFileSync(path("pipeline.toml"), ['lines = "limits"', 'out = "out"', ...steps].join("\n"));
    return launch("run", path("pipeline.toml"), "--yes", ...options);
  }

  const run = (steps: readonly string[], ...options: string[]) => resultOf(begin(steps, ...options));

  beforeEach(async () => {
    market = await Market.open({}, {}, { blockSeconds: 1 });
    const { node, storage, deployment } = market;
    const network = { name: "local", rpc: [node.url], storage: [storage.url], deployment };
    await saveNetwork(network, { path: path("data", "local-network.json") });
    await writeFile(path("limits"), "1000\n");
  });
  afterEach(() => market?.stop().finally(() => market.remove()));

  it("comes when the last step is checked, and --final then finishes the same jobs", async () => {
    await market.staff({ name: "ada", proofs: STAKE });
    const steps = [stepWith(), stepWith()];
    const checked = await run(steps, "--check", "0");
    expect([checked.ok, checked.final, await output("out"), isMarked("out")]).to.eql([true, false, "39\n", true]);
    expect(checked.windowEnd).to.be.above(Date.now() / 1000);
    expect(checked.log).to.include("Repeat this command with --final");
    const explained = await resultOf(launch("explain", path("pipeline.toml")));
    expect(explained.steps.map(({ settled }) => settled)).to.eql([1, 0]);

    const repeated = await run(steps);
    const final = await run(steps, "--final");
    expect([repeated.final, final.final, final.windowEnd]).to.eql([false, true, null]);
    expect([await output("out"), isMarked("out")]).to.eql(["39\n", false]);
    const bills = ({ steps }) => steps.map(({ jobId, spent }) => [jobId, spent]);
    expect([bills(checked), bills(repeated)]).to.eql([bills(final), bills(final)]);
    expect(BigInt(final.refunded) > 0n).to.equal(true);
  });

  it("leaves the failed tasks of the last step for `pipeline explain` to show at once", async () => {
    await market.staff({ name: "ada", proofs: STAKE });
    await writeFile(path("picky.wasm"), picky);
    await writeFile(path("limits"), "a\nx\nb\n");
    const running = begin(["[[step]]", 'program = "picky.wasm"', "window = 3600"]);
    expect(await running.ended, running.out + running.log).to.equal(1);
    const { steps } = await resultOf(launch("explain", path("pipeline.toml")));
    expect(steps[0]).to.deep.include({ settled: 0, failed: [{ task: 1, why: "exit code 3" }] });
  });

  it("waits for a branch to be final only if another one needs the money that it has reserved", async () => {
    await market.staff({ name: "ada", proofs: STAKE });
    const branches = ["a", "b"].map((name, at) =>
      stepWith(`name = "${name}"`, "from = []", `steps = ${10 ** 10 + at}`),
    );
    expect(await run(branches)).to.include({ ok: true, final: false });
    expect([isMarked("out", "a"), isMarked("out", "b")]).to.eql([true, true]);

    const requester = await market.requester(con(1));
    const { worstCase } = await requester.estimate(await readFile(PRIMES), ["1000"], { limits: { steps: 10n ** 10n } });
    const budget = (Number(worstCase) * 1.5) / 1e18;
    await run(branches, "--out", path("tight"), "--budget", budget.toFixed(12));
    expect([await output("tight", "a"), await output("tight", "b")]).to.eql(["168\n", "168\n"]);
    expect([isMarked("tight", "a"), isMarked("tight", "b")]).to.have.members([true, false]);
  });

  it("replaces a forged result of the last step as soon as a run checks it", async () => {
    // The command that posts the job has tried its task, and would expose the forger even with --check 0.
    const steps = [stepWith("audit_rate = 0")];
    const posting = begin(steps);
    const observer = await market.requester(con(1));
    await until("the job", async () => (await Array.fromAsync(observer.jobs())).length > 0, { seconds: 60 });
    await posting.end();
    const { signal } = new AbortController();
    const forgers = await startForgers(market.workplace, [await market.account()], {
      signal,
      onError: () => undefined,
    });
    market.defer(() => forgers.stop());
    await run(steps, "--check", "0");
    // The forger reads half of its input.
    expect([await output("out"), isMarked("out")]).to.eql(["4\n", true]);
    const final = await run(steps, "--final");
    expect([await output("out"), isMarked("out"), final.totalSpent]).to.eql(["168\n", false, "0"]);

    const unchallenged = await run(steps, "--out", path("other"), "--max-coins", "0");
    expect([await output("other"), unchallenged.final]).to.eql(["168\n", false]);
  });
});
