import type { ComponentChildren, JSX } from "preact";
import type { NodeAccount, PublicNode, SeatStep } from "../../../../worker-node/src/page/owner-view.ts";
import { Copy } from "../../parts/copy.tsx";
import { Facts, Section } from "../../parts/page.tsx";
import { joinWords as t } from "../../text/machine-join.ts";
import { runWords } from "../../text/machine-run.ts";
import { setupWords } from "../../text/machine-setup.ts";
import { nodeWords } from "../../text/node.ts";
import { Leave } from "./leave.tsx";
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
      {state.code === "computes" ? null : (
        <p>
          {state.code === "unknown" ? t.cannotTell : <Reason of={{ code: state.code, what: state.text, todo: "" }} />}
        </p>
      )}
      {coordinator}
    </div>
  );
}

export function Account({ of: account }: { readonly of: NodeAccount }): JSX.Element {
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

/** A node's pay, and the key that receives it. */
function Pay({ of: { account, address, keyFolder } }: { readonly of: PublicNode }): JSX.Element {
  return (
    <>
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
    </>
  );
}

/** A public fleet that the machine no longer works for. */
export function LeftFleet({ of: node }: { readonly of: PublicNode }): JSX.Element {
  return (
    <Section title={t.earningsAt(node.url)}>
      <div class="setup">
        <p>{t.stillPaid}</p>
        <Pay of={node} />
      </div>
    </Section>
  );
}

/** A node of a public fleet: its state and switches, then `children`, then its pay. */
export function PublicFleetNode({
  step,
  node,
  children,
}: {
  readonly step: SeatStep;
  readonly node: PublicNode;
  readonly children: ComponentChildren;
}): JSX.Element {
  const { running, paused, withMachine } = step;
  const { account, keyFolder, rests } = node;
  const unpaid = account === undefined ? 0 : account.pending + account.heldBack + account.due;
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
      {children}
      <Section title={t.earnings}>
        <div class="setup">
          <Pay of={node} />
          <Leave label={t.leave} note={t.leaveNote(conText(unpaid), keyFolder)} />
        </div>
      </Section>
    </>
  );
}
