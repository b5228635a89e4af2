import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { con, type Hex } from "@conun/sdk";
import { expect } from "chai";
import { startForgers } from "../../cli/src/local/forgers.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { isOnGeth } from "./chosen-node.ts";
import { type Entry, failuresIn, gasOf, Ledger } from "./ledger.ts";
import { Market } from "./market.ts";
import { type Ended, Person } from "./person.ts";
import type { WorkerProcess } from "./worker.ts";

export const PRIMES = at("examples", "primes", "primes.wasm");
/** How many primes there are up to. */
const COUNTS: readonly (readonly [string, string])[] = [
  ["1000", "168\n"],
  ["1000000", "78498\n"],
  ["10000000", "664579\n"],
];
export const INPUTS = COUNTS.map(([limit]) => `${limit}\n`).join("");
export const OUTPUTS = COUNTS.map(([, count]) => count);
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

interface Requester {
  conun(args: readonly string[], input?: string): Promise<string>;
  outputs(folder: string, count: number): string[];
  write(name: string, text: string): void;
}

/** Jobs on a market with four workers and default options. A dispute follows them, and a check of all logs and transactions. */
export function describeDefaultMarket(title: string, jobs: (requester: Requester) => void): void {
  describe(title, function () {
    this.timeout(300_000);
    this.slow(60_000);
    let market: Market;
    let workers: WorkerProcess[];
    let ledger: Ledger;
    let person: Person;
    const startFolder = process.cwd();
    /** What people's commands said, by what they asked for. */
    const said = new Map<string, Ended>();

    /** Runs a command and expects it to go well. @returns what it printed. */
    async function conun(args: readonly string[], input?: string): Promise<string> {
      const ended = await person.conun([...args, "--yes"], input);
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
      // A simulated command opens relative paths from the working folder of this process.
      if (!isOnGeth) process.chdir(person.folder);
    });

    after(async () => {
      process.chdir(startFolder);
      await market?.stop();
      market?.remove();
    });

    afterEach(function () {
      if (this.currentTest?.state === "failed") process.stderr.write(`${market.logs}\n`);
    });

    jobs({ conun, outputs, write: (name, text) => writeFileSync(join(person.folder, name), text) });

    it("a liar is challenged, plays to the end, and is refuted by a step", async () => {
      for (const worker of workers) worker.signal("SIGSTOP"); // the liar is to have all of it
      const { signal } = new AbortController();
      const errors: unknown[] = [];
      const owner = await market.account();
      const liar = await startForgers(market.workplace, [owner], { signal, onError: (error) => errors.push(error) });
      try {
        const options = ["--window", "600", "--no-wait", "--output", "json"];
        const posted = await conun(["job", "map", PRIMES, "--lines", "-", ...options], "1000\n1001\n");
        const { jobId } = JSON.parse(posted) as { jobId: Hex };
        await conun(["job", "get", jobId, "--revealed", "--out", "forged"]);
        expect(outputs("forged", 1), "the primes up to 10").to.deep.equal(["4\n"]);
        for (const worker of workers) worker.signal("SIGCONT");
        const audit = await conun(["audit-job", jobId, "--challenge", "--output", "json"]);
        const { results } = JSON.parse(audit) as { results: { verdict: string; refuted: boolean }[] };
        expect(results).to.have.length(2);
        for (const result of results) expect(result).to.include({ verdict: "wrong", refuted: true });
        const listed = await conun(["dispute", "list", "--output", "json"]);
        const [game] = (JSON.parse(listed) as { games: { gameId: string }[] }).games;
        expect(await conun(["dispute", "explain", game?.gameId ?? ""])).to.match(/decided at +step \d+/);
        expect(errors, "moves of the liar that failed").to.deep.equal([]);
      } finally {
        for (const worker of workers) worker.signal("SIGCONT");
        await liar.stop();
      }
    });

    it("nobody was told of an error, and next to no transaction failed, none but in a race", async () => {
      const told = [...said].flatMap(([command, { log }]) => errorsIn(log).map((line) => `conun ${command}: ${line}`));
      // This chain names no price of its coin, and workers rightly warn of that at their start.
      // The machine that runs this test may also refuse them its sleep locks.
      const expected = /cannot (detect a loss|keep this machine awake|delay a suspend)/;
      const wrongIn = (log: string) => errorsIn(log).filter((line) => !expected.test(line));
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
}

/** Lines of a log that speak of an error, or warn. */
const errorsIn = (log: string): string[] =>
  log.split("\n").filter((line) => /"level":[4-6]0|\b[A-Z]+_[A-Z_]+: /.test(line));
