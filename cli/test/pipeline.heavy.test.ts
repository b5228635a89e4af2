import { readFile, writeFile } from "node:fs/promises";
import { con, exitCode } from "@conun/sdk";
import { expect } from "chai";
import { picky } from "../../test/lib/programs.ts";
import { conun } from "./lib/cli.ts";
import { type DevNetwork, startDev } from "./lib/network.ts";

const PRIMES = new URL("../../examples/primes/primes.wasm", import.meta.url).pathname;

describe("a pipeline on a local network", function () {
  this.timeout(240_000);
  let network: DevNetwork;
  const path = (...parts: string[]) => network.path(...parts);
  const text = (...parts: string[]) => readFile(path(...parts), "utf8");
  const command = (...argv: string[]) =>
    conun([...argv, "--yes"], { CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: path("data") });

  before(async () => {
    network = await startDev(1);
    await writeFile(path("picky.wasm"), picky);
  });
  after(() => network?.stop());

  it("posts a task again that ran out of steps, once, and the next step reads what that gives", async () => {
    const limits = Array.from({ length: 11 }, (_, task) => (task === 9 ? "2000000" : "0000010"));
    await writeFile(path("uneven"), limits.join("\n"));
    const steps = `[[step]]\nprogram = ${JSON.stringify(PRIMES)}\n[[step]]\nprogram = "picky.wasm"\ngroup = "all"\n`;
    await writeFile(path("uneven.toml"), `lines = "uneven"\nbudget = 1\nout = "all"\n${steps}`);
    const run = () => command("pipeline", "run", path("uneven.toml"), "--final");
    const { code, stderr } = await run();
    expect(code, stderr).to.equal(exitCode.ok);
    expect(stderr).to.match(/step 1: final .* do not need to wait[\s\S]*step 1: 1 task ran out of steps: reposted/);
    expect(await text("all", "0.out")).to.equal(`${"4\n".repeat(9)}148933\n4\n`);

    const later = await run();
    expect([later.code, later.stderr.includes("ran out")], later.stderr).to.deep.equal([exitCode.ok, false]);
    const [cost, costLater] = [stderr, later.stderr].map((said) => /all steps: (.+)/.exec(said)?.[1]);
    expect(costLater).to.be.a("string").and.equal(cost);
    const explained = await command("pipeline", "explain", path("uneven.toml"), "--output", "json");
    expect(JSON.parse(explained.stdout).steps[0]).to.deep.include({ tasks: 11, failed: [] });
  });

  it("a pipeline has a budget without naming one, and says what all steps cost", async () => {
    await writeFile(path("numbers"), "100\n");
    const step = `[[step]]\nprogram = ${JSON.stringify(PRIMES)}\n`;
    await writeFile(path("plain.toml"), `lines = "numbers"\nout = "piped"\n${step}${step}`);
    const { code, stdout, stderr } = await command("pipeline", "run", path("plain.toml"));
    expect([code, await text("piped", "0.out")], stderr).to.deep.equal([exitCode.ok, "9\n"]);
    expect(stderr).to.match(/^budget: at most 5 CON for all steps/);
    const costs = [...stderr.matchAll(/step \d: job \w+, (\S+) CON/g)].map(([, cost = ""]) => con(cost));
    const [, spent = ""] = /spent +(\S+) CON for all 2 steps/.exec(stdout) ?? [];
    // Each amount on screen is rounded to four significant digits.
    expect(Number(costs.reduce((sum, cost) => sum + cost)) / Number(con(spent))).to.be.closeTo(1, 0.0011);
  });
});
