/** What somebody holds of CON, where it is, and what can be brought home. Amounts in wei of CON. */
export interface Holdings {
  /** In the account. */
  readonly free: bigint;
  /** In the payment channels of this browser. */
  readonly channels: bigint;
  /** Earned and not paid out yet. */
  readonly earned: bigint;
  /** Kept in the market to post jobs from. */
  readonly prepaid: bigint;
  /** Rewards for objections, which rest until a time. */
  readonly refutations: readonly Leaving[];
  readonly deposit: Deposit;
  readonly jobs: readonly JobMoney[];
  /** The chain's time, in Unix seconds. */
  readonly now: number;
  /** Wei of the chain's own coin, for fees. */
  readonly coins: bigint;
}

/** CON that vouches for the work of somebody's computers. */
export interface Deposit {
  readonly whole: bigint;
  /** Of it given to computers; the rest can be taken out. */
  readonly given: bigint;
  readonly machines: readonly Machine[];
  readonly leaving: readonly Leaving[];
  /** Seconds that taking out takes. */
  readonly wait: number;
  /** What months bring that can be claimed now. */
  readonly rewards: readonly { readonly month: bigint; readonly amount: bigint }[];
}

/** A part of a deposit that a computer works with. */
export interface Machine {
  /** Number of the allocation. */
  readonly id: number;
  readonly operator: string;
  readonly amount: bigint;
  /** Of it held by work that has not ended. */
  readonly held: bigint;
}

/** CON on its way home, by its number: a part of a deposit, or the reward for an objection. */
export interface Leaving {
  readonly id: bigint;
  readonly amount: bigint;
  /** Unix seconds. */
  readonly readyAt: number;
}

/** Money in a job of one's own. */
export interface JobMoney {
  readonly id: string;
  /** Block that it was posted in. */
  readonly block: number;
  readonly name: string | undefined;
  readonly pool?: number | undefined;
  readonly isProvable: boolean;
  /** Neither spent nor held for work: it can come back. */
  readonly back: bigint;
  /** Held for work that is not paid yet. */
  readonly held: bigint;
  /** Whether nobody begins anything of it any more. */
  readonly isOver: boolean;
}

/** Something that one click brings home. */
export type Due =
  | { readonly kind: "earned" | "prepaid"; readonly amount: bigint }
  | { readonly kind: "job"; readonly amount: bigint; readonly job: JobMoney }
  | { readonly kind: "reward"; readonly amount: bigint; readonly month: bigint }
  | ({ readonly kind: "leaving" | "refutation" } & Leaving);

/** What waits to be brought home, and what will: that which is ready first. */
export function dueOf({ earned, prepaid, refutations, deposit, jobs, now }: Holdings): readonly Due[] {
  const due: readonly Due[] = [
    { kind: "earned", amount: earned },
    ...jobs.flatMap((job): Due[] => (job.isOver ? [{ kind: "job", amount: job.back, job }] : [])),
    ...deposit.rewards.map((one): Due => ({ kind: "reward", ...one })),
    ...deposit.leaving.map((one): Due => ({ kind: "leaving", ...one })),
    ...refutations.map((one): Due => ({ kind: "refutation", ...one })),
    { kind: "prepaid", amount: prepaid },
  ];
  const waits = (one: Due): number => (isReady(one, now) ? 0 : "readyAt" in one ? one.readyAt : 0);
  return due.filter(({ amount }) => amount > 0n).sort((a, b) => waits(a) - waits(b));
}

export const isReady = (due: Due, now: number): boolean => !("readyAt" in due) || due.readyAt <= now;

/** Where CON can be: the order is that of the picture. */
export const PLACES = ["free", "channels", "due", "jobs", "deposit"] as const;
export type Place = (typeof PLACES)[number];

/** How much is where. Nothing is counted twice, and nothing left out. */
export function placesOf(holdings: Holdings): Readonly<Record<Place, bigint>> {
  const { free, channels, deposit, jobs } = holdings;
  const sum = (amounts: readonly bigint[]): bigint => amounts.reduce((all, one) => all + one, 0n);
  return {
    free,
    channels,
    due: sum(dueOf(holdings).map(({ amount }) => amount)),
    jobs: sum(jobs.map(({ back, held, isOver }) => (isOver ? held : back + held))),
    deposit: deposit.whole,
  };
}

/** From this sum on, in the reader's currency, a browser is no place for it. */
const MUCH: Readonly<Record<string, number>> = { USD: 200, KRW: 300_000 };
const MUCH_CON = 5_000;

/** Whether a sum is more than a key in a browser should hold. @param price Of one CON, by currency. */
export function isMuch(con: number, price: Readonly<Record<string, number>> | undefined): boolean {
  const known = Object.entries(price ?? {}).find(([currency]) => MUCH[currency] !== undefined);
  return known === undefined ? con > MUCH_CON : con * known[1] > (MUCH[known[0]] ?? 0);
}
