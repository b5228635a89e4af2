import type { JSX } from "preact";
import { toNumber } from "../../core/format.ts";
import { isMuch } from "../../core/holdings.ts";
import { network } from "../../data/network.ts";
import { Section } from "../../parts/page.tsx";
import { pocketWords as t } from "../../text/wallet-pocket.ts";
import { Act } from "../../wallet/act.tsx";
import type { Connection } from "../../wallet/connection.ts";
import { isOpen } from "../../wallet/pocket.ts";

const care = () => import("../../wallet/pocket-care.tsx");

/** What keeps a pocket safe; and a word of warning where there is more in it than a browser should hold. */
export function Pocket({ of, free }: { readonly of: Connection; readonly free: bigint }): JSX.Element {
  const { address, node } = of;
  const lockState = isOpen(address) ? t.isOpen : t.isLocked;
  const lock = async (): Promise<void> => (await import("../../wallet/connected.ts")).lock();
  return (
    <Section title={t.name} note={t.care}>
      {isMuch(toNumber(free), network().price) ? <p class="notice stale">{t.much}</p> : null}
      <p>{node ? t.noPassphrase : lockState}</p>
      <p class="actions">
        {isOpen(address) && !node ? <Act kind="button quiet small" label={t.lock} run={lock} /> : null}
        <Act kind="button quiet small" label={t.backup} run={async () => (await care()).showBackup(address)} />
        <Act kind="button quiet small" label={t.remove} run={async () => (await care()).forget(address)} />
      </p>
    </Section>
  );
}
