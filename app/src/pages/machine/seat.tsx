import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { SeatStep } from "../../../../worker-node/src/page/owner-view.ts";
import { runWords as t } from "../../text/machine-run.ts";
import { setupWords } from "../../text/machine-setup.ts";
import { Join, pasted } from "./join.tsx";
import { Leave } from "./leave.tsx";
import { Reason } from "./reason.tsx";
import { Switches } from "./switches.tsx";

type Link = "off" | "seeks" | "fails" | "joined";

function linkOf({ state }: SeatStep): Link {
  if (state === undefined) return "off";
  if (state.code === "seeks-hub") return "seeks";
  return state.code === "wrong-code" || state.code === "no-hub" ? "fails" : "joined";
}

/** Connected or not, before all else. */
function Linked({ step }: { readonly step: SeatStep }): JSX.Element {
  const { hub, state } = step;
  const link = linkOf(step);
  if (state === undefined || link === "seeks") {
    return (
      <div class="notice stale unjoined">
        <h2>{link === "seeks" ? t.seeksHub : t.notJoined}</h2>
        <p>{link === "seeks" ? t.hubAt(hub) : t.isOff}</p>
      </div>
    );
  }
  if (link === "joined") {
    return (
      <div class="notice joined">
        <h2>{t.joined}</h2>
        {state.code === "computes" ? null : (
          <p>
            <Reason of={{ code: state.code, what: state.text, todo: "" }} />
          </p>
        )}
        <p>
          {t.seatLead} {t.seatSchedule}
        </p>
      </div>
    );
  }
  return (
    <div class="notice trouble unjoined">
      <h2>{t.notJoined}</h2>
      <p>{state.code === "wrong-code" ? t.wrongLine : t.noHub(hub)}</p>
      <details>
        <summary>{setupWords.details}</summary>
        <p lang="en">{state.text}</p>
      </details>
    </div>
  );
}

/** A machine that computes for another. */
export function Seat({ step }: { readonly step: SeatStep }): JSX.Element {
  const link = linkOf(step);
  useEffect(() => {
    if (link === "joined") pasted.value = "";
  }, [link]);
  return (
    <section class="setup">
      <div role="status">
        <Linked step={step} />
      </div>
      {link === "fails" ? <Join /> : null}
      <Switches of={step} />
      {link === "fails" ? null : (
        <details>
          <summary>{t.otherLine}</summary>
          <Join />
        </details>
      )}
      <Leave label={t.leave} note={t.leaveNote} />
    </section>
  );
}
