import type { Dispute } from "@conun/sdk/internal";
import { ROUND_PARTS } from "@conun/sdk/protocol";
import type { ComponentChildren, JSX } from "preact";
import { ALL_STEPS, type Round, roundsOf } from "../../core/dispute.ts";
import { spokenSteps } from "../../core/dispute-words.ts";
import { Section } from "../../parts/page.tsx";
import { Bar, Funnel, type Piece } from "../../parts/zoom.tsx";
import { disputeWords as t } from "../../text/dispute.ts";
import { language } from "../../text/language.ts";

const piecesOf = ({ parts, picked }: Round): readonly Piece[] =>
  picked === undefined
    ? [{ size: parts, kind: "rest" }]
    : [
        { size: picked, kind: "agreed" },
        { size: 1, kind: "parted" },
        { size: parts - picked - 1, kind: "later" },
      ];

/** Most runs end long before the machine's limit: then the first rounds only find the beginning, and are drawn smaller. */
const isPrelude = (rounds: readonly Round[], at: number): boolean =>
  at > 0 && rounds.slice(0, at + 2).every(({ picked }) => picked === 0);

const KINDS = ["agreed", "parted", "later", "rest"] as const;

/**
 * The program's whole run as a bar, and below it, round after round, the part in which the two sides part, enlarged: down
 * to one step, which stands at the end.
 */
export function Narrowing({
  of,
  children,
}: {
  readonly of: Dispute;
  readonly children: ComponentChildren;
}): JSX.Element {
  const rounds = roundsOf(of);
  const isDone = of.picks.length === ROUND_PARTS.length;
  const last = rounds.at(-1);
  return (
    <Section
      title={isDone ? t.narrowing : of.end === undefined ? t.narrowingNow : t.narrowingFar}
      note={t.narrowingNote(spokenSteps(ALL_STEPS, language.value), ROUND_PARTS[0])}
    >
      <ul class="zoom-legend" aria-hidden="true">
        {KINDS.slice(0, isDone ? 3 : 4).map((kind) => (
          <li key={kind}>
            <Bar pieces={[{ size: 1, kind }]} /> {t[kind]}
          </li>
        ))}
      </ul>
      <ol class="rounds">
        {rounds.map((round, at) => (
          <li key={round.number} class={isPrelude(rounds, at) ? "prelude" : ""}>
            {at === 0 ? null : <Zoom into={rounds[at - 1]} />}
            <p>
              <b>{t.steps(spokenSteps(round.steps, language.value))}</b>
              <small>
                {round.picked === undefined
                  ? t.roundOpen(round.number + 1)
                  : t.round(round.number + 1, round.picked + 1, round.parts)}
              </small>
            </p>
            <Bar pieces={piecesOf(round)} lines={round.parts} />
          </li>
        ))}
        {isDone ? (
          <li class="last">
            <Zoom into={last} />
            <p>
              <b>{t.oneStep}</b>
            </p>
            {children}
          </li>
        ) : null}
      </ol>
    </Section>
  );
}

function Zoom({ into }: { readonly into: Round | undefined }): JSX.Element | null {
  if (into?.picked === undefined) return null;
  return <Funnel from={into.picked} to={into.picked + 1} of={into.parts} />;
}
