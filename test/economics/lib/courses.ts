import { type Tried, tryAll } from "./attempts/all.ts";
import { Reference } from "./batch.ts";
import type { Both } from "./challenges.ts";
import * as challenges from "./challenges.ts";
import { fullRecord, MILLION, rewardFor } from "./formulas.ts";
import { planJobs } from "./jobs.ts";
import * as runs from "./runs.ts";
import type { Stage } from "./stage.ts";
import type { Profit, Run } from "./wealth.ts";
import type { Result } from "./work.ts";

/** Pledges of a liar in the run that shows what each further one costs. */
export const MANY_NAMES = 4;

/** A lie: what it brings while nobody looks, and what happens when a watcher challenges it. */
export interface LieCourses {
  readonly stands: Profit;
  readonly ends: Readonly<Record<"silent" | "overtaken", Both>>;
}

/** Every course of events that strategies are made of, as it went on the contracts, for one batch each. */
export interface Courses {
  readonly stage: Stage;
  readonly job: Reference;
  readonly honest: Profit;
  readonly lazy: LieCourses & {
    readonly ends: Readonly<Record<"fought" | "opened" | "befriended" | "redone" | "unrewarding", Both>>;
    /** It pledges the truth too: once after the watcher; many times; once before it; that, and it fleeces the watcher. */
    readonly knowing: Readonly<Record<"after" | "crowded" | "first" | "fleeced", Both>>;
  };
  readonly greedy: LieCourses;
  readonly treeless: LieCourses;
  /** Both replicas of a batch, lying greedily. */
  readonly twins: { readonly stand: Profit; readonly found: Profit };
  /** One of two replicas, lying greedily, where nobody else comes. */
  readonly lonely: Profit;
  /** The same, and a friend has the audit. */
  readonly confirmed: Profit;
  /** A right result is refuted while its maker is away, and copied. */
  readonly silenced: Run<"worker" | "copier">;
  /** A greedy lie for a job of a friend, which a sponsor pays. */
  readonly sponsored: Profit;
  /** Of a batch that is claimed while the price is half of the highest: a greedy lie, how often it is audited, and an audit. */
  readonly early: {
    readonly stands: Profit;
    readonly rate: bigint;
    readonly audited: Run<"worker" | "auditor">;
  };
  /** Two workers out of three vote for a greedy lie. */
  readonly majority: Profit;
  readonly selfChallenged: Profit;
  readonly unrevealed: Profit;
  readonly idle: Profit;
  readonly released: Profit;
  readonly grieved: Readonly<Record<"fully" | "silently" | "beyond", Both>>;
  /** An output of a right result is demanded, and is shown or not. */
  readonly demanded: Readonly<Record<"answered" | "withheld", Both>>;
  /** A worker that requires pledges is away when it is asked for an output, or challenged. */
  readonly fished: Readonly<Record<"demand" | "challenge", Both>>;
  /**
   * Of a batch that is drawn for an audit: the worker is honest, or lies lazily; so it does while claims are stopped, and
   * where a friend let the seed of the draw go.
   */
  readonly audited: Readonly<Record<"honest" | "lazy" | "stopped" | "delayed", Run<"worker" | "auditor">>>;
  /** What a record costs that makes audits as rare as they get, less the rewards for it. */
  readonly farmed: Profit;
  /** Rates of audits in parts of a million. */
  readonly rates: AuditRates;
  /** Wei of coin that a challenger brings into a game. */
  readonly challengerBond: bigint;
  /** What requester, workers and sponsors tried together. */
  readonly tried: readonly Tried[];
}

/** Rates of audits in parts of a million: without a record, and with a full one; nobody asks for any. */
export type AuditRates = Readonly<Record<"fresh" | "recorded", bigint>>;

/** Buys a full record, and looks what audits are left. */
async function farm(job: Reference): Promise<{ farmed: Profit; rates: AuditRates }> {
  const { stage } = job;
  const { providerFee } = stage.parameters.terms;
  // A hundredth more than is needed: fees are rounded, and months pass.
  const fees = (fullRecord(job) * 101n) / 100n;
  const taskFee = (fees * MILLION) / BigInt(providerFee);
  const own = await Reference.prepare(stage, { tasks: 1, taskFee });
  const rates = { fresh: await job.auditRate("third", 0), recorded: 0n };
  const { worker } = await runs.farmed(own, async () => {
    rates.recorded = await job.auditRate("worker", 0);
  });
  return { farmed: { ...worker, con: worker.con + rewardFor(fees, job) }, rates };
}

/** Plays them all, one after the other. What each of them changes is undone. */
export async function playAll(stage: Stage): Promise<Courses> {
  const before = await Reference.prepare(stage);
  await runs.warmUp(before);
  const jobs = await planJobs(before);
  const { proofs: job, pair, drawn, cheap } = jobs;
  const { honest, lazy, greedy, withheld } = job.work;
  const paid = async (result: Result, of = job): Promise<Profit> => (await runs.paid(of, result)).worker;
  const untold = async (result: Result) => ({
    silent: await challenges.silent(job, result),
    overtaken: await challenges.overtaken(job, result, false),
  });
  return {
    stage,
    job,
    honest: await paid(honest),
    lazy: {
      stands: await paid(lazy),
      ends: {
        ...(await untold(lazy)),
        fought: await challenges.fought(job, lazy),
        opened: await challenges.opened(job, lazy),
        befriended: await challenges.befriended(job, lazy),
        redone: await challenges.overtaken(job, lazy, true),
        unrewarding: await challenges.unrewarding(job, lazy),
      },
      knowing: {
        after: await challenges.knowing(job, lazy, { names: 1 }),
        crowded: await challenges.knowing(job, lazy, { names: MANY_NAMES }),
        first: await challenges.knowing(job, lazy, { names: 1, isFirst: true }),
        fleeced: await challenges.knowing(job, lazy, { names: 1, isFirst: true, fleeces: true }),
      },
    },
    greedy: { stands: await paid(greedy), ends: await untold(greedy) },
    treeless: { stands: await paid(withheld), ends: await untold(withheld) },
    twins: {
      stand: (await runs.replicated(pair, greedy, false)).worker,
      found: (await runs.replicated(pair, greedy, true)).worker,
    },
    lonely: (await runs.lonely(pair, greedy)).worker,
    confirmed: (await runs.confirmed(pair, greedy)).worker,
    silenced: await challenges.silenced(jobs.long),
    sponsored: (await runs.sponsored(job, greedy)).worker,
    early: {
      stands: await paid(greedy, cheap),
      rate: await cheap.auditRate("third"),
      audited: await runs.audited(cheap.with({ auditRate: Number(MILLION) }), honest),
    },
    majority: (await runs.outvoting(jobs.votes, greedy)).worker,
    selfChallenged: (await challenges.selfChallenged(job, lazy)).worker,
    unrevealed: (await runs.unrevealed(job)).worker,
    idle: (await runs.idle(job, false)).worker,
    released: (await runs.idle(job, true)).worker,
    grieved: {
      fully: await challenges.grieved(job),
      silently: await challenges.grievedSilently(job),
      beyond: await challenges.grievedBeyond(job),
    },
    demanded: { answered: await challenges.demanded(job, true), withheld: await challenges.demanded(job, false) },
    fished: { demand: await challenges.fished(job, "demand"), challenge: await challenges.fished(job, "challenge") },
    audited: {
      honest: await runs.audited(drawn, honest),
      lazy: await runs.audited(drawn, lazy),
      stopped: await runs.audited(drawn, lazy, () => stage.stopClaims()),
      delayed: await runs.delayed(pair, lazy),
    },
    ...(await farm(job)),
    challengerBond: await stage.bondOf("challengerBond"),
    tried: await tryAll(jobs),
  };
}
