import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { shortHex } from "../core/format.ts";
import { pocketWords as t } from "../text/wallet-pocket.ts";
import { Field } from "./field.tsx";
import { Form } from "./form.tsx";
import { ask, type ModalProps } from "./modal.tsx";
import { findPocket, type Key, unlock } from "./pocket.ts";

/** Asks for a pocket's passphrase until it is the right one. Throws Closed. */
export async function askPassphrase(address: string): Promise<Key> {
  const pocket = await findPocket(address);
  const open = (passphrase: string): Promise<Key | undefined> => unlock(pocket, passphrase).catch(() => undefined);
  return ask((modal: ModalProps<Key>) => <Unlock title={t.open(shortHex(pocket.address))} open={open} {...modal} />);
}

interface UnlockProps<T> extends ModalProps<T> {
  readonly title: string;
  /** Gives undefined for a wrong passphrase. */
  readonly open: (passphrase: string) => Promise<T | undefined>;
}

export function Unlock<T>({ title, open, answer, close }: UnlockProps<T>): JSX.Element {
  const passphrase = useSignal("");
  const wrong = useSignal(false);
  const run = async (): Promise<void> => {
    const key = await open(passphrase.value);
    wrong.value = key === undefined;
    if (key !== undefined) answer(key);
  };
  return (
    <Form title={title} act={t.openAct} busy={t.opening} run={run} close={close}>
      <Field
        label={t.passphrase}
        wrong={wrong.value ? t.wrongPassphrase : undefined}
        type="password"
        autocomplete="current-password"
        value={passphrase.value}
        onInput={(value) => {
          passphrase.value = value;
          wrong.value = false;
        }}
      />
    </Form>
  );
}
