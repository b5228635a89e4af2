// What must hold for every kind of job. No scenario knows which kind it plays with.
import { setTimeout as sleep } from "node:timers/promises";
import { con, isPrivate } from "@conun/sdk";
import { decodeExtension } from "@conun/sdk/protocol";
import { expect } from "chai";
import { batchCount } from "../../sdk/src/protocol/spec.ts";
import type { Cell } from "./lib/cell.ts";
import { type Network, POOL, type Setting } from "./lib/network.ts";
import type { Kind, Options } from "./lib/subject.ts";
import type { Scenario } from "./lib/suite.ts";
import { FUNDS } from "./lib/user.ts";

const OUTAGE_MS = 60_000;

const isClaimed = ({ status }) => status === "claimed";
const isCommitted = ({ status }) => status === "committed";

const forgery = (title: string, options: Options = {}): Scenario => ({
  title,
  // The window leaves time to challenge on a busy machine.
  setting: { fault: "forges", honestWorkers: 2, minWindow: 30 },
  async play(cell) {
    const { faulty, honest } = cell.network;
    await cell.post(options);
    await cell.giveToFaulty(({ commitment }) => commitment !== undefined);
    await cell.resumeHonest();
    await cell.timed("until the results", cell.expectRightResults());
    await cell.expectSettled(honest);
    const forged = (await cell.books.attempts(faulty)).filter(({ resultRoot }) => resultRoot !== undefined);
    expect(forged, "wrong results").not.to.be.empty;
    if (!cell.subject.hasProofs) return void expect(cell.user.log, "the forger is named").to.include(faulty.owner);
    expect(forged.filter(({ earned }) => earned).length, `paid, of ${forged.length} wrong results`).to.equal(0);
    expect(
      forged.some(({ slashedUnits }) => slashedUnits),
      "the forger loses stake",
    ).to.equal(true);
  },
});

export const wrongResults = forgery("a worker returns wrong results");
export const checkedOnRequest = forgery("a worker returns wrong results, and a check is requested", { check: 0.02 });

/** A trusted lab does not check a small job, so a wrong result must at least not pass as checked. */
export const uncheckedByDefault: Scenario = {
  title: "a worker returns wrong results, and the summary says that none was checked",
  setting: { fault: "forges", honestWorkers: 0 },
  async play(cell) {
    cell.start();
    const { error, outputs, summary } = await cell.outcome();
    expect(error).to.equal(undefined);
    expect(outputs).not.to.deep.equal(cell.subject.expected(cell.user));
    expect(summary.verdicts[0]).to.include({ outcome: "unchecked", isTrusted: true });
    expect(summary.verdicts[0].message).to.include("no result was checked");
  },
};

function death(moment: string, fault: Setting["fault"], reach: (cell: Cell) => Promise<void>): Scenario {
  return {
    title: `a worker dies ${moment}`,
    setting: { fault, honestWorkers: 2 },
    async play(cell) {
      const { faulty, honest } = cell.network;
      await cell.post();
      await reach(cell);
      await cell.together("death", () => faulty.kill());
      await cell.resumeHonest();
      await cell.timed("from the death to the results", cell.expectRightResults());
      await cell.expectSettled(honest);
      const lost = (await cell.books.attempts(faulty)).filter(({ resultRoot }) => resultRoot === undefined);
      expect(lost, "the chain's unfinished batches").not.to.be.empty;
      expect(
        lost.filter(({ earned }) => earned),
        "paid although unfinished",
      ).to.be.empty;
    },
  };
}

export const deathBeforeCommit = death("before committing", "stalls", (cell) => cell.startOnFaulty());
export const deathAfterCommit = death("after committing", "never-reveals", (cell) => cell.giveToFaulty(isCommitted));

const WITHOUT_REQUESTER: Setting = { honestWorkers: 2 };

async function expectPaidOnce(cell: Cell<Kind>): Promise<void> {
  const { summary } = await cell.expectRightResults();
  await cell.expectSettled();
  expect(await cell.books.paidTasks(), "paid tasks").to.equal(cell.subject.paidTasks(summary));
}

export const requesterKilled: Scenario<Kind> = {
  title: "the requester is killed",
  setting: WITHOUT_REQUESTER,
  async play(cell) {
    await cell.post();
    await cell.user.kill();
    cell.start();
    await cell.resumeHonest();
    await expectPaidOnce(cell);
  },
};

export const requesterAway: Scenario<Kind> = {
  title: "the requester is away",
  setting: WITHOUT_REQUESTER,
  async play(cell) {
    const { books, user } = cell;
    const isPaid = ({ spec, batches }) => [...batches.values()].filter(({ paid }) => paid).length >= batchCount(spec);
    await cell.post();
    await cell.until("the command has reported its job", () => /^job 0x|^step 1/m.test(user.log));
    await user.kill();
    await cell.resumeHonest();
    await cell.until("the workers are paid for all that was posted", async () => (await books.jobs()).every(isPaid));
    cell.start();
    await expectPaidOnce(cell);
  },
};

export const stopped: Scenario = {
  title: "the user stops the job",
  setting: { fault: "stalls", honestWorkers: 0 },
  async play(cell) {
    const { books, user } = cell;
    const { faulty } = cell.network;
    await cell.post();
    await cell.startOnFaulty();
    await cell.together("stop", () => cell.until("the tasks run", () => faulty.busyThreads > 0));
    const [{ jobId }] = await books.jobs();
    const stopping = user.conun("job", "cancel", jobId, "--now", "--yes");
    await cell.until("the job is closed", async () => (await books.jobs())[0].closed);
    const handedBack = cell.until(
      "the claims are handed back",
      async () => !(await books.attempts(faulty)).some(isClaimed),
    );
    await cell.timed("from the closing to the hand-back", handedBack);
    await cell.timed(
      "from then until all threads are free",
      cell.until("free threads", () => faulty.busyThreads === 0),
    );
    expect(await stopping.ended, "the exit code of `job cancel`").to.equal(0);
    await cell.outcome();
    await cell.until("all but the price of finished tasks is refunded", async () => {
      const { wallet, spent, reserved } = await books.money();
      return wallet + spent + reserved === FUNDS;
    });
    await cell.expectSettled();
    expect((await books.attempts(faulty)).map(({ status }) => status)).to.include("released");
  },
};

interface Service {
  readonly name: string;
  readonly setting?: Partial<Setting>;
  stop(network: Network): unknown;
  start(network: Network): unknown;
}

/** The outage begins while tasks run, and they end during it. */
function outage({ name, setting, stop, start }: Service): Scenario {
  return {
    title: `${name} is down for a minute`,
    setting: { fault: "stalls", honestWorkers: 1, ...setting },
    async play(cell) {
      const { network } = cell;
      await cell.post();
      await cell.startOnFaulty();
      await cell.together("down", () => stop(network));
      await cell.resumeHonest();
      await cell.together("up", async () => {
        network.faulty.signal("SIGUSR2");
        await sleep(OUTAGE_MS);
        await start(network);
      });
      await cell.timed("from the end of the outage to the results", cell.expectRightResults());
      await cell.expectSettled();
    },
  };
}

export const storageOutage = outage({
  name: "storage",
  stop: ({ storage }) => storage.stop("SIGKILL"),
  start: ({ storage }) => storage.start(),
});

export const rpcOutage = outage({
  name: "RPC",
  setting: { hasRpcWire: true },
  stop: ({ rpcWire }) => rpcWire.cut(),
  start: ({ rpcWire }) => rpcWire.mend(),
});

/** What follows the first results needs the storage too: checks, later segments, the next step. */
export const lateStorageOutage: Scenario = {
  title: "storage is down for a minute after the first results",
  setting: { honestWorkers: 2 },
  async play(cell) {
    const { storage, honest } = cell.network;
    await cell.post();
    await cell.resumeHonest();
    const isRevealed = ({ resultRoot }) => resultRoot !== undefined;
    await cell.until("two results", async () => (await cell.books.attempts(...honest)).filter(isRevealed).length >= 2);
    await cell.together("outage", async () => {
      await storage.stop("SIGKILL");
      await sleep(OUTAGE_MS);
      await storage.start();
    });
    await cell.timed("from the end of the outage to the results", cell.expectRightResults());
    await cell.expectSettled();
  },
};

const WITH_OPTIONS: Setting = { honestWorkers: 1 };

async function expectRefused(cell: Cell, options: Options, reason: RegExp): Promise<void> {
  const { books, network, user } = cell;
  const uploads = await user.countUploads();
  cell.start(options);
  expect((await cell.outcome()).error ?? "it was not refused").to.match(reason);
  expect(uploads(), "uploads").to.equal(0);
  expect(await network.observer.client.provider.getTransactionCount(user.key.address), "transactions").to.equal(0);
  expect((await books.money()).wallet).to.equal(FUNDS);
}

async function expectApplied(cell: Cell, options: Options): Promise<void> {
  const uploads = await cell.user.countUploads();
  cell.start(options);
  await cell.expectRightResults();
  await cell.expectSettled();
  expect(uploads(), "uploads").to.be.above(0);
  const jobs = await cell.books.jobs();
  expect(jobs).not.to.be.empty;
  for (const { spec, funded } of jobs) {
    if (options.pool) expect(decodeExtension(spec).pool, "a job's pool").to.equal(options.pool);
    if (options.private) expect(isPrivate(spec), "a job is private").to.equal(true);
    expect(funded <= con(options.budget), `an escrow of ${funded} wei is within the budget`).to.equal(true);
  }
  const { spent } = await cell.books.money();
  expect(spent <= con(options.budget), `${spent} wei are within the budget`).to.equal(true);
}

const possible = (title: string, options: Options): Scenario => ({
  title,
  setting: WITH_OPTIONS,
  play(cell) {
    const refused = cell.subject.refuses?.filter((name) => name in options) ?? [];
    return refused.length === 0
      ? expectApplied(cell, options)
      : expectRefused(cell, options, new RegExp(refused.join("|"), "i"));
  },
});

const impossible = (title: string, options: Options, reason: RegExp): Scenario => ({
  title,
  setting: WITH_OPTIONS,
  play: (cell) => expectRefused(cell, options, reason),
});

export const inPool = possible("a pool and a budget are given", { pool: POOL, budget: "4" });
export const inPrivate = possible("privacy, a pool and a budget are given", { private: true, pool: POOL, budget: "4" });
export const noPool = impossible(
  "privacy is given without a pool",
  { private: true, pool: undefined },
  /pool|private/i,
);
export const unknownPool = impossible("an unknown pool is given", { pool: 99 }, /pool/i);
export const tinyBudget = impossible("too small a budget is given", { budget: "0.000000001" }, /budget/i);

/** For the jobs that rest on a pool. Trust changes nothing for those with fraud proofs. */
export const inTrustedLab = (scenarios: readonly Scenario[]): Scenario[] =>
  scenarios.map(({ title, setting, play }) => ({
    title: `in a trusted lab, ${title}`,
    setting: { ...setting, isTrusted: true },
    play,
  }));

/** The scenarios of each guarantee. */
export const GUARANTEES = {
  wrongResults: [wrongResults],
  deadWorker: [deathBeforeCommit, deathAfterCommit],
  absentRequester: [requesterKilled, requesterAway],
  stop: [stopped],
  outage: [storageOutage, lateStorageOutage, rpcOutage],
  options: [inPool, inPrivate, noPool, unknownPool, tinyBudget],
} as const;
