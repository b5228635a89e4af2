import type { Address } from "@conun/sdk";
import type { ComponentChildren, JSX } from "preact";
import { votes as t } from "../../text/economy/votes.ts";
import { account, signer } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import "./votes.css";

/** What is about the reader's own account; where none is chosen yet, a way to choose one. */
export function Mine({
  note = t.connectNote,
  children,
}: {
  readonly note?: string;
  readonly children: (address: Address) => ComponentChildren;
}): JSX.Element {
  const used = account.value;
  if (used !== undefined) return <>{children(used.address)}</>;
  return (
    <p class="mine">
      <Act kind="button quiet small" label={t.connect} run={signer} /> <span class="note">{note}</span>
    </p>
  );
}
