// A user who runs one job to its end, and does what the manual says after an interruption: repeats the same command.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Books } from "../guarantees/lib/books.ts";
import type { User } from "../guarantees/lib/user.ts";
import type { Program } from "../lib/process.ts";
import { commandOf, type JobCommand } from "./jobs.ts";
import type { Outages } from "./outages.ts";
import type { JobPlan } from "./plan.ts";
import type { World } from "./world.ts";

/** A command waits for two minutes of outage. The rest is left for the coarse clock. */
const BEARABLE_SECONDS = 110;

export class Requester {
  readonly plan: JobPlan;
  readonly user: User;
  readonly books: Books;
  readonly command: JobCommand;
  /** The JSON output of the command that has succeeded. */
  summary: Record<string, unknown> | undefined;
  isStopped = false;
  /** Whether its job has ended without a quorum for some tasks, and the command has said so. */
  isUnsolved = false;
  hasEnded = false;
  readonly #world: World;
  readonly #outages: Outages;
  #program: Program | undefined;
  #absences = 0;
  #isAway = false;

  constructor(plan: JobPlan, world: World, outages: Outages) {
    this.plan = plan;
    this.user = world.users.get(plan.user);
    this.books = new Books(this.user);
    this.command = commandOf(plan, this.user, plan.user);
    this.#world = world;
    this.#outages = outages;
  }

  /** The files in its results folder, by task. */
  get outputs(): Map<number, string> {
    const folder = this.user.path("out");
    const files = existsSync(folder) ? readdirSync(folder).filter((name) => /^\d/.test(name)) : [];
    return new Map(
      files.map((name) => [Number.parseInt(name, 10), this.command.read(readFileSync(`${folder}/${name}`))]),
    );
  }

  /** Wei that are in its wallet or were paid by its jobs, without its rewards for refuted results. */
  async accountedFor(): Promise<bigint> {
    const { wallet, spent } = await this.books.money();
    return wallet + spent - (await this.books.rewards());
  }

  async run(): Promise<void> {
    await sleep(this.plan.startsAfterMs);
    const args = [...this.command.args, ...this.plan.flags, "--out", this.user.path("out")];
    while (!this.isStopped && !this.isUnsolved && this.summary === undefined) {
      const absences = this.#absences;
      if (this.#isAway) await this.#pause();
      else this.summary = await this.#attempt(args, () => this.isStopped || this.#absences > absences);
    }
    this.hasEnded = true;
  }

  /** Ends its command, and starts none for some seconds. */
  async leave(signal: NodeJS.Signals, seconds: number): Promise<void> {
    this.#absences++;
    this.#isAway = true;
    await this.#program?.end(signal);
    await sleep(1000 * seconds);
    this.#isAway = false;
  }

  /** Cancels its first job from a second terminal. */
  async stop(flags: readonly string[]): Promise<void> {
    const posted = () =>
      this.#world.log.named("JobPosted").find(({ requester }) => requester === this.user.key.address);
    while (posted() === undefined && !this.hasEnded) await this.#pause();
    if (this.hasEnded) return;
    this.isStopped = true;
    let result: unknown;
    while (result === undefined) result = await this.#attempt(["job", "cancel", posted().jobId, ...flags]);
  }

  /**
   * Runs a command, which must succeed unless it has an excuse. After an outage, that is over before this returns.
   *
   * @returns Its JSON output; undefined if it has failed.
   */
  async #attempt(args: readonly string[], isExcused = () => false): Promise<Record<string, unknown> | undefined> {
    const { user } = this.plan;
    const [began, name] = [Date.now(), `${user}: conun ${args.slice(0, 2).join(" ")}`];
    this.#world.signal.throwIfAborted();
    this.#world.note(`${name} starts`);
    const program = this.user.conun(...args, "--yes", "--output", "json");
    if (args[1] !== "cancel") this.#program = program;
    const code = await program.ended;
    this.#world.note(`${name} ends with ${code}`);
    if (code === 0) return JSON.parse(program.out);
    this.isUnsolved ||= this.#mayLackQuorum && program.log.includes('"code":"TASKS_UNSOLVED"');
    if (isExcused() || this.isUnsolved) return undefined;
    const needs = ["storage", `rpc of ${user}`];
    const seconds = this.#outages.secondsSince(needs, began);
    // A service that has never answered may have a mistyped address, and a cancellation reports an outage at once.
    const mayFailAtOnce = needs.some(
      (part) =>
        this.#outages.hasAnySince([part], began) &&
        (args[1] === "cancel" || !this.#world.traffic.hasReached(program, part === "storage" ? part : "chain")),
    );
    const text = `every job ends: ${name} has failed after ${seconds} s of outages:\n${program.log.slice(-1_000)}`;
    if (!mayFailAtOnce && seconds < BEARABLE_SECONDS) throw new Error(text);
    while (this.#outages.hasAnySince(needs, Date.now())) await this.#pause();
    return undefined;
  }

  get #mayLackQuorum(): boolean {
    const isUnreliable = ({ name, misbehaviour }) =>
      misbehaviour !== undefined || this.#outages.hasAnySince([name, `rpc of ${name}`]);
    return this.plan.kind === "quorum" && this.#world.plan.workers.some(isUnreliable);
  }

  #pause(): Promise<void> {
    return sleep(250, undefined, { signal: this.#world.signal });
  }
}
