import type { JSX } from "preact";
import { network } from "../../data/network.ts";
import { meWords as t } from "../../text/me.ts";
import { Act } from "../../wallet/act.tsx";

/** For whoever has no account yet: one click where there is something to try with, else the choice. */
export function Start(): JSX.Element {
  const isTest = network().faucet !== undefined;
  const choose = async (): Promise<void> => (await import("../../wallet/connected.ts")).change();
  const start = async (): Promise<void> => (await import("../../wallet/trial.ts")).useTrial();
  return (
    <div class="notice empty start">
      <h2>{t.startTitle}</h2>
      <p>{t.startLead}</p>
      <div class="actions">
        {isTest ? <Act label={t.tryIt} run={start} /> : null}
        <Act kind={isTest ? "button quiet" : "button"} label={t.choose} run={choose} />
      </div>
      {isTest ? <p class="note">{t.tryNote}</p> : null}
    </div>
  );
}
