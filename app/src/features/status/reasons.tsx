import type { WaitingReason } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { causeWords, statusWords as t } from "../../text/status.ts";
import "./reasons.css";

const MOST_NAMES = 4;

/** The first few names, and how many more there are. */
export function namesText(names: readonly string[]): string {
  const more = names.length - MOST_NAMES;
  return (more > 1 ? [...names.slice(0, MOST_NAMES), t.others(String(more))] : names).join(", ");
}

/** Why a job's tasks wait, by machine. */
export function Reasons({ of }: { readonly of: readonly WaitingReason[] }): JSX.Element | null {
  if (of.length === 0) return null;
  return (
    <dl class="waiting-reasons">
      <dt>{t.why}</dt>
      {of.map(({ cause, machines, users, detail }) => (
        <dd key={`${cause} ${machines[0]}`}>
          {machines.length === 0 ? null : <b>{namesText(machines)}: </b>}
          {cause === "busy" && users.length > 0 ? t.busyFor(users.join(", ")) : causeWords[cause]}
          {/* A budget's figures are in CON. */}
          {detail === undefined || cause === "budget" ? null : <span lang="en"> ({detail})</span>}
        </dd>
      ))}
    </dl>
  );
}
