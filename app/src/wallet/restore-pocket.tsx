import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useId, useRef } from "preact/hooks";
import { pocketWords as t } from "../text/wallet-pocket.ts";
import { use } from "./connection.ts";
import { Field } from "./field.tsx";
import { Form } from "./form.tsx";
import type { ModalProps } from "./modal.tsx";
import { useNewPassphrase } from "./new-passphrase.tsx";
import { type Key, keep, keyOfWords, listPockets, readKeystore, seal } from "./pocket.ts";
import { accountOf } from "./pocket-account.ts";

/** Bytes of a backup file at most; such files have less than one thousand. */
const MOST = 100_000;

/** Brings a pocket back from its words, under a new passphrase, or from its file, under that of the file. */
export function RestorePocket({ answer, close }: ModalProps<void>): JSX.Element {
  const words = useSignal("");
  const file = useSignal<File | undefined>(undefined);
  const passphrase = useSignal("");
  const chosen = useNewPassphrase();
  const wrong = useSignal<{ readonly words?: string; readonly file?: string; readonly passphrase?: string }>({});
  const id = useId();
  const chooser = useRef<HTMLInputElement>(null);
  const read = async (): Promise<Key | undefined> => {
    if (file.value === undefined) {
      const key = await keyOfWords(words.value);
      if (key === undefined) wrong.value = { words: t.wordsWrong };
      return key;
    }
    const { isKeystoreJson } = await import("../data/ethers.ts");
    const text = file.value.size > MOST ? "" : await file.value.text();
    if (!isKeystoreJson(text)) {
      wrong.value = { file: t.fileWrong };
      return undefined;
    }
    return readKeystore(text, passphrase.value).catch(() => {
      wrong.value = { passphrase: t.wrongPassphrase };
      return undefined;
    });
  };
  const restore = async (): Promise<void> => {
    wrong.value = {};
    const key = await read();
    // Under a passphrase the node could not sign, and would lose its record.
    if ((await listPockets()).some(({ address, node }) => node && address === key?.address)) {
      wrong.value = { words: t.nodeIsHere };
      return;
    }
    const secret = file.value === undefined ? chosen.take() : passphrase.value;
    if (key === undefined || secret === undefined) return;
    const pocket = await seal(key, secret);
    await keep(pocket, key);
    use(accountOf(pocket));
    answer();
  };
  return (
    <Form title={t.restore} act={t.finish} busy={t.opening} run={restore} close={close}>
      <div class="field">
        <label for={`${id}-words`}>{t.wordsField}</label>
        <textarea
          id={`${id}-words`}
          rows={3}
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          value={words.value}
          aria-invalid={wrong.value.words !== undefined}
          onInput={(event) => {
            words.value = event.currentTarget.value;
            // What was entered last counts.
            file.value = undefined;
            wrong.value = {};
            if (chooser.current !== null) chooser.current.value = "";
          }}
        />
        {wrong.value.words === undefined ? null : (
          <p class="wrong" role="alert">
            {wrong.value.words}
          </p>
        )}
      </div>
      <div class="field">
        <label for={`${id}-file`}>{t.orFile}</label>
        <input
          ref={chooser}
          id={`${id}-file`}
          type="file"
          accept=".json,application/json"
          onChange={(event) => {
            file.value = event.currentTarget.files?.[0];
          }}
        />
        {wrong.value.file === undefined ? null : (
          <p class="wrong" role="alert">
            {wrong.value.file}
          </p>
        )}
      </div>
      {file.value === undefined ? (
        chosen.fields
      ) : (
        <Field
          label={t.filePassphrase}
          wrong={wrong.value.passphrase}
          type="password"
          autocomplete="current-password"
          value={passphrase.value}
          onInput={(value) => {
            passphrase.value = value;
          }}
        />
      )}
    </Form>
  );
}
