import type { Dispute } from "@conun/sdk/internal";
import type { ComponentChildren, JSX } from "preact";
import { outcomeOf, whoseTurn } from "../../core/dispute.ts";
import { relativeTime } from "../../core/format.ts";
import { loadTurnEnd } from "../../data/disputes.ts";
import { now } from "../../data/now.ts";
import { useQuery } from "../../data/query.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { Coin } from "../../parts/coin.tsx";
import { disputeWords as t } from "../../text/dispute.ts";
import { language } from "../../text/language.ts";

type Money = readonly (readonly [name: string, value: ComponentChildren])[];

function Side({
  who,
  says,
  money,
  isAsked,
  until,
}: {
  readonly who: string | undefined;
  readonly says: string;
  readonly money: Money;
  readonly isAsked: boolean;
  /** Until when it has to answer if it is asked, in Unix seconds; undefined where that is not known yet. */
  readonly until: number | undefined;
}): JSX.Element {
  return (
    <div class={`side${isAsked ? " moves" : ""}`}>
      <p>
        {who === undefined ? t.nobody : <Account address={who} />} <strong>{says}</strong>
      </p>
      {isAsked ? (
        <p class="turn">
          {until === undefined
            ? t.turn
            : until <= now.value
              ? t.late
              : t.toMove(relativeTime(until, now.value, language.value))}
        </p>
      ) : null}
      <dl>
        {money.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

function workersMoney(dispute: Dispute): Money {
  const { stake = 0n, end } = dispute;
  const outcome = outcomeOf(dispute);
  const name = outcome === "open" ? t.atStake : outcome === "wrong" || outcome === "silent" ? t.lost : t.kept;
  // Where another dispute was quicker, that one took the stake.
  return [[name, <Con wei={end !== undefined && end.taken > 0n ? end.taken : stake} />]];
}

function doubtersMoney({ bond, end }: Dispute): Money {
  if (end === undefined) return [[t.atStake, <Coin wei={bond} />]];
  if (!end.doubterWon) return [[t.lost, <Coin wei={bond} />]];
  const back = [t.gotBack, <Coin wei={end.left} />] as const;
  return end.reward === 0n ? [back] : [back, [t.reward, <Con wei={end.reward} />]];
}

/** The two sides: who says what, what it may cost them or has cost them, and whose turn it is. */
export function Sides({ of }: { readonly of: Dispute }): JSX.Element {
  const turn = whoseTurn(of.state);
  // The first answer's time is known from the beginning; later clocks stand on the chain alone.
  const asked =
    turn === undefined || of.state === "challenged" ? undefined : `turn ${of.id} ${of.state} ${of.picks.length}`;
  const { data: end } = useQuery(asked, (signal) => loadTurnEnd(of.id, signal)).known.value;
  const until = of.state === "challenged" ? of.answerBy : end;
  return (
    <div class="sides">
      <Side who={of.worker} says={t.saysRight} money={workersMoney(of)} isAsked={turn === "worker"} until={until} />
      <Side who={of.doubter} says={t.saysWrong} money={doubtersMoney(of)} isAsked={turn === "doubter"} until={until} />
      {(of.end?.reward ?? 0n) === 0n ? null : <p class="note">{t.rewardNote}</p>}
    </div>
  );
}
