import { rm, writeFile } from "node:fs/promises";
import type { Hex } from "@conun/sdk";
import { expect } from "chai";
import { onNetwork, RIGHT } from "./lib/checks.ts";
import { endOf } from "./lib/network.ts";

describe("a map that only a liar works for", function () {
  this.timeout(400_000);
  const { start, map, files, jobIn, network } = onNetwork(0, 1);
  const SLOW = ["--window", "3600", "--batch-size", "20"];

  it("its files are right, no coin is spent where that is forbidden, and audit-job refutes all", async () => {
    const { code, stdout, stderr } = await endOf(map("thrifty", ...SLOW, "--max-coins", "0"));
    expect(code, stderr).to.equal(0);
    expect(await files("thrifty")).to.deep.equal({ texts: RIGHT, isMarked: true });
    expect(stdout).to.match(
      /corrected +40 wrong results, from 0x\w+\nforgeries +2 wrong batches; 2 not refuted, and will be paid unless.*\ncost +about .*\nfinal by/,
    );
    const job = await jobIn(stderr);
    expect((await job.state()).timeline.map(({ name }) => name)).not.to.include("ResultContested");
    const replayed = await endOf(start("job", "explain", job.id, "0", "--replay", "--output", "json"));
    expect(JSON.parse(replayed.stdout).replay.matches, replayed.stderr).to.equal(false);
    expect(stderr).to.match(/will be paid unless challenged.*--max-coins/);
    const audit = await endOf(start("audit-job", job.id, "--worker", network().forgers[0], "--challenge", "--yes"));
    expect(audit.code, audit.stderr).to.equal(0);
    expect(audit.stdout.match(/wrong, and refuted/g)).to.have.length(2);

    // The job is closed, so nobody else computes them.
    await writeFile(network().path("thrifty", "39.out"), "a lie that was not found then");
    const get = () => endOf(start("job", "get", job.id, "--final", "--out", network().path("thrifty")));
    expect((await get()).stderr, "the folder's record shows an edit").to.contain("OUTPUT_EXISTS");
    // Folders from 0.1.0 have no record.
    await rm(network().path("thrifty", ".conun-results"), { recursive: true });
    const back = await get();
    expect(back.code, back.stderr).to.equal(0);
    expect(await files("thrifty")).to.deep.equal({ texts: RIGHT, isMarked: false });
  });

  it("warns, with right files, where --max-coins is too low for a challenge", async () => {
    const { code, stderr } = await endOf(map("short", ...SLOW, "--max-coins", "0.000001"));
    expect(code, stderr).to.equal(0);
    expect(stderr).to.match(/^warning: .*--max-coins/m);
    expect((await files("short")).texts).to.deep.equal(RIGHT);
  });

  it("with play money its results are refuted without a question", async () => {
    const { code, stdout, stderr } = await endOf(map("refuted", ...SLOW, "--output", "json"));
    expect(code, stderr).to.equal(0);
    expect((await files("refuted")).texts).to.deep.equal(RIGHT);
    const { jobId, checked } = JSON.parse(stdout) as { jobId: Hex; checked: object };
    expect(checked).to.deep.equal({ recomputed: 40, corrected: 40, unchecked: 0, liars: network().forgers });
    const { batches } = await (await jobIn(`job ${jobId}`)).state();
    expect([...batches.values()].map(({ assignments }) => assignments[0]?.status)).to.deep.equal([
      "refuted",
      "refuted",
    ]);
  });
});
