import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { titleOf } from "../../core/economy/vote.ts";
import { day } from "../../core/format.ts";
import type { Decision, Decisions } from "../../data/economy/votes.ts";
import { votes as t } from "../../text/economy/votes.ts";
import { language } from "../../text/language.ts";
import { account } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { held, Text } from "./inputs.tsx";

interface MoveProps {
  readonly of: Decisions;
  readonly done: () => void;
}

/** What can be done with a proposal that won: anybody moves it on, the council may stop it. */
export function Move({ of: { proposals, veto, now }, done }: MoveProps): JSX.Element | null {
  const proposal = proposals[0];
  if (proposal === undefined || (proposal.state !== "succeeded" && proposal.state !== "queued")) return null;
  const isQueued = proposal.state === "queued";
  const isReady = !isQueued || (proposal.readyAt ?? 0) <= now;
  const [act, note] = isQueued ? [t.execute, t.executeNote] : [t.queue, t.queueNote];
  const move = () =>
    approve({ title: act, lines: [[t.about, titleOf(proposal.description).title]], note, act }, async ({ client }) => {
      const { executeProposal, queueProposal } = await import("@conun/sdk/economy");
      return (isQueued ? executeProposal : queueProposal)(client, { proposal });
    });
  const isCouncil = veto !== undefined && account.value?.address.toLowerCase() === veto.council.toLowerCase();
  return (
    <>
      <p>{note}</p>
      <p class="actions">
        <Act label={act} disabled={!isReady} run={move} done={done} />
      </p>
      {isCouncil && isQueued && now <= veto.until ? <Stop of={proposal} done={done} /> : null}
    </>
  );
}

/** The council's veto, with the reason that everybody reads. */
function Stop({ of: proposal, done }: { readonly of: Decision; readonly done: () => void }): JSX.Element {
  const reason = useSignal("");
  const stop = () =>
    approve(
      {
        title: t.vetoTitle,
        lines: [
          [t.about, titleOf(proposal.description).title],
          [t.vetoReason, reason.value],
        ],
        act: t.vetoAct,
      },
      async ({ client }) =>
        (await import("@conun/sdk/economy")).vetoProposal(client, { proposal, reason: reason.value.trim() }),
    );
  return (
    <div class="form">
      <Text label={t.vetoReason} {...held(reason)} />
      <Act kind="button quiet" label={t.vetoAct} disabled={reason.value.trim() === ""} run={stop} done={done} />
    </div>
  );
}

/** Until when the council can stop what votes decide. */
export function VetoNote({ of: { veto, now } }: { readonly of: Decisions }): JSX.Element | null {
  if (veto === undefined) return null;
  return <p class="note">{now > veto.until ? t.vetoOver : t.veto(day(veto.until, language.value))}</p>;
}
