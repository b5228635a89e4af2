import { signal } from "@preact/signals";
import type { JSX } from "preact";
import type { RunStep } from "../../../../worker-node/src/page/owner-view.ts";
import { Copy } from "../../parts/copy.tsx";
import { Section } from "../../parts/page.tsx";
import { QrCode } from "../../parts/qr.tsx";
import { save } from "../../parts/save.ts";
import { runWords as t } from "../../text/machine-run.ts";
import { setupWords } from "../../text/machine-setup.ts";
import { Do } from "./controls.tsx";

/** The line is on the screen only while the owner wants it there: customers look over shoulders. */
export const showsSheet = signal(false);

const toggle = (): void => {
  showsSheet.value = !showsSheet.value;
};

/** One page to print, for whoever goes from seat to seat. */
export function Sheet({ line }: { readonly line: string }): JSX.Element {
  const saveLine = (): void => save([new TextEncoder().encode(`${line}\n`)], "conun-seat.txt");
  return (
    <section class="setup sheet">
      <h2>{t.sheet}</h2>
      <ol>
        <li>{t.sheetProgram}</li>
        <li>{t.sheetChoose(setupWords.roleSeat)}</li>
        <li>{t.sheetLine(t.join)}</li>
      </ol>
      <p class="whole line">
        <code>{line}</code>
      </p>
      <QrCode text={line} label={t.lineCode} />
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

export function Cafe({ cafe: { line, isReachable } }: { readonly cafe: NonNullable<RunStep["cafe"]> }): JSX.Element {
  return (
    <Section title={t.seats} note={line === undefined ? t.seatsLater : t.seatsLead}>
      {line === undefined ? null : (
        <div class="setup">
          {isReachable ? null : <p class="notice stale">{t.noLan}</p>}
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
