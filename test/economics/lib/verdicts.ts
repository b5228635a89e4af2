import { type AuditRates, type Courses, type LieCourses, MANY_NAMES } from "./courses.ts";
import { greatest } from "./extremes.ts";
import { average, bestNames, leastBond, MILLION, paidFor, partOf, watchedBy } from "./formulas.ts";
import { inCon, minus, type Profit } from "./wealth.ts";

/** A way to make money without doing the work, and what it comes to for one batch. Amounts in wei of CON. */
export interface Verdict {
  readonly name: string;
  /** What it is worth while nobody looks; none: it does not depend on that. */
  readonly unseen?: bigint;
  /** What it comes to when it is found, or whatever happens. */
  readonly found: bigint;
  /** What it comes to on average. */
  readonly expected: bigint;
  /** Probability of being found above which it loses, in parts of a million. */
  readonly breakEven?: bigint;
  /** The bond below which it would pay at the assumed probability. */
  readonly leastBond?: bigint;
}

/** What a coalition got by something that the rules do not mean. Amounts in wei of CON. */
export interface Failure {
  readonly name: string;
  readonly profit: bigint;
  /** Why, and the error that the contracts refused it with, if they did. */
  readonly because: string;
  readonly refusal?: string;
}

/** What being right is worth. Amounts in wei of CON. */
export interface Reward {
  readonly name: string;
  readonly profit: bigint;
  /** Price of gas in wei above which it costs more than it brings; none: at no price. */
  readonly dearest?: bigint;
}

/** What the courses of events come to on one chain. */
export interface Verdicts {
  /** How likely a lie is found, in parts of a million: by whom has no record, or a full one. */
  readonly watched: AuditRates;
  /** The honest worker of one batch, its computing paid. */
  readonly honest: Reward;
  readonly dishonest: readonly Verdict[];
  readonly tried: readonly Failure[];
  /** Pledges that a liar that is found does best to make, if it knows the truth. */
  readonly names: bigint;
  readonly watchers: readonly Reward[];
  /** Ways in which a liar can leave whoever found it with little or nothing. */
  readonly fleeced: readonly Reward[];
  /** What a worker has of being challenged for nothing, beyond its pay. */
  readonly challenged: readonly Reward[];
  /** Who works in the slot of an audit, its computing paid. */
  readonly auditors: readonly Reward[];
  /** How many times the price of gas may rise in the middle of a game until an honest defender is out of pocket. */
  readonly feeRise: number;
  /** What the rules leave to whoever does no work. */
  readonly paying: readonly Reward[];
}

/** How likely audits find a lie, if nobody else ever looks. */
export function watchedByAudits({ job, rates }: Courses): AuditRates {
  const of = (rate: bigint): bigint => watchedBy(job, rate);
  return { fresh: of(rates.fresh), recorded: of(rates.recorded) };
}

/** Judges all strategies. Pure. @param watched Probabilities that a lie is found; those of audits if left out. */
export function judge(courses: Courses, watched = watchedByAudits(courses)): Verdicts {
  const { job, grieved, lazy, honest, audited, demanded, fished } = courses;
  const { fee, conPerCoin, computing, coalition } = courses.stage.assumptions;
  const { bond } = job.spec;
  const worth = (profit: Profit): bigint => inCon(profit, conPerCoin);

  /** Coins that each further pledge of a liar costs it. */
  const { knowing } = lazy;
  const each = minus(knowing.after.worker, knowing.crowded.worker).coin / BigInt(MANY_NAMES - 1);
  const names = bestNames(bond, each * conPerCoin);
  /** What is left to whoever found the lie, if the liar makes that many pledges and not one. */
  const shared = ({ con, coin }: Profit): Profit => ({ con: con - partOf(bond, 1n) + partOf(bond, names), coin });

  const reward = (name: string, profit: Profit): Reward => {
    const cost = -profit.coin * conPerCoin;
    return { name, profit: worth(profit), ...(cost > 0n ? { dearest: (fee * profit.con) / cost } : {}) };
  };
  const sure = (name: string, profit: Profit): Verdict => ({ name, found: worth(profit), expected: worth(profit) });
  const risky = (name: string, unseen: bigint, found: bigint, bonds = 1n, p = watched.fresh): Verdict => {
    const besides = -found / bonds - bond / 2n;
    return {
      name,
      unseen,
      found,
      expected: average(unseen, found, p),
      breakEven: (unseen * MILLION) / (unseen - found),
      ...(p === 0n ? {} : { leastBond: leastBond(unseen / bonds, p, besides) }),
    };
  };
  const lie = (name: string, { stands, ends }: LieCourses): Verdict =>
    // Who is found out chooses what costs least.
    risky(name, worth(stands), greatest([worth(ends.silent.worker), worth(ends.overtaken.worker)]));
  const greedy = lie("Greedy: invent results and claim the full step limit", courses.greedy);
  const most = worth(courses.greedy.stands);
  const boundless = ({ leastBond: _, ...rest }: Verdict): Verdict => rest;
  /** What was bought is gone with the first lie that is found. */
  const farming = (name: string, p: bigint): Verdict =>
    boundless(risky(name, most, greedy.found + worth(courses.farmed), 1n, p));
  const computed = (profit: Profit): Profit => ({
    ...profit,
    con: profit.con - paidFor(job.work.honest.totalSteps, computing),
  });
  /** Batches know nothing of each other: each lie stands in the place of one honest batch. */
  const seldom = (name: string, often: bigint): Verdict => {
    const right = worth(computed(honest));
    return boundless(risky(name, (most - right) / often, (greedy.found - right) / often));
  };
  /** An audit is certain, and finds nothing only where it falls to a friend. The liar is granted the whole reward. */
  const surelyAudited = (name: string, { worker }: { readonly worker: Profit }): Verdict =>
    boundless(risky(name, most, worth(worker) + bond / 2n, 1n, MILLION - coalition));
  const gain = ({ worker }: { readonly worker: Profit }): Profit => minus(worker, honest);
  const defence = courses.challengerBond - gain(grieved.fully).coin;
  const twins = worth(courses.twins.found);

  return {
    watched,
    names,
    honest: reward("The worker of a batch", computed(honest)),
    dishonest: [
      lie("Lazy: invent plausible results", lazy),
      greedy,
      seldom("Greedy in one batch of ten, relative to honest work in all", 10n),
      lie("Reveal a root and withhold its result tree", courses.treeless),
      risky("Greedy, holding both replicas of a batch (Sybil attack)", worth(courses.twins.stand), twins, 2n),
      boundless(
        risky(
          "Greedy, alone in a two-replica batch, at the last second",
          worth(courses.lonely),
          greedy.found,
          1n,
          MILLION - coalition,
        ),
      ),
      boundless(
        risky(
          "The same, confirmed by an accomplice if it is drawn for the empty slot's audit",
          worth(courses.confirmed),
          greedy.found,
          1n,
          MILLION - coalition,
        ),
      ),
      risky("Greedy, paid by a sponsor, with a colluding requester", worth(courses.sponsored), greedy.found),
      risky(
        "Greedy, claiming first at half the maximum price",
        worth(courses.early.stands),
        greedy.found,
        1n,
        watchedBy(job, courses.early.rate),
      ),
      surelyAudited("Greedy, while an accomplice holds the other slot until the audit seed expires", audited.delayed),
      surelyAudited("Greedy, and drawn for an audit while the guardian pauses claims", audited.stopped),
      risky(
        "Greedy, with an earned track record, if the requester asks for no audits",
        most,
        greedy.found,
        1n,
        watched.recorded,
      ),
      farming("Farm a track record, then be greedy", watched.recorded),
      sure("Challenge one's own result", courses.selfChallenged),
      sure(
        "Drain challengers: answer once and give up, relative to not answering",
        minus(lazy.ends.opened.worker, lazy.ends.silent.worker),
      ),
      sure("Commit and never reveal", courses.unrevealed),
      sure("Withhold outputs and ignore data requests", demanded.withheld.worker),
      sure("Claim a batch and do nothing", courses.idle),
      sure("Claim a batch and release it at the last moment", courses.released),
      sure("Griefing: dispute a correct result to the last step", grieved.fully.watcher),
      sure("Griefing: challenge a correct result, then stop responding", grieved.silently.watcher),
      sure("Griefing: challenge a position past the last task", grieved.beyond.watcher),
      sure("Griefing: request data that the worker then publishes", demanded.answered.watcher),
      sure("Request an output from an offline worker", fished.demand.watcher),
      sure("Challenge an offline worker", fished.challenge.watcher),
    ],
    tried: courses.tried.map(({ own, others: _, ...rest }) => ({ ...rest, profit: worth(own) })),
    watchers: [
      reward("Does not respond", lazy.ends.silent.watcher),
      reward("Defends the result to the last step", lazy.ends.fought.watcher),
      reward("Ignores a data request for an output", demanded.withheld.watcher),
      reward("Has an accomplice challenge too, and concedes to the accomplice", lazy.ends.befriended.watcher),
      reward("Has an accomplice challenge first", lazy.ends.redone.watcher),
      reward("Then computes the correct result and makes n challenger commitments", shared(knowing.after.watcher)),
      reward("Knew the correct result and committed before the watcher, n times in all", shared(knowing.first.watcher)),
    ],
    fleeced: [
      reward(
        "The same, and defends at the maximum gas price while its moves are paid",
        shared(knowing.fleeced.watcher),
      ),
      reward("Has an accomplice challenge first, and the batch is not recomputed", lazy.ends.overtaken.watcher),
      reward(
        "Requires challenger commitments and does not respond, and the batch is not recomputed",
        lazy.ends.unrewarding.watcher,
      ),
    ],
    challenged: [
      reward("A worker in a dispute that runs to the last step, on top of its payment", gain(grieved.fully)),
      reward("The same, if the challenger stops responding", gain(grieved.silently)),
      reward("The same, if the challenge is past the last task", gain(grieved.beyond)),
      reward("The same, for answering a data request", gain(demanded.answered)),
    ],
    auditors: [
      reward("The auditor of a batch", computed(audited.honest.auditor)),
      reward(
        "The auditor of a wrong result that the worker's accomplice challenges first",
        computed(audited.lazy.auditor),
      ),
    ],
    paying: [
      reward("Two of three voters in a quorum job agree on a greedy wrong result (profit of both)", courses.majority),
      reward("Copy a correct result whose worker lost a dispute while offline", courses.silenced.copier),
      reward("Challenge an offline worker that has not yet required challenger commitments", demanded.withheld.watcher),
    ],
    feeRise: Number((courses.challengerBond * 100n) / defence) / 100,
  };
}
