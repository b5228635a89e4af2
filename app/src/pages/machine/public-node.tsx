import type { JSX } from "preact";
import type { NodeAccount, PublicNode, SeatStep } from "../../../../worker-node/src/page/owner-view.ts";
import { Copy } from "../../parts/copy.tsx";
import { Facts, Section } from "../../parts/page.tsx";
import { joinWords as t } from "../../text/machine-join.ts";
import { runWords } from "../../text/machine-run.ts";
import { setupWords } from "../../text/machine-setup.ts";
import { nodeWords } from "../../text/node.ts";
import { Do } from "./controls.tsx";
import { Reason } from "./reason.tsx";
import { Rests, Switches } from "./switches.tsx";
import { conText, timeText } from "./told.ts";

function State({ step: { hub, state } }: { readonly step: SeatStep }): JSX.Element {
  const coordinator = <p class="whole">{runWords.hubAt(hub)}</p>;
  if (state === undefined || state.code === "seeks-hub") {
    return (
      <div class="notice stale unjoined">
        <h2>{state === undefined ? runWords.isOff : nodeWords.connecting}</h2>
        {coordinator}
      </div>
    );
  }
  if (state.code === "no-hub") {
    return (
      <div class="notice trouble unjoined">
        <h2>{runWords.notJoined}</h2>
        <p>{t.retries}</p>
        {coordinator}
        <details>
          <summary>{setupWords.details}</summary>
          <p lang="en">{state.text}</p>
        </details>
      </div>
    );
  }
  return (
    <div class="notice joined">
      <h2>{t.joined}</h2>
      {/* The node's own words for this advise a flag of the command. */}
      <p>
        {state.code === "unknown" ? t.cannotTell : <Reason of={{ code: state.code, what: state.text, todo: "" }} />}
      </p>
      {coordinator}
    </div>
  );
}

function Account({ of: account }: { readonly of: NodeAccount }): JSX.Element {
  return (
    <>
      {account.isExcluded ? <p class="notice trouble">{nodeWords.excluded}</p> : null}
      {account.isPayoutBlocked ? <p class="notice stale">{nodeWords.blocked}</p> : null}
      <Facts
        of={[
          [t.pending, conText(account.pending)],
          [t.earned, conText(account.earned)],
          [nodeWords.heldBack, conText(account.heldBack)],
          [nodeWords.due, conText(account.due)],
          [nodeWords.paid, conText(account.paid)],
        ]}
      />
      <p class="note">
        {t.figuresOf(timeText(account.at))}{" "}
        {nodeWords.terms(account.sharePercent, account.holdBackPercent, account.holdBackDays)} {nodeWords.trust}
      </p>
    </>
  );
}

/** A node of a public fleet: its state and switches, then its pay. */
export function PublicFleetNode({ step, node }: { readonly step: SeatStep; readonly node: PublicNode }): JSX.Element {
  const { running, paused, withMachine } = step;
  const { account, address, keyFolder, rests } = node;
  return (
    <>
      <section class="setup">
        <div role="status">
          <State step={step} />
        </div>
        {running && !paused ? (
          <p>
            {runWords.onLead} {withMachine ? runWords.startsWithMachine : runWords.endsWithMachine}
          </p>
        ) : null}
        {running && !paused && rests !== undefined ? <Rests anywayUntil={rests.anywayUntil} /> : null}
        <Switches of={step} />
      </section>
      <Section title={t.earnings}>
        <div class="setup">
          {account === undefined ? <p class="note">{t.noFigures}</p> : <Account of={account} />}
          {address === undefined ? null : (
            <p class="whole">
              {t.paidAt} <code>{address}</code> <Copy text={address} />
            </p>
          )}
          <p class="whole">
            <strong>{t.backUp}</strong> <code>{keyFolder}</code> <Copy text={keyFolder} />
          </p>
          <p class="note">{t.backUpNote}</p>
          <p class="way-back">
            <Do kind="plain" label={t.leave} request={{ act: "leave" }} />
            <span class="below">{t.leaveNote}</span>
          </p>
        </div>
      </Section>
    </>
  );
}
