import type { Proposal } from "@conun/sdk/internal/economy";
import type { JSX } from "preact";
import { tallyOf } from "../../core/economy/vote.ts";
import { shortCon } from "../../core/format.ts";
import { Con } from "../../parts/amount.tsx";
import { votes as t } from "../../text/economy/votes.ts";
import { language } from "../../text/language.ts";
import { placed } from "./placed.ts";
import "./tally.css";
import "./economy.css";

const LEGEND = ["for", "abstain", "against"] as const;

/**
 * How a vote stands, as two bars on one scale: those for it with the abstentions above, those against it below, and the line
 * that the upper one has to reach.
 */
export function Tally({ of, small = false }: { readonly of: Proposal; readonly small?: boolean }): JSX.Element {
  const { votes, quorum, state } = of;
  const drawn = tallyOf(of);
  const short = (wei: bigint): string => `${shortCon(wei, language.value)} CON`;
  return (
    <div class={small ? "tally small" : "tally"}>
      <svg
        viewBox="0 0 1 1"
        preserveAspectRatio="none"
        role="img"
        aria-label={t.tally(short(votes.for), short(votes.against), short(votes.abstain))}
      >
        <path class="track" d="M0 0H1V.42H0ZM0 .54H1V.96H0Z" />
        <rect class="for" width={drawn.for} height=".42" />
        <rect class="abstain" x={drawn.for} width={drawn.abstain} height=".42" />
        <rect class="against" y=".54" width={drawn.against} height=".42" />
        {state === "pending" ? null : <path class="quorum" d={`M${drawn.quorum} -.1V.52`} />}
      </svg>
      {small ? null : (
        <>
          {state === "pending" ? (
            <p class="note">{t.quorumLater}</p>
          ) : (
            <p class="needs" aria-hidden="true">
              <span style={placed(drawn.quorum)}>{t.needs(short(quorum))}</span>
            </p>
          )}
          <ul class="legend">
            {LEGEND.map((choice) => (
              <li key={choice}>
                <i class={`swatch ${choice}`} /> {t[choice]} <Con wei={votes[choice]} bare />
              </li>
            ))}
          </ul>
          <p class="note">{t.needsNote}</p>
        </>
      )}
    </div>
  );
}
