import { readdir, writeFile } from "node:fs/promises";
import { con, type JobId } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import { expect } from "chai";
import { picky } from "../../test/lib/programs.ts";
import { type Gate, openGate, type Passing } from "./lib/gate.ts";
import { type DevNetwork, endOf, startDev } from "./lib/network.ts";

/** Chunks of 1 MiB that the inputs make. */
const CHUNKS = 5;

const isChunk = ({ method, path }: Passing) => method === "PUT" && path.startsWith("/v0/blocks/");
const isPosting = ({ body }: Passing) => body.includes("eth_sendRawTransaction");

describe("a map that was interrupted, run again", function () {
  this.timeout(120_000);
  let network: DevNetwork;
  let conun: Conun;
  const gates: Gate[] = [];
  /** Called with each request of the commands; true leaves it without an answer. */
  let stops: (passing: Passing) => boolean = () => false;

  before(async () => {
    network = await startDev(0);
    await writeFile(network.path("picky.wasm"), picky);
    const lines = Array.from({ length: CHUNKS * 1000 }, (_, i) => `${i} `.padEnd(900, "."));
    await writeFile(network.path("lines"), lines.join("\n"));
    for (const place of [network.rpc, network.storage]) gates.push(await openGate(place, (passing) => stops(passing)));
    process.env.CONUN_DATA_DIR = network.path("data");
    conun = await Conun.connect({ network: "local" }).finally(() => delete process.env.CONUN_DATA_DIR);
  });

  after(async () => {
    await conun?.close();
    for (const gate of gates) gate.close();
    await network?.stop();
  });

  const map = async (signal?: NodeJS.Signals, at?: (passing: Passing) => boolean) => {
    const [rpc, storage] = gates.map(({ url }) => url) as [string, string];
    const options = ["--lines", network.path("lines"), "--budget", "1", "--yes", "--no-wait", "--memory", "2048"];
    const places = ["--rpc", rpc, "--storage", storage, "--output", "json"];
    const child = network.start("src/main.ts", ["job", "map", network.path("picky.wasm"), ...options, ...places]);
    let chunks = 0;
    let over = false;
    stops = (passing) => {
      if (isChunk(passing) && !passing.answered) chunks++;
      if (!over && signal !== undefined && at?.(passing)) over = child.kill(signal);
      return over;
    };
    const { code, stdout, stderr } = await endOf(child);
    const jobId = stdout === "" ? undefined : (JSON.parse(stdout) as { jobId: JobId }).jobId;
    return { code, jobId, stderr, chunks };
  };

  const jobs = async () => {
    const found: string[] = [];
    for await (const { jobId } of conun.jobs()) found.push(jobId);
    return found;
  };

  const nth = (count: number, which: (passing: Passing) => boolean) => {
    let seen = 0;
    return (passing: Passing) => !passing.answered && which(passing) && ++seen === count;
  };
  const moments = {
    "before its inputs are stored": () => nth(1, isChunk),
    "while its inputs are stored": () => nth(5, isChunk),
    "just before it is posted": () => nth(1, isPosting),
    "just after it was posted": () => (passing: Passing) => passing.answered && isPosting(passing),
  };

  for (const [moment, at] of Object.entries(moments)) {
    for (const signal of ["SIGKILL", "SIGINT"] as const) {
      it(`${signal} ${moment}: it goes on, and one job is posted and paid`, async () => {
        const [before, balance] = [await jobs(), await conun.balance()];
        const first = await map(signal, at());
        if (signal === "SIGINT") expect(first.code, first.stderr).to.equal(130);
        const again = await map();
        expect(again.code, again.stderr).to.equal(0);
        const posted = (await jobs()).filter((job) => !before.includes(job));
        expect(posted).to.deep.equal([again.jobId]);
        expect(balance - (await conun.balance())).to.equal(con("1"));
        if (moment.startsWith("while")) expect(again.chunks).to.be.lessThan(CHUNKS + 3); // with program, index, manifest
        if (moment.startsWith("just")) expect(again.chunks).to.equal(0);
        expect(await readdir(network.path("data", "maps"))).to.deep.equal([]);
      });
    }
  }
});
