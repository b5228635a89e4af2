import type { JSX } from "preact";
import { common } from "../text/common.ts";
import { pocketWords as t } from "../text/wallet-pocket.ts";
import { Backup } from "./backup.tsx";
import { leave } from "./connected.ts";
import { Form } from "./form.tsx";
import { ask, HEADING, type ModalProps } from "./modal.tsx";
import { findPocket, removePocket, unlock } from "./pocket.ts";
import { askPassphrase } from "./unlock-pocket.tsx";

/** Shows a pocket's backup again, to whoever knows its passphrase if it has one. Throws Closed in the end. */
export async function showBackup(address: string): Promise<void> {
  const pocket = await findPocket(address);
  const key = await (pocket.node ? unlock(pocket, "") : askPassphrase(address));
  const words = ("mnemonic" in key ? key.mnemonic?.phrase.split(" ") : undefined) ?? [];
  await ask<void>(function Again({ close }: ModalProps<void>): JSX.Element {
    return (
      <>
        <h2 id={HEADING}>{t.backup}</h2>
        <Backup words={words} pocket={pocket} />
        <div class="actions">
          <button type="button" class="button" onClick={close}>
            {common.close}
          </button>
        </div>
      </>
    );
  });
}

/** Deletes a pocket's key from the browser, once the reader knows what that means. */
export async function forget(address: string): Promise<void> {
  await ask<void>(function Forget({ answer, close }: ModalProps<void>): JSX.Element {
    const run = async (): Promise<void> => {
      await removePocket((await findPocket(address)).address);
      leave();
      answer();
    };
    return (
      <Form title={t.removeTitle} act={t.removeAct} run={run} close={close}>
        <p>{t.removeLead}</p>
      </Form>
    );
  });
}
