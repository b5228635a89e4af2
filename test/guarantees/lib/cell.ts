import { setTimeout as sleep } from "node:timers/promises";
import type { AssignmentState } from "@conun/sdk/internal";
import { expect } from "chai";
import { until } from "../../lib/until.ts";
import type { WorkerProcess } from "../../lib/worker.ts";
import { Books } from "./books.ts";
import { DEADLINE_SECONDS, type Network } from "./network.ts";
import type { Options, Outcome, Subject } from "./subject.ts";
import { FUNDS, type User } from "./user.ts";

/** The longest wait for any one step: enough for a busy machine, and far below the workers' deadlines. */
export const PATIENCE_SECONDS = Number(process.env.CONUN_TEST_PATIENCE ?? 480);
/** A look at the chain takes several requests. */
const POLL_MS = 1000;

/** Waits until all cells of the network have come here, and then for the event, which happens once. */
type Together = (name: string, event: () => unknown) => Promise<void>;

/** One scenario for one subject: the steps that scenarios are written in. */
export class Cell<S extends Subject = Subject> {
  readonly subject: S;
  readonly user: User;
  readonly network: Network;
  readonly books: Books;
  readonly together: Together;
  /** Measured times, for the report. Nothing asserts them. */
  readonly times: string[] = [];
  #run: { outcome?: Outcome } = {};
  #options: Options = {};

  constructor(subject: S, user: User, together: Together) {
    this.subject = subject;
    this.user = user;
    this.network = user.network;
    this.books = new Books(user);
    this.together = together;
  }

  until<T>(what: string, ask: () => Promise<T | undefined | false> | T | undefined | false): Promise<T> {
    return until(what, async () => (await ask()) || sleep(POLL_MS, false), { seconds: PATIENCE_SECONDS });
  }

  async timed<T>(what: string, work: Promise<T>): Promise<T> {
    const began = performance.now();
    const value = await work;
    this.times.push(`${what}: ${Math.round((performance.now() - began) / 1000)} s`);
    return value;
  }

  start(options: Options = {}): void {
    const run: { outcome?: Outcome } = {};
    this.#run = run;
    this.#options = options;
    void this.subject
      .run(this.user, options)
      .catch((error: Error) => ({ error: `the test could not run it: ${error.stack}`, isBroken: true }))
      .then((outcome) => Object.assign(run, { outcome }));
  }

  /** Starts the job while all workers are suspended, and waits until it is on chain. */
  async post(options: Options = {}): Promise<void> {
    await this.together("suspend", () => signal(this.network.workers, "SIGSTOP"));
    this.start(options);
    await this.#whileRunning("the job is posted", async () => (await this.books.jobs()).length > 0);
  }

  /** Lets only the faulty worker work, until it has an attempt that satisfies the condition. */
  async giveToFaulty(holds: (attempt: AssignmentState) => boolean): Promise<void> {
    const { faulty } = this.network;
    await this.together("resume the faulty worker", () => faulty.signal("SIGCONT"));
    await this.#whileRunning("the faulty worker has a batch", async () =>
      (await this.books.attempts(faulty)).some(holds),
    );
  }

  /** The same until it has a claim. */
  startOnFaulty(): Promise<void> {
    return this.giveToFaulty(({ status }) => status === "claimed");
  }

  resumeHonest(): Promise<void> {
    return this.together("resume the honest workers", () => signal(this.network.honest, "SIGCONT"));
  }

  async outcome(): Promise<Outcome> {
    const outcome = await this.until("the requester's program ends", () => this.#run.outcome);
    expect(outcome, outcome.error).not.to.have.property("isBroken");
    return outcome;
  }

  async expectRightResults(): Promise<Outcome> {
    const outcome = await this.outcome();
    if (outcome.error !== undefined) expect.fail(`the job has failed: ${outcome.error}`);
    expect(outcome.outputs).to.deep.equal(this.subject.expected(this.user));
    if (this.network.trustedLab !== undefined) {
      const { isTrusted = false } = outcome.summary.verdicts[0];
      expect(isTrusted, "the rules of a trusted lab have applied").to.equal(this.#options.check === undefined);
    }
    return outcome;
  }

  /**
   * Lets all deadlines pass, and settles. The user must then have all the money that workers were not paid.
   *
   * @param blameless The workers that must lose no stake.
   */
  async expectSettled(blameless: readonly WorkerProcess[] = this.network.workers): Promise<void> {
    const { books, network } = this;
    const isOwed = ({ status }) => status === "claimed" || status === "committed";
    await this.together("all jobs are over", () => undefined);
    await this.until("the workers owe nothing", async () => !(await books.attempts(...blameless)).some(isOwed));
    await this.together("the deadlines pass", () => network.skipTime(12 * DEADLINE_SECONDS));
    await this.user.kill();
    await books.settle(AbortSignal.timeout(PATIENCE_SECONDS * 1000));
    await this.until("all that was not spent is back in the wallet", async () => {
      const { wallet, spent } = await books.money();
      return wallet + spent - (await books.rewards()) === FUNDS;
    });
    const fined = (await books.attempts(...blameless)).filter((one) => one.penaltyUnits || one.slashedUnits);
    expect(fined, "fines of blameless workers").to.deep.equal([]);
    for (const worker of blameless)
      expect(await network.stakeLost(worker), `stake lost by ${worker.name}`).to.equal(0n);
  }

  /** The state of its jobs and the output of its programs, to explain a failure. */
  async describe(): Promise<string> {
    const nameOf = (owner: string) => this.network.workers.find((worker) => worker.owner === owner)?.name;
    const jobs = (await this.books.jobs()).map(({ jobId, closed, spec, batches }) => {
      const attempts = [...batches.values()].flatMap(({ batch, assignments }) =>
        assignments.map(({ owner, status }) => `batch ${batch} ${status} (${nameOf(owner)})`),
      );
      return `job ${jobId.slice(0, 10)}, ${spec.taskCount} tasks, ${closed ? "closed" : "open"}: ${attempts.join(", ")}`;
    });
    return [...jobs, this.user.log.slice(-2000), `All logs are in ${this.network.market.folder}`].join("\n");
  }

  async #whileRunning(what: string, holds: () => Promise<boolean>): Promise<void> {
    await this.until(what, async () => {
      const { outcome } = this.#run;
      return (await holds()) || (outcome && expect.fail(`the program ended before ${what}: ${outcome.error}`));
    });
  }
}

function signal(workers: readonly WorkerProcess[], name: NodeJS.Signals): void {
  for (const worker of workers) worker.signal(name);
}
