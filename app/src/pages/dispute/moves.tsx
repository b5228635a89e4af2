import type { Dispute, DisputeMove } from "@conun/sdk/internal";
import { ROUND_PARTS } from "@conun/sdk/protocol";
import type { JSX } from "preact";
import { transactionPage } from "../../core/explorer.ts";
import { fullTime } from "../../core/format.ts";
import { network } from "../../data/network.ts";
import { Account } from "../../parts/account.tsx";
import { disputeWords as t } from "../../text/dispute.ts";
import { language } from "../../text/language.ts";

function saidIn({ kind, round, part = 0 }: DisputeMove): string {
  switch (kind) {
    case "doubt":
      return t.moveDoubt;
    case "open":
      return t.moveOpen;
    case "divide":
      return t.moveDivide(ROUND_PARTS[round] ?? 0);
    case "pick":
      return part === 0 ? t.movePickFirst : t.movePick(part + 1);
  }
}

const WHO = { doubt: "doubter", open: "worker", divide: "worker", pick: "doubter" } as const;

/** All that was said, as a table: whoever wants to can follow each line to its transaction. */
export function Moves({ of, moves }: { readonly of: Dispute; readonly moves: readonly DisputeMove[] }): JSX.Element {
  const { explorer } = network();
  return (
    <details class="section moves">
      <summary>{t.moves}</summary>
      <table class="table">
        <thead>
          <tr>
            <th>{t.when}</th>
            <th>{t.who}</th>
            <th>{t.what}</th>
          </tr>
        </thead>
        <tbody>
          {moves.map((move) => {
            const who = of[WHO[move.kind]];
            const time = fullTime(move.time, language.value);
            const page = transactionPage(explorer, move.transaction);
            return (
              <tr key={`${move.kind}${move.round}`}>
                <td data-name={t.when}>{page === undefined ? time : <a href={page}>{time}</a>}</td>
                <td data-name={t.who}>{who === undefined ? t.nobody : <Account address={who} />}</td>
                <td data-name={t.what}>{saidIn(move)}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </details>
  );
}
