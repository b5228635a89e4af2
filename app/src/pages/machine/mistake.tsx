import type { JSX } from "preact";
import type { MistakeStep } from "../../../../worker-node/src/page/owner-view.ts";
import { settingsWords as t } from "../../text/machine-settings.ts";
import { riskText } from "./run.tsx";

/** Names a mistake in the configuration, and says where to correct it. */
export function Mistake({ step: { problem, atRisk, settings } }: { readonly step: MistakeStep }): JSX.Element {
  return (
    <section class="setup">
      <div class="notice trouble" role="alert">
        <h2>{t.mistake}</h2>
        <p lang="en">{problem}</p>
        <p>
          {t.mistakeLead} {settings === undefined ? t.correctFile : t.correctHere}
        </p>
        {atRisk === undefined ? null : <p>{riskText(atRisk)}</p>}
      </div>
    </section>
  );
}
