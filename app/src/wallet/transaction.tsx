import type { JSX } from "preact";
import { href } from "../browser/place.ts";
import { transactionPage } from "../core/explorer.ts";
import { network } from "../data/network.ts";
import { Copy } from "../parts/copy.tsx";
import { walletWords as t } from "../text/wallet.ts";

/** The way to a transaction: in the network's explorer, and where it has none among what the account did. */
export function Transaction({ hash, from }: { readonly hash: string; readonly from: string | undefined }): JSX.Element {
  const page = transactionPage(network().explorer, hash);
  return (
    <small>
      {page === undefined ? (
        <a href={href("/activity", { about: from })}>{t.transaction}</a>
      ) : (
        <a href={page} target="_blank" rel="noopener noreferrer">
          {t.transaction}
        </a>
      )}{" "}
      <Copy text={hash} label={t.copyHash} />
    </small>
  );
}
