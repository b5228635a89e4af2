import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { whoseTurn } from "../../core/dispute.ts";
import { day, fullTime, numberOf, shortHex } from "../../core/format.ts";
import { afterReading, keyOf, type Objection, type ObjectionEnd, refOf } from "../../core/objection.ts";
import { network, networks } from "../../data/network.ts";
import { now } from "../../data/now.ts";
import { dropObjection, keepObjection } from "../../data/objections.ts";
import { Con } from "../../parts/amount.tsx";
import { Coin } from "../../parts/coin.tsx";
import { language } from "../../text/language.ts";
import { objectionWords as t } from "../../text/objection.ts";
import { account, signer } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { hand, playHere } from "./hand.ts";
import "./objection.css";
import { seen } from "./play.ts";
import { lookAtReward } from "./reward.ts";

const time = (seconds: number): string => fullTime(seconds, language.value);

/** Why this page does not go on with it, if it does not. */
function hindrance(one: Objection): string | undefined {
  if (one.network !== network().id) {
    const known = networks.value;
    const of = known.state === "ready" ? known.networks.find(({ id }) => id === one.network) : undefined;
    return t.otherNetwork(of?.name ?? one.network);
  }
  if (one.account !== account.value?.address) return t.otherAccount(shortHex(one.account));
  return hand.value === "elsewhere" ? t.elsewhere : hand.value === "locked" ? t.locked : undefined;
}

/** Whose turn it is, as far as that is known. */
function standing(one: Objection): string {
  const { clock, failed } = seen.value.get(keyOf(one)) ?? {};
  if (failed !== undefined) return t.trouble;
  if (clock === undefined) return one.game === undefined ? t.starting : "";
  const turn = whoseTurn(clock.state);
  if (turn === undefined) return t.proving;
  return turn === "worker" ? t.theirTurn(time(clock.movedAt + clock.defenderLeft)) : t.ourTurn;
}

const isRewardDue = ({ end }: Objection): boolean => end?.reward !== undefined && end.reward.paidAt <= now.value;

/** Whether something is lost or left lying unless the reader acts. */
export function needsReader(one: Objection): boolean {
  if (one.end !== undefined) return one.pledged === "openable" || isRewardDue(one);
  return hindrance(one) !== undefined || seen.value.get(keyOf(one))?.isUnknown === true;
}

/** Asks to keep the page open for objections that run, and says by when to be back for the first of them. */
export function stayFor(running: readonly Objection[]): string {
  const times = running.flatMap(({ backBy }) => backBy ?? []).filter((backBy) => backBy > now.value);
  return times.length === 0 ? t.keepOpenNow : t.keepOpen(time(Math.min(...times)));
}

/** Its end is not told any more; what is still to come of it is. */
export function markRead(one: Objection): void {
  const left = afterReading(one);
  if (left === undefined) dropObjection(one);
  else keepObjection(left);
}

function Running({ of }: { readonly of: Objection }): JSX.Element {
  const hindered = hindrance(of);
  if (hindered === undefined && seen.value.get(keyOf(of))?.isUnknown === true) {
    return (
      <>
        <p role="status">{t.unknown}</p>
        <button type="button" class="button quiet small" onClick={() => dropObjection(of)}>
          {t.forget}
        </button>
      </>
    );
  }
  return (
    <>
      <p role="status">{hindered ?? standing(of)}</p>
      <p class="note">{stayFor([of])}</p>
      {hindered === t.locked ? <Act kind="button small" label={t.unlock} run={signer} done={playHere} /> : null}
    </>
  );
}

/** How it ended, and where the money is. */
function Over({ of, end }: { readonly of: Objection; readonly end: ObjectionEnd }): JSX.Element {
  const { how, won, back, reward } = end;
  const isDue = isRewardDue(of);
  const collect = async (): Promise<void> => {
    const [{ approve }, { burnQuarantined }] = await Promise.all([
      import("../../wallet/approve.tsx"),
      import("@conun/sdk"),
    ]);
    const lines = [[t.reward, <Con wei={BigInt(reward?.amount ?? 0)} />]] as const;
    await approve({ title: t.collectTitle, lines, act: t.collect }, ({ client }) =>
      burnQuarantined(client, { quarantineId: BigInt(reward?.id ?? 0) }),
    );
  };
  const open = async (): Promise<void> => {
    const [{ approve }, { claimRefutation }] = await Promise.all([
      import("../../wallet/approve.tsx"),
      import("@conun/sdk"),
    ]);
    await approve({ title: t.collectTitle, lines: [], act: t.open }, ({ client }) =>
      claimRefutation(client, refOf(of)),
    );
    await lookAtReward(of);
  };
  const isLate = of.openBy !== undefined && of.openBy <= now.value;
  const deadline = of.openBy === undefined || isLate ? null : <p class="note">{t.openBy(time(of.openBy))}</p>;
  if (of.pledged === "openable") {
    return (
      <>
        <p role="status">{t.openable}</p>
        {deadline}
        {of.network === network().id && of.account === account.value?.address ? (
          <Act kind="button small" label={t.open} run={open} />
        ) : (
          <p class="note">{hindrance(of)}</p>
        )}
      </>
    );
  }
  return (
    <>
      <p role="status">
        <strong>{how === "missed" ? t.missed : how === "cancelled" ? t.void : won ? t.won : t.lost}</strong>
      </p>
      <p>
        {back === "0" || of.isRead ? null : (
          <>
            {t.back}: <Coin wei={BigInt(back)} />{" "}
          </>
        )}
        {reward === undefined ? null : (
          <>
            {t.reward}: <Con wei={BigInt(reward.amount)} />{" "}
            {isDue ? null : t.rewardAt(day(reward.paidAt, language.value))}
          </>
        )}
      </p>
      {of.pledged === "sealed" && !isLate ? <p class="note">{t.comeBack}</p> : null}
      {deadline}
      {isDue ? (
        <Act kind="button small" label={t.collect} run={collect} done={() => dropObjection(of)} />
      ) : of.isRead === true ? null : (
        <button type="button" class="button quiet small" onClick={() => markRead(of)}>
          {t.read}
        </button>
      )}
    </>
  );
}

/** One objection: how it stands or ended, and what its reader has to do. */
function Line({ of }: { readonly of: Objection }): JSX.Element {
  const { end, game, job, task } = of;
  return (
    <li>
      <p>
        <a href={href(`/job/${job}`, { task: numberOf(task) })}>{t.about(numberOf(task))}</a>{" "}
        {game === undefined ? null : <a href={href(`/dispute/${game}`)}>{end === undefined ? t.see : t.seeEnd}</a>}
      </p>
      {end === undefined ? <Running of={of} /> : <Over of={of} end={end} />}
    </li>
  );
}

export function Lines({ of }: { readonly of: readonly Objection[] }): JSX.Element {
  return (
    <ul class="objection-lines">
      {of.map((one) => (
        <Line key={`${one.network} ${one.account} ${keyOf(one)}`} of={one} />
      ))}
    </ul>
  );
}
