import { coinName, confirm, hasTerminal, roughAmount } from "@conun/cli-kit";
import {
  type Address,
  CON,
  describeError,
  formatCon,
  type Job,
  LOCAL_CHAIN_ID,
  type WrongResult,
  workingCapital,
} from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { COMMAND } from "../../../name.ts";
import { count } from "../../../output/output.ts";
import { playGames, tellChallenge } from "../../dispute/challenge.ts";
import type { JobScreen } from "../track/follow.ts";

/** What a command may do about wrong results. */
export interface Permission {
  /** Whether it signs anything. */
  readonly signs: boolean;
  /** Wei of the chain's coin that bonds and gas of all its challenges may take; undefined if nobody has said. */
  readonly maxCoins: bigint | undefined;
}

/**
 * How many of so many challenges are begun without a question: what the limit holds; without one, all where coins are play
 * money, and none elsewhere.
 *
 * @param each Wei that one takes at most. @param left Wei of the limit.
 */
export function allowedChallenges(wanted: number, each: bigint, left: bigint | undefined, chainId: number): number {
  if (left === undefined) return chainId === LOCAL_CHAIN_ID ? wanted : 0;
  if (left <= 0n) return 0;
  return each * BigInt(wanted) <= left ? wanted : Number(left / each);
}

/** The limit where CON pays for gas and nobody names one: a challenge binds some thousandths of it, and gives them back. */
const UNASKED = CON;

/** Challenges the wrong results that a waiting command finds, all that it finds together, as far as it may. */
export class Objections {
  readonly #screen: JobScreen;
  readonly #conun: Conun;
  readonly #job: Job;
  readonly #signs: boolean;
  readonly #signal: AbortSignal;
  readonly #tooLate = new AbortController();
  readonly #running = new Set<Promise<void>>();
  #left: bigint | undefined;
  /** One question at a time; the answer holds for the job. */
  #answer: Promise<boolean> | undefined;

  constructor(screen: JobScreen, conun: Conun, job: Job, { signs, maxCoins }: Permission, signal: AbortSignal) {
    this.#screen = screen;
    this.#conun = conun;
    this.#job = job;
    this.#signs = signs;
    this.#left = maxCoins ?? (conun.client.deployment.exchange === undefined ? undefined : UNASKED);
    this.#signal = signal;
  }

  add(wrong: readonly WrongResult[]): void {
    const open = wrong.filter(({ isContestable }) => isContestable);
    if (open.length === 0) return;
    const running = this.#object(open)
      .catch((error: unknown) => {
        // The results are right all the same.
        if (!this.#signal.aborted) this.#leave(open, describeError(error).message);
      })
      .finally(() => this.#running.delete(running));
    this.#running.add(running);
  }

  /** Resolves when no game runs and no question is open. */
  async idle(): Promise<void> {
    while (this.#running.size > 0) await Promise.all(this.#running);
  }

  /** Takes back a question that nobody has answered, and waits for the rest. */
  end(): Promise<void> {
    this.#tooLate.abort();
    return this.idle();
  }

  async #object(open: readonly WrongResult[]): Promise<void> {
    if (!this.#signs) return this.#leave(open, "This command signs nothing.");
    const { client } = this.#conun;
    const { bonds, gas, total } = await workingCapital(client, { resolver: this.#job.spec.resolver });
    const each = `each challenge needs a refundable bond of ${formatCon(bonds)} ${coinName(client.deployment)} and at most ${roughAmount(gas, "up")} for gas`;
    let allowed = allowedChallenges(open.length, total, this.#left, client.chainId);
    if (allowed === 0 && this.#left === undefined && (await this.#ask(each))) allowed = open.length;
    if (this.#left !== undefined) this.#left -= BigInt(allowed) * total;
    if (allowed < open.length) this.#leave(open.slice(allowed), `--max-coins does not allow it: ${each}.`);
    if (allowed === 0) return;
    const { context } = this.#screen;
    context.out.note(
      `Challenging ${count(allowed, "batch", "batches")}; ${each}. Keep this command running until the disputes end.`,
    );
    const chosen = open.slice(0, allowed);
    const signal = this.#signal;
    await playGames({ ...context, signal }, this.#job, chosen, { atOnce: true }, (told, progress) => {
      const isMove = progress.stage === "playing" && ["game", "over"].includes(progress.event.type);
      if (!isMove) tellChallenge(told, progress);
    });
    const { batches } = await this.#job.state({ signal });
    const refuted = chosen.filter(({ batch, slot, turn }) =>
      batches.get(batch)?.assignments.some((one) => one.slot === slot && one.turn === turn && one.status === "refuted"),
    );
    const late =
      refuted.length === allowed ? "" : `; ${allowed - refuted.length} could not be refuted and will be paid`;
    const reward = refuted.length === 0 ? "" : ` Claim your reward with: ${COMMAND} dispute reward ${this.#job.id}`;
    context.out.note(`Refuted ${count(refuted.length, "batch", "batches")}${late}.${reward}`);
  }

  #ask(each: string): Promise<boolean> {
    if (this.#screen.context.yes || !hasTerminal()) return Promise.resolve(false);
    const question = `Challenge this job's wrong results so that they are not paid? There is one challenge per batch, and ${each}.`;
    const signal = AbortSignal.any([this.#signal, this.#tooLate.signal]);
    this.#answer ??= this.#screen.alone(() => confirm(question, true, { signal })).catch(() => false);
    return this.#answer;
  }

  #leave(open: readonly WrongResult[], why: string): void {
    const owners = new Set<Address>(open.map(({ owner }) => owner));
    const command = `${COMMAND} audit-job ${this.#job.id} ${[...owners].map((one) => `--worker ${one}`).join(" ")}`;
    const left = `${count(open.length, "wrong batch", "wrong batches")} will be paid unless challenged`;
    this.#screen.note(`${left}. ${why} To challenge before the challenge window ends: ${command} --challenge`);
  }
}
