import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { shortHex } from "../core/format.ts";
import { network } from "../data/network.ts";
import { Mark } from "../parts/account.tsx";
import { Trouble } from "../parts/answer.tsx";
import { common } from "../text/common.ts";
import { walletWords as t } from "../text/wallet.ts";
import { pocketWords } from "../text/wallet-pocket.ts";
import { type BrowserWallet, findWallets } from "./announced.ts";
import { useWallet } from "./browser.ts";
import { Closed, type Connection, connection, use } from "./connection.ts";
import { inWords } from "./failure.ts";
import { MakePocket } from "./make-pocket.tsx";
import { ask, HEADING, type ModalProps } from "./modal.tsx";
import { listPockets, type Pocket } from "./pocket.ts";
import { accountOf } from "./pocket-account.ts";
import { RestorePocket } from "./restore-pocket.tsx";
import { useTrial } from "./trial.ts";

/** What the reader picked: an account, which is in use then, or a way to another dialog. */
type Pick = "account" | "make" | "restore";

interface WayProps {
  readonly name: string;
  readonly note?: string;
  readonly picture?: JSX.Element | null;
  readonly pick: () => void;
}

function Way({ name, note, picture = null, pick }: WayProps): JSX.Element {
  return (
    <li>
      <button type="button" onClick={pick}>
        {picture}
        <span>
          {name}
          {note === undefined ? null : <small>{note}</small>}
        </span>
      </button>
    </li>
  );
}

function Ways({ answer, close, why }: ModalProps<Pick> & { readonly why: unknown }): JSX.Element {
  const wallets = useSignal<readonly BrowserWallet[]>([]);
  const pockets = useSignal<readonly Pocket[]>([]);
  const busy = useSignal<string | undefined>(undefined);
  const failed = useSignal(why);
  useEffect(() => {
    void findWallets().then((found) => {
      wallets.value = found;
    });
    void listPockets().then((found) => {
      pockets.value = found.filter(({ trial }) => trial !== true);
    });
  }, []);
  const run = (said: string, connect: () => Promise<void>) => async () => {
    if (busy.value !== undefined) return;
    busy.value = said;
    failed.value = undefined;
    try {
      await connect();
      answer("account");
    } catch (error) {
      failed.value = error;
    } finally {
      busy.value = undefined;
    }
  };
  const usePocket = (pocket: Pocket): void => {
    use(accountOf(pocket));
    answer("account");
  };
  return (
    <>
      <h2 id={HEADING}>{t.choose}</h2>
      <ul class="wallets" aria-busy={busy.value !== undefined}>
        {wallets.value.map((wallet) => {
          const { id, icon } = wallet;
          const name = wallet.name || t.browserWallet;
          const picture = icon === undefined ? null : <img src={icon} alt="" />;
          const pick = run(t.confirmIn(name), () => useWallet(wallet, name));
          return <Way key={id} name={name} note={t.browserWalletNote} picture={picture} pick={pick} />;
        })}
        {pockets.value.map((pocket) => {
          const picture = <Mark address={pocket.address} />;
          const name = `${accountOf(pocket).name} ${shortHex(pocket.address)}`;
          return <Way key={pocket.address} name={name} picture={picture} pick={() => usePocket(pocket)} />;
        })}
        {network().faucet !== undefined ? (
          <Way name={t.trial} note={t.trialNote} pick={run(t.makingTrial, useTrial)} />
        ) : null}
        <Way name={pocketWords.make} note={pocketWords.makeNote} pick={() => answer("make")} />
        <Way name={pocketWords.restore} note={pocketWords.restoreNote} pick={() => answer("restore")} />
      </ul>
      <div role="status">{busy.value === undefined ? null : <p>{busy.value}</p>}</div>
      {failed.value === undefined ? null : <Trouble error={inWords(failed.value)} />}
      <div class="actions">
        <button type="button" class="button quiet" onClick={close}>
          {common.cancel}
        </button>
      </div>
    </>
  );
}

async function decide(why: unknown): Promise<void> {
  const pick = await ask<Pick>((modal) => <Ways {...modal} why={why} />);
  if (pick === "make") await ask(MakePocket);
  if (pick === "restore") await ask(RestorePocket);
}

let asking: Promise<void> | undefined;

/**
 * Asks which account to use. Whoever asks meanwhile gets the same answer.
 *
 * @param why What is wrong with the one before.
 */
export async function choose(why?: unknown): Promise<Connection> {
  asking ??= decide(why).finally(() => {
    asking = undefined;
  });
  await asking;
  if (connection.value === undefined) throw new Closed();
  return connection.value;
}
