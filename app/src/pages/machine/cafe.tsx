import { signal } from "@preact/signals";
import type { JSX } from "preact";
import type { Cafe as Hub } from "../../../../worker-node/src/page/owner-view.ts";
import { LAUNCHERS } from "../../core/earn/launchers.ts";
import { Copy } from "../../parts/copy.tsx";
import { Section } from "../../parts/page.tsx";
import { QrCode } from "../../parts/qr.tsx";
import { save } from "../../parts/save.ts";
import { joinWords } from "../../text/machine-join.ts";
import { runWords as t } from "../../text/machine-run.ts";
import { setupWords } from "../../text/machine-setup.ts";
import { Do } from "./controls.tsx";
import { Reach } from "./reach.tsx";

/** The line is on the screen only while the owner wants it there: customers look over shoulders. */
export const showsSheet = signal(false);

const toggle = (): void => {
  showsSheet.value = !showsSheet.value;
};

/** One page to print, for whoever goes from seat to seat. */
export function Sheet({ cafe, line }: { readonly cafe: Hub; readonly line: string }): JSX.Element {
  const saveLine = (): void => save([new TextEncoder().encode(`${line}\n`)], "conun-seat.txt");
  return (
    <section class="setup sheet">
      <h2>{t.sheet}</h2>
      <Reach of={cafe} />
      <ol>
        <li>{t.sheetCopy(t.saveLine)}</li>
        <li>{t.sheetProgram(LAUNCHERS["win-x64"], LAUNCHERS["darwin-arm64"], LAUNCHERS["linux-x64"])}</li>
        <li>{t.sheetLine(joinWords.hasFile, t.join)}</li>
      </ol>
      <p class="whole line">
        <code>{line}</code>
      </p>
      <QrCode text={line} label={t.lineCode} />
      <p class="note">{t.sheetQr}</p>
      <p>{t.sheetCare}</p>
      <div class="actions">
        <button type="button" class="button" onClick={() => print()}>
          {t.print}
        </button>
        <button type="button" class="button quiet" onClick={saveLine}>
          {t.saveLine}
        </button>
        <Copy text={line} />
        <button type="button" class="plain" onClick={toggle}>
          {t.closeSheet}
        </button>
      </div>
    </section>
  );
}

export function Cafe({ cafe }: { readonly cafe: Hub }): JSX.Element {
  const { line, address } = cafe;
  return (
    <Section title={t.seats} note={line === undefined ? t.seatsLater : t.seatsLead}>
      {/* A hub that is off looks for its private address when it starts. */}
      {line === undefined && address.reach === "own" ? null : (
        <div class="setup">
          <Reach of={cafe} />
        </div>
      )}
      {line === undefined ? null : (
        <div class="setup">
          <p>
            <button type="button" class="button" onClick={toggle}>
              {t.showSheet}
            </button>
          </p>
          <details>
            <summary>{t.newCode}</summary>
            <p>{t.newCodeLead}</p>
            <Do
              kind="button quiet"
              label={t.doNewCode}
              request={{ act: "newCode" }}
              busy={setupWords.busy}
              done={toggle}
            />
          </details>
        </div>
      )}
    </Section>
  );
}
