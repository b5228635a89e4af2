import type { Address, Contestable, Job, JobId, Recheck } from "@conun/sdk";
import type { ChallengeCost } from "@conun/sdk/internal";
import { effect } from "@preact/signals";
import type { JSX } from "preact";
import { fullTime, shortCon } from "../../core/format.ts";
import { isObjectedTo, isSame, keyOf, type Objection } from "../../core/objection.ts";
import { type ObjectionTerms, termsOf } from "../../core/objection-terms.ts";
import { network } from "../../data/network.ts";
import { dropObjection, keepObjection, objections } from "../../data/objections.ts";
import { Account } from "../../parts/account.tsx";
import { language } from "../../text/language.ts";
import { objectionWords as t } from "../../text/objection.ts";
import { account, signer } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { approve, typicalGas } from "../../wallet/approve.tsx";
import { Exact } from "../../wallet/exact.tsx";
import { playHere } from "./hand.ts";
import { Lines } from "./line.tsx";
import { see, seen } from "./play.ts";
import { showObjections } from "./show.tsx";

/** A pledge is sent, and later opened. */
const PLEDGE_TRANSACTIONS = 2;

const said = (message: string, hint: string): Error => Object.assign(new Error(message), { hint });

/** A task that was computed again here, and the result that it was compared with. */
export type Found = Parameters<Job["contestable"]>[0];

/** The results that are wrong, as they stand on the chain at this moment; those whose time ends first come first. */
async function wrongNow(job: Job, found: readonly Found[]): Promise<readonly [Contestable, ...Contestable[]]> {
  const ofBatches = new Map(found.map((one) => [`${one.batch} ${one.root}`, one]));
  const all = (await Promise.all([...ofBatches.values()].map((one) => job.contestable(one)))).flat();
  const endOf = ({ challengeUntil }: Contestable): number => challengeUntil || Number.MAX_SAFE_INTEGER;
  const [first, ...rest] = all.sort((a, b) => endOf(a) - endOf(b));
  if (first === undefined) throw said(t.tooLate, t.tooLateHint);
  return [first, ...rest];
}

/** Resolves once a game about it stands on the chain. */
function begun(one: Objection): Promise<void> {
  const key = keyOf(one);
  return new Promise((resolve, reject) => {
    const stop = effect(() => {
      const now = objections.value.find((known) => keyOf(known) === key);
      const { failed, rest } = seen.value.get(key) ?? {};
      const why = now?.end?.how === "missed" || rest === "late" ? said(t.tooLate, t.tooLateHint) : failed;
      if (now?.game === undefined && why === undefined) return;
      queueMicrotask(() => stop());
      if (now?.game !== undefined) resolve();
      else reject(why);
    });
  });
}

/** Forgets one that did not become a game; a pledge counts without a game too. */
function giveUp(one: Objection): void {
  const pledged = objections.value.find((known) => isSame(known, one))?.pledged;
  const end = { how: "missed", won: false, back: "0", reward: undefined } as const;
  if (pledged === undefined) dropObjection(one);
  else keepObjection({ ...one, pledged, end, isRead: true });
}

/** Challenges results, each by a game of its own that goes on beside the page. Fails only if none of them began. */
export async function challenge(job: Job, wrong: readonly Contestable[], address: Address): Promise<void> {
  const common = { network: network().id, account: address, resolver: job.spec.resolver, job: job.id };
  const all = wrong.map(({ batch: number, slot, turn, wrong: [first = 0n], postedBlock }): Objection => {
    const [batch, position] = [Number(number), Number(first)];
    const task = batch * job.spec.batchSize + position;
    return { ...common, task, batch, slot, turn, position, fromBlock: postedBlock };
  });
  for (const one of all) {
    see(keyOf(one), { failed: undefined, rest: undefined });
    keepObjection({ ...one, pledged: objections.value.find((known) => isSame(known, one))?.pledged });
  }
  playHere();
  showObjections();
  const starts = all.map((one) =>
    begun(one).catch((error: unknown) => {
      giveUp(one);
      throw error;
    }),
  );
  await Promise.any(starts).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
}

interface Quote extends ObjectionTerms {
  readonly job: Job;
  readonly address: Address;
  readonly wrong: readonly [Contestable, ...Contestable[]];
  readonly each: ChallengeCost;
  /** Wei of the chain's own coin that the account has. */
  readonly held: bigint;
  /** The challenger's gas for one game. */
  readonly gas: bigint;
}

/** What challenges cost as the chain has it now, and how many the account can afford. */
export async function quote(id: string, found: readonly Found[]): Promise<Quote> {
  const conun = await signer();
  const { client, address = "0x" } = conun;
  const [job, { gameCost, getMoveGas, workingCapital }] = await Promise.all([
    conun.attach(id as JobId),
    import("@conun/sdk/dispute"),
  ]);
  const { resolver } = job.spec;
  const [wrong, each, held, moves, pledging] = await Promise.all([
    wrongNow(job, found),
    workingCapital(client, { resolver }),
    import("@conun/sdk").then(({ getGasFunds }) => getGasFunds(client, { address })),
    getMoveGas(client, { resolver }),
    typicalGas(PLEDGE_TRANSACTIONS)(conun),
  ]);
  const [own, theirs] = [gameCost("challenger", 0n, moves, 1n), gameCost("defender", 0n, moves, 1n)];
  const terms = termsOf({
    wrong: wrong.length,
    held,
    bond: each.bonds,
    own,
    theirs,
    pledging,
    price: each.gas / own,
  });
  return { ...terms, job, address, wrong, each, held, gas: own + pledging };
}

/** Says what it costs and brings, and objects to as many results as the account can afford. */
export async function object(id: string, found: readonly Found[]): Promise<void> {
  const { job, address, wrong, each, held, gas, games, needed, cost } = await quote(id, found);
  const { coin = "ETH" } = network();
  const text = (wei: bigint): string => `${shortCon(wei, language.value)} ${coin}`;
  if (games === 0) throw said(t.short, t.shortHint(text(needed), text(held)));
  const [{ reward, challengeUntil }] = wrong;
  const owners = [...new Set(wrong.slice(0, games).map(({ owner }) => owner))];
  await approve(
    {
      title: games === 1 ? t.title : t.titleMany(games),
      lines: [
        [t.whose, owners.flatMap((owner) => [<Account key={owner} address={owner} />, " "])],
        [t.deposit, <Exact amount={each.bonds * BigInt(games)} of="coin" />],
        [t.cost, t.atMost(text(cost))],
        [t.rewardLater, t.atMost(`${shortCon(reward * BigInt(games), language.value)} CON`)],
        ...(challengeUntil === 0 ? [] : [[t.until, fullTime(challengeUntil, language.value)] as const]),
      ],
      note: (
        <>
          {games < wrong.length ? `${t.onlySome(games, wrong.length)} ` : ""}
          <strong>{t.worth}</strong> {t.brings} {t.money} {account.value?.kind === "browser" ? `${t.confirmEach} ` : ""}
          <strong>{t.stay}</strong>
        </>
      ),
      act: t.act,
      gas: gas * BigInt(games),
    },
    async () => challenge(job, (await wrongNow(job, found)).slice(0, games), address),
  );
}

/** Lets the reader object to a result that was computed again here and is wrong. */
export function ObjectTo({ job, found }: { readonly job: string; readonly found: Recheck }): JSX.Element {
  const begun = objections.value.filter((one) => isObjectedTo(one, job, found));
  // A dialog hides what stands below the page.
  if (begun.length > 0) return <Lines of={begun} />;
  return (
    <>
      <p>{t.hint}</p>
      <Act label={t.title} run={() => object(job, [found])} />
    </>
  );
}
