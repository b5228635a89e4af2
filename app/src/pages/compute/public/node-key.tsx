import type { JSX } from "preact";
import { go } from "../../../browser/place.ts";
import { Account } from "../../../parts/account.tsx";
import { Copy } from "../../../parts/copy.tsx";
import { Section } from "../../../parts/page.tsx";
import { nodeWords as t } from "../../../text/node.ts";
import { pocketWords } from "../../../text/wallet-pocket.ts";
import { Act } from "../../../wallet/act.tsx";
import { use } from "../../../wallet/connection.ts";
import type { Pocket } from "../../../wallet/pocket.ts";
import { accountOf } from "../../../wallet/pocket-account.ts";

/** The account that the node is paid to: how to spend from it, and how to keep it. */
export function NodeKey({ pocket }: { readonly pocket: Pocket }): JSX.Element {
  const { address } = pocket;
  const openWithKey = (path: string) => (): void => {
    use(accountOf(pocket));
    go(path);
  };
  const backUp = async (): Promise<void> => (await import("../../../wallet/pocket-care.tsx")).showBackup(address);
  return (
    <Section title={pocketWords.nodeName} note={t.trust}>
      <p>
        <Account address={address} /> <Copy text={address} />
      </p>
      <p class="actions">
        <button type="button" class="button quiet" onClick={openWithKey("/new")}>
          {t.spend}
        </button>
        <button type="button" class="button quiet" onClick={openWithKey("/me")}>
          {t.balance}
        </button>
        <Act kind="button quiet" label={t.backUp} run={backUp} />
      </p>
      <p class="note">
        {pocketWords.care} {pocketWords.noPassphrase}
      </p>
    </Section>
  );
}
