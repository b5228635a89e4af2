import type { JSX } from "preact";
import { Trouble } from "../../../parts/answer.tsx";
import { useLater } from "../../../parts/later.ts";
import { offerWords as t } from "../../../text/front-offers.ts";
import landscape from "./landscape.webp";
import "./lie.css";

/** Invites to the game. Until somebody plays it shows a photograph of the landscape, and has none of the game's code. */
export function Lie(): JSX.Element {
  const { loaded, error, load } = useLater(() => import("./game.tsx"));
  return (
    <section class="lie">
      <h2>{t.lie}</h2>
      {loaded === undefined ? (
        <>
          {/* biome-ignore lint/a11y/useKeyWithClickEvents: keyboards have the button beside it */}
          <img src={landscape} alt={t.landscape} width="720" height="480" loading="lazy" onClick={load} />
          <div>
            <p>{t.lieLead}</p>
            {error === undefined ? null : <Trouble error={error} />}
            <button type="button" class="button" onClick={load}>
              {t.play}
            </button>
          </div>
        </>
      ) : (
        <loaded.Game />
      )}
    </section>
  );
}
