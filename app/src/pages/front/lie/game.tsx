import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { href } from "../../../browser/place.ts";
import { duration, shortNumber } from "../../../core/format.ts";
import { TILES } from "../../../core/front/lie.ts";
import { Trouble } from "../../../parts/answer.tsx";
import "../../../features/check/check.css";
import { Hashes } from "../../../features/check/hashes.tsx";
import { Picture } from "../../../parts/picture.tsx";
import { language } from "../../../text/language.ts";
import { lieWords as t } from "../../../text/lie.ts";
import { isLie, Round, type Verdict } from "./round.ts";
import { Share } from "./share.tsx";

function Board({ round }: { readonly round: Round }): JSX.Element {
  const isPainted = round.tiles.value.size === TILES;
  return (
    <div class="lie-board">
      {Array.from({ length: TILES }, (_, tile) => {
        const bytes = round.tiles.value.get(tile);
        const verdict = round.verdicts.value.find((one) => one.tile === tile);
        const state = verdict && (isLie(verdict) ? "forged" : "sound");
        return (
          <button
            key={tile}
            type="button"
            data-state={round.checking.value === tile ? "checking" : state}
            aria-label={state === undefined ? t.tile(tile + 1) : `${t.tile(tile + 1)}: ${t[state]}`}
            aria-disabled={!isPainted || !round.isOpen(tile)}
            onClick={() => isPainted && void round.check(tile)}
          >
            {bytes === undefined ? null : <Picture bytes={bytes} type="image/bmp" label="" />}
          </button>
        );
      })}
    </div>
  );
}

const tookOf = ({ computed }: Verdict): string => duration(computed.seconds, language.value);

function sentenceOf({ tiles, checking, verdicts }: Round): string {
  const last = verdicts.value.at(-1);
  if (tiles.value.size < TILES) return t.painting(tiles.value.size, TILES);
  if (checking.value !== undefined) return t.checking(checking.value + 1);
  if (last === undefined) return t.pick;
  const steps = shortNumber(last.computed.steps, language.value);
  return (isLie(last) ? t.found : t.right)(last.tile + 1, steps, tookOf(last));
}

/** A picture is painted here with one forged tile; whichever tile the reader suspects is computed again. */
export function Game(): JSX.Element {
  const [round, setRound] = useState(() => new Round());
  useEffect(() => {
    void round.paint();
    return () => round.close();
  }, [round]);
  const again = (): void => setRound(new Round());
  const { tiles, verdicts, checking, wasSearched, failure } = round;
  const last = verdicts.value.at(-1);
  const lie = verdicts.value.find(isLie);
  const tries = verdicts.value.length;
  return (
    <>
      <Board round={round} />
      <div class="lie-side">
        {failure.value === undefined ? (
          <p class={lie === undefined ? "" : "verdict wrong"} role="status">
            {sentenceOf(round)}
          </p>
        ) : (
          <Trouble error={failure.value} retry={again} />
        )}
        {last === undefined ? null : <Hashes key={last.tile} said={last.said} by={t.handedIn} here={last.found} />}
        {lie === undefined ? (
          <button
            type="button"
            class="button quiet small"
            disabled={tiles.value.size < TILES || checking.value !== undefined}
            onClick={() => void round.search()}
          >
            {t.search}
          </button>
        ) : (
          <>
            <p>
              {t.moral} <a href={href("/disputes")}>{t.disputes}</a>
            </p>
            <div class="actions">
              <Share
                tiles={tiles.value}
                lie={lie.tile}
                boast={wasSearched.value ? t.searched(tries) : t.boast(tries, tookOf(lie))}
              />
              <button type="button" class="button quiet" onClick={again}>
                {t.again}
              </button>
            </div>
          </>
        )}
      </div>
    </>
  );
}
