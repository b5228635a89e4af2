import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useId } from "preact/hooks";
import { go, href } from "../../browser/place.ts";
import type { System } from "../../core/earn/launchers.ts";
import { computeFor, hasJoined, usualCoordinator } from "../../data/coordinators.ts";
import { earnWords as t } from "../../text/earn.ts";
import { nodeWords } from "../../text/node.ts";
import { Commands } from "./commands.tsx";
import { Download } from "./download.tsx";

interface JoinProps {
  readonly coordinators: readonly string[];
  /** The reader's system; undefined on a phone. */
  readonly system: System | undefined;
}

/** Earning without tokens: one command or one tap, whichever suits the device first. */
export function Join({ coordinators, system }: JoinProps): JSX.Element {
  const chosen = useSignal(usualCoordinator(coordinators));
  const coordinator = chosen.value;
  const id = useId();
  const start = (): void => {
    computeFor(coordinator);
    go("/compute/public", { coordinator });
  };
  const command = (
    <div key="command">
      <h3>{t.commandTitle}</h3>
      <p>{t.commandText}</p>
      <Commands lines={[`conun-worker join ${coordinator}`]} />
      {system === undefined ? null : (
        <details class="for-experts">
          <summary>{t.getTitle}</summary>
          <Download system={system} />
        </details>
      )}
    </div>
  );
  const browser = (
    <div key="browser">
      <h3>{t.browserTitle}</h3>
      <p>{t.browserText}</p>
      <p class="actions">
        <button type="button" class="button" onClick={start}>
          {t.joinHere}
        </button>
        {hasJoined() ? (
          <a class="button quiet" href={href("/compute/public", { coordinator })}>
            {t.earnings}
          </a>
        ) : null}
      </p>
    </div>
  );
  return (
    <section class="join">
      <h2>{t.joinTitle}</h2>
      <p>{t.joinText}</p>
      {coordinators.length === 1 ? null : (
        <div class="field">
          <label for={id}>{t.coordinator}</label>
          <select
            id={id}
            value={coordinator}
            onChange={(event) => {
              chosen.value = event.currentTarget.value;
            }}
          >
            {coordinators.map((url) => (
              <option key={url}>{url}</option>
            ))}
          </select>
        </div>
      )}
      <div class="halves">{system === undefined ? [browser, command] : [command, browser]}</div>
      <p class="note">{nodeWords.trust}</p>
    </section>
  );
}
