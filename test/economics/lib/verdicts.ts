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
  const greedy = lie("greedy: made up, with all steps that the job allows", courses.greedy);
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
    honest: reward("the worker of a batch", computed(honest)),
    dishonest: [
      lie("lazy: likely results, made up", lazy),
      greedy,
      seldom("greedy in one of ten batches: beyond being honest in all", 10n),
      lie("withheld tree: a root and nothing else", courses.treeless),
      risky("Sybil replicas: both of a batch, greedy", worth(courses.twins.stand), twins, 2n),
      boundless(
        risky(
          "greedy, alone in a batch for two, in the last second",
          worth(courses.lonely),
          greedy.found,
          1n,
          MILLION - coalition,
        ),
      ),
      boundless(
        risky(
          "the same, and a friend confirms it where the audit beside the empty slot falls to it",
          worth(courses.confirmed),
          greedy.found,
          1n,
          MILLION - coalition,
        ),
      ),
      risky("greedy, with a sponsor's money, for a requester who is a friend", worth(courses.sponsored), greedy.found),
      risky(
        "greedy, and first, at half of the highest price",
        worth(courses.early.stands),
        greedy.found,
        1n,
        watchedBy(job, courses.early.rate),
      ),
      surelyAudited("greedy, where a friend holds the other slot until the seed of the draw is gone", audited.delayed),
      surelyAudited("greedy, and drawn for an audit while the guardian stops claims", audited.stopped),
      risky(
        "greedy, with a record that was earned, where nobody asks for audits",
        most,
        greedy.found,
        1n,
        watched.recorded,
      ),
      farming("record farming, then greedy", watched.recorded),
      sure("self-challenge", courses.selfChallenged),
      sure(
        "living on challengers: open and give up, beyond being silent",
        minus(lazy.ends.opened.worker, lazy.ends.silent.worker),
      ),
      sure("no reveal", courses.unrevealed),
      sure("withheld outputs: nothing is shown to whoever demands it", demanded.withheld.worker),
      sure("claim and idle", courses.idle),
      sure("claim, and give back at the last moment", courses.released),
      sure("griefing: challenge what is right, to the last step", grieved.fully.watcher),
      sure("griefing: challenge what is right, then silence", grieved.silently.watcher),
      sure("griefing: challenge beyond the last task", grieved.beyond.watcher),
      sure("griefing: demand what is shown", demanded.answered.watcher),
      sure("demand an output of a worker that is away", fished.demand.watcher),
      sure("challenge a worker that is away", fished.challenge.watcher),
    ],
    tried: courses.tried.map(({ own, others: _, ...rest }) => ({ ...rest, profit: worth(own) })),
    watchers: [
      reward("is silent", lazy.ends.silent.watcher),
      reward("plays to the last step", lazy.ends.fought.watcher),
      reward("withholds an output, which is demanded", demanded.withheld.watcher),
      reward("has a friend challenge it too, and gives up to that", lazy.ends.befriended.watcher),
      reward("has a friend challenge it first", lazy.ends.redone.watcher),
      reward("computes the truth then, and pledges it n times", shared(knowing.after.watcher)),
      reward("had computed it, and pledged before the watcher; n times in all", shared(knowing.first.watcher)),
    ],
    fleeced: [
      reward("and plays for as long as it is paid, at the highest price of gas", shared(knowing.fleeced.watcher)),
      reward("has a friend challenge it first, and nobody does the batch again", lazy.ends.overtaken.watcher),
      reward("requires pledges and is silent, and nobody does the batch again", lazy.ends.unrewarding.watcher),
    ],
    challenged: [
      reward("a worker who is challenged to the last step, beyond its pay", gain(grieved.fully)),
      reward("one who is challenged, then silence", gain(grieved.silently)),
      reward("one who is challenged beyond the last task", gain(grieved.beyond)),
      reward("one who is asked for an output", gain(demanded.answered)),
    ],
    auditors: [
      reward("its auditor", computed(audited.honest.auditor)),
      reward("its auditor, where the worker lied and has a friend challenge it first", computed(audited.lazy.auditor)),
    ],
    paying: [
      reward("a greedy lie by two of three who vote, for both", courses.majority),
      reward("copying a right result that was refuted while its maker was away", courses.silenced.copier),
      reward("asking a worker that is away, and whose software has not required pledges", demanded.withheld.watcher),
    ],
    feeRise: Number((courses.challengerBond * 100n) / defence) / 100,
  };
}
