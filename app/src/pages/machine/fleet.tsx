import type { JSX } from "preact";
import type { SeatRow } from "../../../../worker-node/src/page/machine-report.ts";
import { Section } from "../../parts/page.tsx";
import { machineWords as t } from "../../text/machine.ts";
import { Bars } from "./bars.tsx";
import { Do } from "./controls.tsx";
import { owner } from "./owner.ts";
import { Reason } from "./reason.tsx";
import { conText, timeText } from "./told.ts";

function Seat({
  of: { name, isOwn, group, reason, running, absentSince, outAs, days },
}: {
  readonly of: SeatRow;
}): JSX.Element {
  return (
    <tr>
      <td data-name={t.machine}>
        <span>
          <bdi>{isOwn ? t.title : name}</bdi>
          <span class="below">{group}</span>
        </span>
      </td>
      <td data-name={t.now}>
        <span class={outAs === undefined ? "" : "is-out"}>
          {reason === undefined ? (
            <span class="computes">{running === 0 ? t.waitsForWork : t.computes(running)}</span>
          ) : (
            <Reason of={reason} />
          )}
          {absentSince === undefined ? null : <span class="below">{t.absentSince(timeText(absentSince))}</span>}
          {outAs === undefined || owner.value === "reader" ? null : (
            <span class="below">
              <Do kind="plain" label={t.admit} request={{ act: "admit", seat: outAs }} />
            </span>
          )}
        </span>
      </td>
      <td data-name={t.earned} class="figure">
        <div>
          <span class="amount">{conText(days.reduce((sum, con) => sum + con, 0))}</span>
          <Bars of={days.map((con, at) => ({ name: t.daysAgo(days.length - 1 - at), con }))} />
        </div>
      </td>
    </tr>
  );
}

/** The machines that compute for this one. */
export function Fleet({ seats }: { readonly seats: readonly SeatRow[] }): JSX.Element {
  return (
    <Section
      title={t.fleet(seats.filter(({ reason }) => reason === undefined).length, seats.length)}
      note={t.fleetNote}
    >
      <table class="table">
        <thead>
          <tr>
            <th scope="col">{t.machine}</th>
            <th scope="col">{t.now}</th>
            <th scope="col" class="figure">
              {t.earned}
            </th>
          </tr>
        </thead>
        <tbody>
          {seats.map((seat) => (
            <Seat key={seat.name} of={seat} />
          ))}
        </tbody>
      </table>
    </Section>
  );
}
