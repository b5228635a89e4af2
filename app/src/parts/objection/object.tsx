import type { Address, Contestable, Job, JobId, Recheck } from "@conun/sdk";
import { effect } from "@preact/signals";
import type { JSX } from "preact";
import { fullTime, shortCon } from "../../core/format.ts";
import { isSame, keyOf, type Objection } from "../../core/objection.ts";
import { network } from "../../data/network.ts";
import { dropObjection, keepObjection, objections } from "../../data/objections.ts";
import { language } from "../../text/language.ts";
import { objectionWords as t } from "../../text/objection.ts";
import { account, signer } from "../../wallet/account.ts";
import { approve } from "../../wallet/approve.tsx";
import { Account } from "../account.tsx";
import { Act } from "../act.tsx";
import { Con } from "../amount.tsx";
import { Coin } from "../coin.tsx";
import { playHere } from "./hand.ts";
import { Lines } from "./line.tsx";
import { see, seen } from "./play.ts";
import { showObjections } from "./show.tsx";

const said = (message: string, hint: string): Error => Object.assign(new Error(message), { hint });

/** The results that are wrong, as they stand on the chain at this moment. */
async function wrongNow(job: Job, found: Recheck): Promise<readonly [Contestable, ...Contestable[]]> {
  const [first, ...rest] = await job.contestable(found);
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

/** Challenges results, each by a game of its own that goes on beside the page. */
async function challenge(job: Job, found: Recheck, address: Address): Promise<void> {
  const common = {
    network: network().id,
    account: address,
    resolver: job.spec.resolver,
    job: job.id,
    task: found.task,
  };
  const all = (await wrongNow(job, found)).map(
    ({ batch, slot, turn, wrong: [position = 0n], postedBlock }): Objection => {
      return { ...common, batch: Number(batch), slot, turn, position: Number(position), fromBlock: postedBlock };
    },
  );
  for (const one of all) {
    see(keyOf(one), { failed: undefined, rest: undefined });
    keepObjection({ ...one, pledged: objections.value.find((known) => isSame(known, one))?.pledged });
  }
  playHere();
  showObjections();
  for (const one of all) {
    try {
      await begun(one);
    } catch (error) {
      // A pledge counts without a game too.
      const pledged = objections.value.find((known) => isSame(known, one))?.pledged;
      const end = { how: "missed", won: false, back: "0", reward: undefined } as const;
      if (pledged === undefined) dropObjection(one);
      else keepObjection({ ...one, pledged, end, isRead: true });
      throw error;
    }
  }
}

/** Says what it takes and brings, as the chain has it now, and begins. */
async function object(id: JobId, found: Recheck): Promise<void> {
  const conun = await signer();
  const { client, address = "0x" } = conun;
  const [job, { gameCost, getMoveGas, workingCapital }] = await Promise.all([
    conun.attach(id),
    import("@conun/sdk/dispute"),
  ]);
  const [first, ...rest] = await wrongNow(job, found);
  const games = 1 + rest.length;
  const [{ bonds, total }, held, moves] = await Promise.all([
    workingCapital(client, { games, resolver: job.spec.resolver }),
    client.provider.getBalance(address),
    getMoveGas(client, { resolver: job.spec.resolver }),
  ]);
  const { coin = "ETH" } = network();
  const text = (wei: bigint): string => `${shortCon(wei, language.value)} ${coin}`;
  if (held < total) throw said(t.short, t.shortHint(text(total), text(held)));
  await approve(
    {
      title: t.title,
      lines: [
        [t.whose, <Account address={first.owner} />],
        [t.deposit, <Coin wei={bonds} />],
        [t.reward, <Con wei={first.reward * BigInt(games)} />],
        ...(first.challengeUntil === 0 ? [] : [[t.until, fullTime(first.challengeUntil, language.value)] as const]),
      ],
      note: (
        <>
          {t.money} {account.value?.kind === "browser" ? `${t.confirmEach} ` : ""}
          <strong>{t.stay}</strong>
        </>
      ),
      act: t.act,
      gas: gameCost("challenger", 0n, moves, 1n) * BigInt(games),
    },
    () => challenge(job, found, address),
  );
}

/** Lets the reader object to a result that was computed again here and is wrong. */
export function ObjectTo({ job, found }: { readonly job: string; readonly found: Recheck }): JSX.Element {
  const ofBatch = objections.value.filter((one) => one.job === job && one.batch === Number(found.batch));
  // One that never became a game is kept for its pledge alone.
  const begun = ofBatch.filter(({ end, isRead }) => end?.how !== "missed" || isRead !== true);
  // A dialog hides what stands below the page.
  if (begun.length > 0) return <Lines of={begun} />;
  return (
    <>
      <p>{t.hint}</p>
      <Act label={t.title} run={() => object(job as JobId, found)} />
    </>
  );
}
