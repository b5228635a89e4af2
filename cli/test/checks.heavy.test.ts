import { readdir, readFile, writeFile } from "node:fs/promises";
import { type Address, type Hex, sameAddress } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { type DevNetwork, endOf, startDev } from "./lib/network.ts";

const PRIMES = new URL("../../examples/primes/primes.wasm", import.meta.url).pathname;
/** Limits, with the number of primes up to them. */
const TASKS = Array.from({ length: 40 }, (_, task) => (task % 2 === 0 ? ["1000000", "78498\n"] : ["100000", "9592\n"]));
const RIGHT = TASKS.map(([, output]) => output);

/** A local network with a file of those tasks, for the suite around the call. */
function onNetwork(workers: number, forgers: number) {
  let network: DevNetwork;
  let conun: Conun;
  before(async () => {
    network = await startDev(workers, forgers);
    await writeFile(network.path("lines"), TASKS.map(([input]) => input).join("\n"));
    process.env.CONUN_DATA_DIR = network.path("data");
    conun = await Conun.connect({ network: "local" }).finally(() => delete process.env.CONUN_DATA_DIR);
  });
  after(async () => {
    await conun?.close();
    await network?.stop();
  });
  const start = (...args: string[]) => network.start("src/main.ts", args);
  const map = (out: string, ...options: string[]) =>
    start("job", "map", PRIMES, "--lines", network.path("lines"), "--out", network.path(out), "--yes", ...options);
  const files = async (out: string) => {
    const names = (await readdir(network.path(out))).sort();
    const outputs = names.filter((name) => name.endsWith(".out")).map((name) => network.path(out, name));
    const texts = await Promise.all(outputs.map((path) => readFile(path, "utf8")));
    return { texts, isMarked: names.some((name) => name.startsWith("NOT-FINAL")) };
  };
  const jobIn = (said: string) => conun.attach(/^job (0x\w{64})$/m.exec(said)?.[1] as Hex);
  const pass = async (seconds: number) => {
    for (const [method, ...params] of [["evm_increaseTime", seconds], ["evm_mine"]]) {
      const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
      await fetch(network.rpc, { method: "POST", headers: { "content-type": "application/json" }, body });
    }
  };
  return { start, map, files, jobIn, pass, network: () => network, conun: () => conun };
}

describe("a map with one liar among three workers", function () {
  this.timeout(400_000);
  const { start, map, files, jobIn, pass, network, conun } = onNetwork(2, 1);

  it("forty tasks, no option: every file is right and final, and the liar is named wherever it has answered", async () => {
    const [liar] = network().forgers as [Address];
    // A lottery says who works.
    for (let [round, hasLied] = [0, false]; round < 3 && !hasLied; round++) {
      const { code, stderr } = await endOf(map(`plain-${round}`));
      expect(code, stderr).to.equal(0);
      expect(await files(`plain-${round}`)).to.deep.equal({ texts: RIGHT, isMarked: false });
      const { batches, closed } = await (await jobIn(stderr)).state();
      expect(closed).to.equal(true);
      const answers = [...batches.values()].flatMap(({ assignments }) => assignments);
      // Where a batch is audited, the right result may be the first to come.
      const isAudited = answers.some(({ slot }) => slot > 0);
      hasLied =
        !isAudited && answers.some(({ owner, resultRoot }) => sameAddress(owner, liar) && resultRoot !== undefined);
      if (hasLied) expect(stderr).to.include(`${liar} returned wrong results`);
    }
  });

  it("who goes when it is told to has its files, and its money comes back by itself", async () => {
    const before = await conun().balance();
    const child = map("left", "--votes", "--window", "3600"); // forgers leave votes alone
    let said = "";
    child.stderr?.on("data", (piece: Buffer) => {
      said += piece.toString();
      if (said.includes("you can exit") && !child.killed) child.kill("SIGINT");
    });
    const code = await new Promise((resolve) => child.once("close", resolve));
    expect(code, said).to.equal(130);
    expect(said).to.match(
      /All 40 results have arrived and passed .*\. The job settles automatically by \d\d:\d\d.*; you can exit/,
    );
    expect(said).to.include("Goodbye. Your results are in");
    expect(await files("left")).to.deep.equal({ texts: RIGHT, isMarked: true });

    const job = await jobIn(said);
    await pass(3601);
    const isSettled = async () => {
      const { spent, refunded, funded } = await job.receipt();
      return spent > 0n && spent + refunded === funded;
    };
    await until("all is paid and sent back", isSettled, { seconds: 120 });
    expect(before - (await conun().balance())).to.equal((await job.receipt()).spent);

    const back = await endOf(start("job", "get", job.id, "--out", network().path("left")));
    expect(back.code, back.stderr).to.equal(0);
    expect(await files("left")).to.deep.equal({ texts: RIGHT, isMarked: false });
  });
});

describe("a map that only a liar works for", function () {
  this.timeout(400_000);
  const { start, map, files, jobIn, network } = onNetwork(0, 1);
  const SLOW = ["--window", "3600", "--batch-size", "20", "--early"];

  it("its files are right, no coin is spent where that is forbidden, and the command that is named refutes all", async () => {
    const { code, stdout, stderr } = await endOf(map("thrifty", ...SLOW, "--max-coins", "0"));
    expect(code, stderr).to.equal(0);
    expect(await files("thrifty")).to.deep.equal({ texts: RIGHT, isMarked: true });
    expect(stdout).to.match(
      /corrected +40 wrong results, from 0x\w+\nforgeries +2 wrong batches; 2 not refuted, and will be paid unless.*\ncost +about .*\nfinal by/,
    );
    const job = await jobIn(stderr);
    expect((await job.state()).timeline.map(({ name }) => name)).not.to.include("ResultContested");
    const named =
      /will be paid unless challenged.* (audit-job 0x\w+ --worker 0x\w+ --challenge)/.exec(stderr)?.[1] ?? "";
    const audit = await endOf(start(...named.split(" "), "--yes"));
    expect(audit.code, audit.stderr).to.equal(0);
    expect(audit.stdout.match(/wrong, and refuted/g)).to.have.length(2);

    // The job is closed, so nobody else computes them.
    await writeFile(network().path("thrifty", "39.out"), "a lie that was not found then");
    const back = await endOf(start("job", "get", job.id, "--out", network().path("thrifty")));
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
