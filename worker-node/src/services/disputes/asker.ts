import { describeError, getWindowEnd, type Hex, type JobSpec, refundDataRequests, searchWithheld } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { WorkerError } from "../../errors.ts";
import { type Look, refOf } from "../../store/verdicts.ts";
import { optionalStepMs } from "../../strategy/challenge-time.ts";
import { suspectsOf } from "../../strategy/watch.ts";
import type { Shared } from "../service.ts";
import type { Inspector } from "../watch/inspector.ts";
import type { Recomputer } from "../watch/recomputer.ts";
import type { Takeovers } from "../watch/takeovers.ts";

const PAUSE_MS = 2_000;

/**
 * Has withheld results show where they are wrong, and challenges that. It keeps nothing but what cannot change any more:
 * all that it has to know stands on the chain, but for the true leaves.
 */
export class Asker extends Component<
  Pick<Shared, "account" | "client" | "clock" | "follower" | "log" | "market" | "signal" | "verdicts" | "wake"> & {
    readonly inspector: Pick<Inspector, "truthOf">;
    readonly recomputer: Recomputer;
    readonly contradicting: Takeovers["contradicting"];
  }
> {
  readonly #working = new Set<Hex>();
  readonly #notBefore = new Map<Hex, number>();
  /** Results that wait for an answer: nothing changes before a block is read, or the time is over. */
  readonly #waiting = new Map<Hex, { readonly block: number; readonly until: number }>();
  /** Results that do not stand any more, and of which nothing is left in data requests. */
  readonly #over = new Set<Hex>();

  /** Goes on with all withheld results that stand. */
  round(): void {
    const { account, clock, follower, log, market, signal, verdicts, wake } = this.parts;
    for (const look of verdicts.accusations()) {
      const { assignment } = look;
      if (look.verdict !== "withheld" || this.#working.has(assignment)) continue;
      if ((this.#notBefore.get(assignment) ?? 0) > steadyNow()) continue;
      const waits = this.#waiting.get(assignment);
      if (waits?.block === follower.state.block && clock.mined() <= waits.until) continue;
      const job = market.job(look.job);
      const batch = job?.batches.get(look.batch);
      const held = batch && lastAttempt(batch, look.slot);
      if (job === undefined || held === undefined || this.#over.has(assignment)) continue;
      const { spec } = job;
      const stands = held.status === "revealed" && held.turn === look.turn && !account.isDisabled(spec);
      this.#working.add(assignment);
      void (stands ? this.#step(look) : this.#takeBack(look, spec))
        .catch((error) => {
          // It is this machine that is wrong: nothing more is asked for, nothing is challenged.
          if (error instanceof WorkerError && error.code === "REPLAY_DIFFERS") {
            verdicts.put({ ...look, verdict: "skipped", coreMs: 0, detail: error.message });
            return;
          }
          const facts = { ...factsOf(look), error: describeError(error) };
          if (!signal.aborted) log.warn(facts, "a data request for a withheld result is delayed; trying again");
        })
        .finally(() => {
          this.#working.delete(assignment);
          this.#notBefore.set(assignment, steadyNow() + PAUSE_MS);
          wake();
        });
    }
  }

  /** What was paid for answers that never came: the result was refuted otherwise, or its judge is disabled. */
  async #takeBack(look: Look, spec: JobSpec): Promise<void> {
    const { account, client, log, signal } = this.parts;
    const options = { isVoid: account.isDisabled(spec), fromBlock: this.#postedIn(look), signal };
    const demands = await refundDataRequests(client, { ...refOf(look), spec }, options);
    if (demands > 0) log.info({ ...factsOf(look), demands }, "reclaimed the payment for unanswered data requests");
    this.#over.add(look.assignment);
  }

  async #step(look: Look): Promise<void> {
    const { client, clock, follower, inspector, log, market, recomputer, signal, contradicting, verdicts } = this.parts;
    const { block } = follower.state;
    const job = market.job(look.job);
    const batch = job?.batches.get(look.batch);
    if (job === undefined || batch === undefined) return;
    const { spec } = job;
    const policy = { requesters: [], resolvers: [spec.resolver.toLowerCase()] };
    const suspect = suspectsOf(job, batch, policy, undefined).find(({ results }) =>
      results.some(({ slot, turn }) => slot === look.slot && turn === look.turn),
    );
    const [result] = suspect?.results ?? [];
    if (suspect === undefined || result?.resultRoot === undefined) return;
    const ownLeaves = contradicting(job.id, look.batch);
    const truth = async () => (await inspector.truthOf(ownLeaves ? { ...suspect, ownLeaves } : suspect, signal)).leaves;
    const confirm = async (position: bigint, until?: number): Promise<void> => {
      const leaf = (await truth()).get(Number(position));
      const end = until ?? (await getWindowEnd(client, { spec, batch: look.batch, signal }));
      const withinMs = optionalStepMs({ end, seconds: spec.challengeWindow }, clock.now());
      await recomputer.confirm(suspect, leaf, withinMs, signal);
    };
    const withheld = { ...refOf(look), spec, root: result.resultRoot, totalSteps: result.totalSteps ?? 0n };
    const step = await searchWithheld(client, withheld, {
      truth,
      confirm,
      fromBlock: this.#postedIn(look),
      signal,
    });
    if (step.kind === "waiting") this.#waiting.set(look.assignment, { block, until: step.until });
    if (step.kind === "asked") log.info({ ...factsOf(look), position: `${step.position}` }, "requested withheld data");
    if (step.kind === "refuted")
      log.info(factsOf(look), "a result was overturned: its worker did not reveal the requested data");
    if (step.kind !== "wrong") return;
    const detail = "found by what it had to show";
    verdicts.put({ ...look, verdict: "wrong", wrong: [step.position], coreMs: 0, detail });
  }

  #postedIn({ job }: Look): number | undefined {
    return this.parts.market.job(job)?.postedBlock;
  }
}

const factsOf = ({ job, batch, slot }: Look) => ({ job, batch: `${batch}`, slot });
