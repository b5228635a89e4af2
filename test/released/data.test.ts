import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import {
  type Client,
  getAccount,
  getJobSpec,
  getJobState,
  type Hex,
  type JobId,
  type JobState,
  watchMarketEvents,
} from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { type Conun, filePassword, unlockKeystore } from "@conun/sdk/node";
import { expect } from "chai";
import { tellChallenge } from "../../cli/src/commands/dispute/challenge.ts";
import type { Anvil } from "../lib/anvil.ts";
import { until } from "../lib/until.ts";
import { fixturesWith } from "./lib/fixtures.ts";
import { type MarketFacts, Recorded } from "./lib/recorded.ts";

type Facts = MarketFacts<"finished" | "revealed" | "challenged" | "committed" | "claimed">;

/** Numbers of primes below the inputs of the recorded jobs. */
const PRIMES: Readonly<Record<keyof Facts["jobs"], readonly number[]>> = {
  finished: [4, 168, 9592],
  revealed: [303],
  challenged: [303],
  committed: [430, 550],
  claimed: [2_433_654],
};
/** The releases whose markets take no new work. */
const OUTDATED = ["25cce15", "c4cdf50f"];
/** CON that the owner staked, in the registry's units. */
const STAKED = 1_000_000_000n;
/** More than the challenger's time to move, with the contracts of every release. */
const DISPUTE_SECONDS = 86_400;

/** Everybody was paid, and nothing was taken from anybody. */
function expectNoLoss({ jobId, timeline }: JobState): void {
  const names = timeline.map(({ name }) => name);
  expect(names, jobId).to.include("AssignmentPaid");
  for (const loss of ["AssignmentExpired", "AssignmentReleased", "AssignmentRefuted"] as const) {
    expect(names, jobId).not.to.include(loss);
  }
}

/** What the CLI prints, in its current wording, after the id of a dispute in which the challenger has no valid move. */
function noMoveMessage(): string {
  let line = "";
  const note = (text: string): void => {
    line = text;
  };
  tellChallenge({ out: { note } } as never, { stage: "playing", event: { type: "rest", key: "<id>", rest: "lost" } });
  const [, message = ""] = line.split("<id>");
  expect(message).not.to.equal("");
  return message;
}

for (const fixture of fixturesWith<Facts>("work")) {
  describe(`what ${fixture.commit} left on a machine, with the contracts of its time`, function () {
    this.timeout(1_200_000);
    this.slow(60_000);
    const recorded = new Recorded(fixture);
    const { facts } = recorded;
    const { jobs } = facts;
    let client: Client;
    let conun: Conun;
    let chain: Anvil;

    const stateOf = (job: keyof Facts["jobs"]): Promise<JobState> => getJobState(client, { jobId: jobs[job] as JobId });
    const seen = async (jobId: Hex, name: MarketEvent["name"]): Promise<void> => {
      const signal = AbortSignal.timeout(300_000);
      for await (const { events } of watchMarketEvents(client, { jobId: jobId as JobId, names: [name], signal })) {
        if (events.length > 0) return;
      }
    };

    before(async () => {
      ({ chain, conun } = await recorded.resume());
      client = conun.client;
    });
    after(() => recorded.close());
    afterEach(function () {
      if (this.currentTest?.state === "failed") process.stderr.write(`${recorded.logs}\n`);
    });

    it("keystores unlock with their passwords", async () => {
      expect(client.address, "the requester has connected with its own").to.equal(facts.account);
      const keys = [
        ["worker", "wallet.json", facts.owner],
        ["worker", "keystores/operator.json", facts.operator],
      ] as const;
      for (const [home, file, address] of keys) {
        const config = join(recorded.folder, home, "config");
        const wallet = await unlockKeystore(join(config, file), [filePassword(join(config, "password"))]);
        expect(wallet.address).to.equal(address);
      }
    });

    it("the storage node has all its blocks, and its name", async () => {
      const { blocks, peerId } = (await (await fetch(`${facts.storage}/v0/status`)).json()) as {
        blocks: number;
        peerId: string;
      };
      const files = readdirSync(join(recorded.folder, "storage", "data", "storage", "blocks"), { recursive: true });
      expect(blocks).to.equal(files.filter((name) => String(name).endsWith(".data")).length);
      const { hint } = await getJobSpec(client, { jobId: jobs.finished as JobId });
      expect(hint).to.include(peerId);
      const content = await fetch(`${facts.storage}/ipfs/${hint.split(" ")[0]}`);
      expect(await content.json()).to.include({ kind: "conun/job", name: "finished" });
    });

    it("the worker defends, computes and reveals what it owes", async () => {
      const worker = recorded.start("conun-worker", ["start"], "worker");
      await worker.line();
      await seen(jobs.committed, "ResultRevealed");
      await seen(jobs.claimed, "ResultRevealed");
      const files = readdirSync(join(recorded.folder, "worker", "data", "worker"));
      const begunAnew = files.filter((name) => /\.[0-9a-f]{8}\.backup$/.test(name));
      expect(begunAnew, "the journal is gone on with").to.be.empty;
      expect(worker.log.includes("the worker takes no new work")).to.equal(OUTDATED.includes(fixture.commit));
    });

    it("who challenged what is right goes on with the game, and loses it", async () => {
      const place = ["--batch", "0", "--position", "0", "--force", "--yes"];
      const game = recorded.start("conun", ["dispute", "open", jobs.challenged, ...place], "requester");
      await until("the challenger sees that it is wrong", () => game.log.includes(noMoveMessage()), {
        context: () => game.log,
      });
      await chain.request("evm_increaseTime", DISPUTE_SECONDS);
      expect(await game.ended, game.log).to.equal(6);
      expect(game.log).to.match(/CHALLENGE_LOST/);
    });

    it("the requester finds its jobs, comes back to one by its key, and keeps the files that it has", async () => {
      const { said } = await recorded.run("conun", ["job", "list"], "requester");
      const listed = (said.jobs as { jobId: string }[]).map(({ jobId }) => jobId);
      expect(new Set(listed)).to.deep.equal(new Set(Object.values(jobs)));
      const map = ["job", "map", "primes.wasm", "--lines", "committed.txt", "--key", "committed", "--out", "committed"];
      const again = await recorded.run("conun", [...map, "--budget", "100", "--yes"], "requester");
      expect(again.said.jobId, again.log).to.equal(jobs.committed);
      const kept = await recorded.run("conun", ["job", "get", jobs.finished, "--out", "finished"], "requester");
      expect(kept.code, kept.log).to.equal(0);
      for (const job of ["committed", "finished"] as const) {
        const folder = join(recorded.folder, "requester", job);
        const counts = PRIMES[job].map((_, i) => Number(readFileSync(join(folder, `${i}.out`), "utf8")));
        expect(counts, job).to.deep.equal(PRIMES[job]);
      }
    });

    it("results of all jobs are there, and their worker is paid and keeps its stake", async () => {
      for (const name of Object.keys(jobs) as (keyof Facts["jobs"])[]) {
        const job = await conun.attach(jobs[name]);
        const results = await job.gather({ timeouts: { total: 300 } });
        expect(results.map((result) => Number(result.text()))).to.deep.equal(PRIMES[name]);
        const { receipt } = await job.settle();
        expect(receipt.spent + receipt.refunded).to.equal(receipt.funded);
        expectNoLoss(await stateOf(name));
      }
      expect((await getAccount(client, { owner: facts.owner })).stake).to.equal(STAKED);
    });

    if (!OUTDATED.includes(fixture.commit)) return;

    it("refuses a new job before anything is uploaded or paid, and names the upgrade", async () => {
      const blocks = async (): Promise<number> => (await (await fetch(`${facts.storage}/v0/status`)).json()).blocks;
      const before = [await blocks(), await conun.balance()];
      const map = ["job", "map", "primes.wasm", "--lines", "committed.txt", "--out", "new", "--budget", "100", "--yes"];
      const { code, log } = await recorded.run("conun", map, "requester");
      expect(code, log).to.equal(2);
      expect(log).to.include("MARKET_OUTDATED").and.include("conun network upgrade");
      expect([await blocks(), await conun.balance()]).to.deep.equal(before);
    });
  });
}
