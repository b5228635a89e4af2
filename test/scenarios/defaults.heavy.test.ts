import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { con, type Hex } from "@conun/sdk";
import { expect } from "chai";
import { startForgers } from "../../cli/src/local/forgers.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { type Entry, failuresIn, gasOf, Ledger } from "../lib/ledger.ts";
import { Market } from "../lib/market.ts";
import { type Ended, Person } from "../lib/person.ts";
import type { WorkerProcess } from "../lib/worker.ts";

const PRIMES = at("examples", "primes", "primes.wasm");
/** How many primes there are up to. */
const COUNTS: readonly (readonly [string, string])[] = [
  ["1000", "168\n"],
  ["1000000", "78498\n"],
  ["10000000", "664579\n"],
];
const INPUTS = COUNTS.map(([limit]) => `${limit}\n`).join("");
const OUTPUTS = COUNTS.map(([, count]) => count);
const SHORT_TASKS = 200;
const TAKEN = ["SlotTaken", "NothingFree"];
/**
 * What a call fails with when another party was faster. They take turns to avoid that, but a process that stalls for some
 * blocks, as on a busy machine, sends its call in the turn of the next.
 */
const RACES: Readonly<Record<string, readonly string[]>> = {
  claimFree: TAKEN,
  claimFreeAndCommit: TAKEN,
  commit: ["AssignmentNotClaimed"],
  deliver: ["NothingToDeliver"],
  settle: ["BatchEnded"],
  refund: ["NothingToRefund"],
};
/** Share of all gas that may be lost so: the further slots of a batch by votes are open to all at once. */
const LOST_GAS = 0.02;
/** A chain with a lottery, as real ones have; who is silent in a game loses it within two minutes. */
const CHAIN = { lotteryBlocks: 4 };
const GAMES = { answerFloor: 60, gameFloor: 120 };

describe("the market at a block a second, with the defaults that everybody has", function () {
  this.timeout(300_000);
  this.slow(60_000);
  let market: Market;
  let workers: WorkerProcess[];
  let ledger: Ledger;
  let person: Person;
  /** What people's commands said, by what they asked for. */
  const said = new Map<string, Ended>();

  /** Runs a command and expects it to go well. @returns what it printed. */
  async function conun(who: Person, args: readonly string[], input?: string): Promise<string> {
    const ended = await who.conun([...args, "--yes"], input);
    said.set(args.join(" "), ended);
    expect(ended.code, `conun ${args.join(" ")}\n${ended.out}\n${ended.log}`).to.equal(0);
    return ended.out;
  }

  /** What tasks wrote: files are called by their numbers, of as many digits as the last one has. */
  function outputs(folder: string, count: number): string[] {
    const digits = String(count - 1).length;
    const files = Array.from({ length: count }, (_, task) => `${String(task).padStart(digits, "0")}.out`);
    return files.map((file) => readFileSync(join(person.folder, folder, file), "utf8"));
  }

  before(async () => {
    market = await Market.open(CHAIN, GAMES, { blockSeconds: 1 });
    ledger = await Ledger.open(market.node);
    const names = ["ada", "grace", "emmy", "joan"];
    const hired = market.staff(...names.map((name) => ({ name, proofs: con("1000") })));
    [workers, person] = await Promise.all([hired, Person.create(market, "requester", con("1000"))]);
  });

  after(async () => {
    await market?.stop();
    market?.remove();
  });

  afterEach(function () {
    if (this.currentTest?.state === "failed") process.stderr.write(`${market.logs}\n`);
  });

  it("the quick start's job", async () => {
    const map = ["job", "map", PRIMES, "--lines", "-", "--name", "Primes", "--out", "results", "--output", "json"];
    const { jobId } = JSON.parse(await conun(person, map, INPUTS)) as { jobId: Hex };
    expect(outputs("results", OUTPUTS.length)).to.deep.equal(OUTPUTS);
    expect(await conun(person, ["job", "list"])).to.include(jobId.slice(0, 10));
  });

  it("a job of many short tasks", async () => {
    const lines = Array.from({ length: SHORT_TASKS }, (_, task) => `${task}\n`).join("");
    await conun(person, ["job", "map", PRIMES, "--lines", "-", "--out", "many"], lines);
    const found = outputs("many", SHORT_TASKS);
    expect([found[10], found[100], found[199]]).to.deep.equal(["4\n", "25\n", "46\n"]);
  });

  it("a job by votes", async () => {
    const votes = ["--votes", "--replicas", "2"];
    await conun(person, ["job", "map", PRIMES, "--lines", "-", ...votes, "--out", "voted"], INPUTS);
    expect(outputs("voted", OUTPUTS.length)).to.deep.equal(OUTPUTS);
  });

  it("a pipeline", async () => {
    const step = `[[step]]\nprogram = ${JSON.stringify(PRIMES)}\n`;
    writeFileSync(join(person.folder, "pipeline.toml"), `lines = "limits.txt"\nbudget = 5\n${step}${step}`);
    writeFileSync(join(person.folder, "limits.txt"), INPUTS);
    await conun(person, ["pipeline", "run", "pipeline.toml", "--out", "piped"]);
    expect(outputs("piped", OUTPUTS.length)).to.deep.equal(["39\n", "7702\n", "53911\n"]);
  });

  it("two commands with one key at the same time", async () => {
    const map = (out: string) => conun(person, ["job", "map", PRIMES, "--lines", "-", "--out", out], INPUTS);
    await Promise.all([map("one"), map("other")]);
    for (const folder of ["one", "other"]) expect(outputs(folder, OUTPUTS.length)).to.deep.equal(OUTPUTS);
  });

  it("a liar is challenged, plays to the end, and is refuted by a step", async () => {
    for (const worker of workers) worker.signal("SIGSTOP"); // the liar is to have all of it
    const { signal } = new AbortController();
    const errors: unknown[] = [];
    const owner = await market.account();
    const liar = await startForgers(market.workplace, [owner], { signal, onError: (error) => errors.push(error) });
    try {
      const options = ["--window", "600", "--no-wait", "--output", "json"];
      const posted = await conun(person, ["job", "map", PRIMES, "--lines", "-", ...options], "1000\n1001\n");
      const { jobId } = JSON.parse(posted) as { jobId: Hex };
      await conun(person, ["job", "get", jobId, "--revealed", "--out", "forged"]);
      expect(outputs("forged", 1), "the primes up to 10").to.deep.equal(["4\n"]);
      for (const worker of workers) worker.signal("SIGCONT");
      const audit = await conun(person, ["audit-job", jobId, "--challenge", "--output", "json"]);
      const { results } = JSON.parse(audit) as { results: { verdict: string; refuted: boolean }[] };
      expect(results).to.have.length(2);
      for (const result of results) expect(result).to.include({ verdict: "wrong", refuted: true });
      const listed = await conun(person, ["dispute", "list", "--output", "json"]);
      const [game] = (JSON.parse(listed) as { games: { gameId: string }[] }).games;
      expect(await conun(person, ["dispute", "explain", game?.gameId ?? ""])).to.match(/decided at +step \d+/);
      expect(errors, "moves of the liar that failed").to.deep.equal([]);
    } finally {
      for (const worker of workers) worker.signal("SIGCONT");
      await liar.stop();
    }
  });

  it("nobody was told of an error, and next to no transaction failed, none but in a race", async () => {
    const told = [...said].flatMap(([command, { log }]) => errorsIn(log).map((line) => `conun ${command}: ${line}`));
    // This chain names no price of its coin, and workers rightly warn of that at their start.
    const wrongIn = (log: string) => errorsIn(log).filter((line) => !line.includes("cannot detect a loss"));
    const logged = workers.flatMap(({ name, log }) => wrongIn(log).map((line) => `${name}: ${line}`));
    const entries = await ledger.close();
    const isRace = ({ call, failure = "" }: Entry) => RACES[call]?.includes(failure) === true;
    const failed = failuresIn(entries.filter((entry) => !isRace(entry)));
    expect({ errors: [...told, ...logged], failed }).to.deep.equal({ errors: [], failed: [] });
    const lost = entries.filter(isRace);
    process.stdout.write(`      races lost: ${failuresIn(lost).join("; ") || "none"}, of ${gasOf(entries)} in all\n`);
    expect(gasOf(lost), `gas of ${failuresIn(lost).join("; ")}`).to.be.at.most(gasOf(entries) * LOST_GAS);
  });
});

/** Lines of a log that speak of an error, or warn. */
const errorsIn = (log: string): string[] =>
  log.split("\n").filter((line) => /"level":[4-6]0|\b[A-Z]+_[A-Z_]+: /.test(line));
