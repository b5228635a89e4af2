import type { JSX } from "preact";
import type { Cafe } from "../../../../worker-node/src/page/owner-view.ts";
import { runWords as t } from "../../text/machine-run.ts";
import { Busy, Do } from "./controls.tsx";

function Others({ of: { others } }: { readonly of: Cafe }): JSX.Element {
  return (
    <div class="addresses">
      {others.map(({ host, reach }) => (
        <p key={host}>
          <Do kind="button quiet" label={t.useAddress(host)} request={{ act: "listenAt", host }} />
          <span class="below">{t[`reach ${reach}`]}</span>
        </p>
      ))}
      <Busy with="listenAt" />
    </div>
  );
}

/** Whether seats get at this machine, and at which other addresses they could. */
export function Reach({ of: cafe }: { readonly of: Cafe }): JSX.Element {
  const { address, others } = cafe;
  if (address.reach === "own") {
    return (
      <div class="notice stale">
        <p>
          <strong>{t.unreachable}</strong> {others.some(({ reach }) => reach === "private") ? t.chooseLan : t.noLan}
        </p>
        <Others of={cafe} />
      </div>
    );
  }
  return (
    <details class="addresses">
      <summary>{t.hubAddress(address.host)}</summary>
      <p>{t.otherAddress}</p>
      <Others of={cafe} />
    </details>
  );
}
