// Short jobs that share one local network. The first run fetches a compiler and minimap2's sources, and builds them.
import { execSync } from "node:child_process";
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { exitCode } from "@conun/sdk";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { writeFiles } from "../../sdk/src/node/packages/folders.ts";
import { linesOf, matchOutput, type Step, stepsOf } from "../../test/guides/lib/transcript.ts";
import { blocksOf } from "../../test/lib/documents.ts";
import { picky } from "../../test/lib/programs.ts";
import { conun } from "./lib/cli.ts";
import { type DevNetwork, endOf, startDev } from "./lib/network.ts";

const PRIMES = at("examples", "primes", "primes.wasm");

describe("jobs on one local network", function () {
  this.timeout(1_200_000);
  let network: DevNetwork;
  const path = (...parts: string[]) => network.path(...parts);
  const text = (...parts: string[]) => readFile(path(...parts), "utf8");
  const command = (...argv: string[]) =>
    conun([...argv, "--yes"], { CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: path("data") });

  before(async () => {
    network = await startDev(1);
  });
  after(() => network?.stop());

  it("a job of C++ with a file in C beside it, a thread and an exception", async () => {
    const files = {
      "main.cpp": `#include <fstream>\n#include <iostream>\n#include <thread>\n#include "twice.h"
        int main() {
          std::string word;
          std::cin >> word;
          std::thread([&] {
            try { std::ofstream("result") << twice(std::stoi(word)); }
            catch (const std::invalid_argument &) { std::ofstream("result") << "no number"; }
          }).join();
        }`,
      "twice.h": 'extern "C" int twice(int);',
      "twice.c": "int twice(int n) { return 2 * n; }",
      "inputs/a": "21",
      "inputs/b": "many",
    };
    await writeFiles(path(), Object.entries(files));
    const map = ["job", "map", path("main.cpp"), path("inputs"), "--out", path("doubled"), "--yes"];
    const { code, stderr } = await endOf(network.start("src/main.ts", map));
    expect(code, stderr).to.equal(0);
    const results = ["a", "b"].map((name) => readFile(path("doubled", name, "result"), "utf8"));
    expect(await Promise.all(results)).to.deep.equal(["42", "no number"]);
  });

  it("conun job map minimap2 places a read on the reference", async () => {
    await cp(at("sdk/recipes/minimap2/test/input"), path("reads", "read.fa"));
    const options = ["--files", at("sdk/recipes/minimap2/test/data/genome.fa"), "--out", path("out"), "--yes"];
    const { code, stderr } = await endOf(
      network.start("src/main.ts", ["job", "map", "minimap2", path("reads"), ...options]),
    );
    expect(code, stderr).to.equal(0);
    const [name, length, , , strand, target, , start, end] = (await readFile(path("out", "read.fa"), "utf8")).split(
      "\t",
    );
    expect([name, length, strand, target]).to.deep.equal(["read", "597", "-", "chromosome"]);
    // The read covers bases 1,000 to 1,600; without base-level alignment its ends are those of the outer seeds.
    expect(Number(start)).to.be.within(1000, 1020);
    expect(Number(end)).to.be.within(1580, 1600);
  });

  it("the manual's example of minimap2 finds what its page shows", async () => {
    const transcript = blocksOf("docs/guides/programs-by-name.md").find(({ info }) => info === "console");
    const [map, cut] = stepsOf(transcript?.code ?? "") as [Step, Step];
    const [, ...words] = map.command.replace("mapped", path("mapped")).split(" ");
    const args = words.map((word) => (word.startsWith("examples/") ? at(word) : word));
    const { code, stderr } = await endOf(network.start("src/main.ts", args));
    expect(code, stderr).to.equal(0);
    const printed = execSync(cut.command, { cwd: path(), encoding: "utf8" });
    expect(matchOutput(cut.shown, linesOf(printed)), printed).not.to.equal(undefined);
  });

  it("retry posts only what failed, and its results take their places in folder and table", async () => {
    await writeFile(path("picky.wasm"), picky);
    await writeFile(path("limits.csv"), "limit\n10\nword\n1000\n");
    const to = ["--out", path("counts"), "--join", path("counts.csv"), "--output", "json"];
    const first = await command("job", "map", PRIMES, path("limits.csv"), "--header-line", "1", ...to);
    const { jobId } = JSON.parse(first.stdout) as { jobId: string };
    expect(first.stderr).to.contain(`job retry ${jobId.slice(0, 10)} --failed`);
    expect(await text("counts.csv")).to.match(/^\uFEFFlimit,result,status\n10,4,ok\nword,,.+\n1000,168,ok\n$/);
    expect((await command("job", "retry", jobId)).stderr).to.contain("--failed posts the 1 task that failed");
    const dry = await command("job", "retry", jobId, "--failed", "--dry-run", "--output", "json");
    expect(JSON.parse(dry.stdout), dry.stderr).to.include({ ok: true, dryRun: true });
    const poor = await command("job", "retry", jobId, path("picky.wasm"), "--failed", "--budget", "0.000000000001");
    expect(poor.stderr).to.contain("BUDGET_TOO_SMALL").and.not.to.contain("is still running");

    const mended = [path("picky.wasm"), "--failed", "--final", "--output", "json"];
    const again = await command("job", "retry", jobId.slice(0, 10), ...mended);
    expect(again.code, again.stderr).to.equal(exitCode.ok);
    const [earlier, ...later] = again.stderr.split("posting 1 of 3 tasks again");
    expect(later).to.have.length(1);
    expect(earlier, "before anything is posted").not.to.match(/you can exit|settles automatically/);
    expect(JSON.parse(again.stdout)).to.include({ ok: true, jobId, written: 3, out: path("counts") });
    expect(await text("counts.csv")).to.equal("\uFEFFlimit,result,status\n10,4,ok\nword,word,ok\n1000,168,ok\n");
    const [retry] = JSON.parse((await command("job", "list", "--output", "json")).stdout).jobs;
    expect(retry).to.include({ role: "retry", name: "primes.wasm", program: "picky.wasm" });
    expect(await readdir(path("counts"))).to.have.members([".conun-results", "0.out", "1.out", "2.out"]);

    expect((await command("job", "get", jobId, "--out", path("fetched"))).code).to.equal(exitCode.ok);
    expect(await text("fetched", "1.out")).to.equal("word");
    expect((await command("job", "retry", jobId, "--failed")).stderr).to.contain("all tasks succeeded");
  });
});
