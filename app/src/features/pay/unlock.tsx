import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useEffect } from "preact/hooks";
import { masterKey } from "../../data/pay/keys.ts";
import { useBooks } from "../../data/pay/use-books.ts";
import { Loading } from "../../parts/answer.tsx";
import { Page } from "../../parts/page.tsx";
import { vaultWords as t } from "../../text/pay/vault.ts";
import { Act } from "../../wallet/act.tsx";
import { Form } from "../../wallet/form.tsx";
import { ask, type ModalProps } from "../../wallet/modal.tsx";
import { useNewPassphrase } from "../../wallet/new-passphrase.tsx";
import { Unlock } from "../../wallet/unlock-pocket.tsx";
import { Problem, useTask } from "./task.tsx";
import { createVault, eraseVault, isLocked, unlockVault, vaultState } from "./vault.ts";
import "./pay.css";

function ChoosePassphrase({ answer, close }: ModalProps<void>): JSX.Element {
  const passphrase = useNewPassphrase(t.passphraseNote);
  const isWaived = useSignal(false);
  const run = async (): Promise<void> => {
    const chosen = isWaived.value ? "" : passphrase.take();
    if (chosen === undefined) return;
    await createVault(chosen);
    answer();
  };
  return (
    <Form title={t.protect} act={t.save} busy={t.encrypting} run={run} close={close}>
      <p>{t.protectLead}</p>
      {isWaived.value ? null : passphrase.fields}
      <p>
        <label>
          <input
            type="checkbox"
            checked={isWaived.value}
            onChange={(event) => (isWaived.value = event.currentTarget.checked)}
          />{" "}
          {t.waive}
        </label>
      </p>
    </Form>
  );
}

/** Has the reader choose or type the passphrase of the payment keys, unless they are open. Throws Closed. */
export async function openVault(): Promise<void> {
  if ((await vaultState()) === "missing") await ask(ChoosePassphrase);
  if ((await vaultState()) === "open") return;
  await ask((modal: ModalProps<true>) => (
    <Unlock title={t.unlockTitle} open={async (typed) => (await unlockVault(typed)) || undefined} {...modal} />
  ));
}

const askToErase = (): Promise<void> =>
  ask(({ answer, close }: ModalProps<void>) => (
    <Form title={t.forgotten} act={t.erase} run={() => eraseVault().then(() => answer())} close={close}>
      <p>{t.eraseNote}</p>
    </Form>
  ));

function Locked(): JSX.Element {
  const task = useTask();
  const { data: state } = useBooks(vaultState);
  useEffect(() => task.run(openVault), []);
  return (
    <>
      <p>{state === "missing" ? t.protectLead : t.locked}</p>
      <Problem error={task.failed} />
      <button type="button" class="button" onClick={() => task.run(openVault)}>
        {state === "missing" ? t.protect : t.unlockTitle}
      </button>
      {state === "locked" ? <Act kind="plain" label={t.forgotten} run={askToErase} /> : null}
    </>
  );
}

interface UnlockedProps {
  readonly title: string;
  /** What can be done without the keys. */
  readonly meanwhile?: ComponentChildren;
  readonly children: ComponentChildren;
}

/** Shows a page of channels or terminals once their keys are open. */
export function Unlocked({ title, meanwhile, children }: UnlockedProps): JSX.Element {
  const { data: locked, error } = useBooks(isLocked, [masterKey.value]);
  if (locked === false) return <>{children}</>;
  if (locked === undefined) {
    return <Page title={title}>{error === undefined ? <Loading /> : <Problem error={error} />}</Page>;
  }
  return (
    <Page title={title}>
      <div class="pay-column">
        <Locked />
        {meanwhile}
      </div>
    </Page>
  );
}
