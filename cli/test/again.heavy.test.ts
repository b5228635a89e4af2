import { cp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { exitCode } from "@conun/sdk";
import { expect } from "chai";
import { args, dice, picky } from "../../test/lib/programs.ts";
import { conun } from "./lib/cli.ts";
import { type DevNetwork, startDev } from "./lib/network.ts";

const PRIMES = new URL("../../examples/primes/primes.wasm", import.meta.url).pathname;

describe("work that is run again", function () {
  this.timeout(240_000);
  let network: DevNetwork;
  const path = (...parts: string[]) => network.path(...parts);
  const text = (...parts: string[]) => readFile(path(...parts), "utf8");
  const on = (where: DevNetwork, ...argv: string[]) =>
    conun([...argv, "--yes"], { CONUN_CONFIG_DIR: where.path("config"), CONUN_DATA_DIR: where.path("data") });
  const command = (...argv: string[]) => on(network, ...argv);

  before(async () => {
    network = await startDev(1);
    await writeFile(path("picky.wasm"), picky);
  });
  after(() => network?.stop());

  it("a pipeline with a changed step writes its new results, and keeps the earlier ones apart", async () => {
    await writeFile(path("numbers"), "10\n");
    const run = async (program: string) => {
      const file = `lines = "numbers"\nbudget = 1\nout = "piped"\n[[step]]\nprogram = ${JSON.stringify(program)}\n`;
      await writeFile(path("pipeline.toml"), file);
      const { code, stderr } = await command("pipeline", "run", path("pipeline.toml"), "--final");
      expect(code, stderr).to.equal(exitCode.ok);
      return stderr;
    };
    expect(await run(PRIMES)).to.match(/^step 1: all results are in, and final by \d\d:\d\d.*then continues$/m);
    expect(await run("picky.wasm")).to.contain(`earlier run are now in ${path("piped", "earlier-1")}`);
    await run("picky.wasm");
    expect(await readdir(path("piped"))).to.have.members([".conun-results", "0.out", "index.csv", "earlier-1"]);
    expect([await text("piped", "0.out"), await text("piped", "earlier-1", "0.out")]).to.deep.equal(["10", "4\n"]);
  });

  it("a pipeline draws another sample for each results folder, and keeps each folder's own", async () => {
    await writeFile(path("dice.wasm"), dice);
    const run = async (out: string, more = "") => {
      await writeFile(path("dice.toml"), `lines = "one"\nbudget = 1\n[[step]]\nprogram = "dice.wasm"\n${more}`);
      const { code, stdout, stderr } = await command(
        "pipeline",
        "run",
        path("dice.toml"),
        "--out",
        path(out),
        "--output",
        "json",
      );
      expect(code, stderr).to.equal(exitCode.ok);
      const [{ jobId, seed }] = JSON.parse(stdout).steps;
      return { jobId, seed, sample: await readFile(path(out, "0.out"), "hex") };
    };
    await writeFile(path("one"), "x\n");
    const first = await run("run1");
    expect((await run("run2")).sample).not.to.equal(first.sample);
    expect(await run("run1")).to.eql(first);
    expect(await run("run3", `seed = ${first.seed}`)).to.eql(first);
  });

  it("retry posts what has no result, with the job's own program and each task's arguments", async () => {
    await writeFile(path("arguments.wasm"), args);
    await writeFile(path("tasks.json"), '[{"args": ["a", 1]}]');
    const untaken = ["--memory", "2048", "--no-wait", "--output", "json"];
    const posted = await command("job", "map", path("arguments.wasm"), path("tasks.json"), ...untaken);
    const { jobId } = JSON.parse(posted.stdout) as { jobId: string };
    await command("job", "cancel", jobId);
    const { code, stderr } = await command("job", "retry", jobId, "--memory", "64", "--out", path("late"));
    expect(code, stderr).to.equal(exitCode.ok);
    expect((await text("late", "0.out")).split("\0")).to.deep.equal(["arguments.wasm", "a", "1", ""]);
  });

  it("a map that was interrupted on an earlier local network is stored and posted anew", async () => {
    await writeFile(path("few"), "1\n2\n");
    const map = ["job", "map", path("picky.wasm"), "--lines", path("few"), "--out", path("anew")];
    const earlier = await startDev(0);
    try {
      const { code, stderr } = await on(earlier, ...map, "--timeout", "1");
      expect(stderr, String(code)).to.contain("TIMED_OUT");
      await cp(earlier.path("data", "maps"), path("data", "maps"), { recursive: true });
    } finally {
      await earlier.stop();
    }
    // As a release leaves it. With a record, a file that no command wrote counts as the user's.
    await rm(path("anew", ".conun-results"), { recursive: true });
    await writeFile(path("anew", "0.out"), "1");
    const { code, stderr } = await command(...map);
    expect(code, stderr).to.equal(exitCode.ok);
    expect(stderr).to.contain("this network has neither its job nor its data");
    expect(await text("anew", "1.out")).to.equal("2");
  });
});
