import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { pocketWords as t } from "../text/wallet-pocket.ts";
import { Field } from "./field.tsx";

/** Characters of a passphrase at least. */
const SHORTEST = 8;

export interface NewPassphrase {
  readonly fields: JSX.Element;
  /** The passphrase; undefined where it will not do, and the fields say why. */
  take(): string | undefined;
}

/** A passphrase that somebody chooses: typed twice, and seen if they want, for a slip would lock them out. */
export function useNewPassphrase(note = t.newPassphraseNote): NewPassphrase {
  const first = useSignal("");
  const second = useSignal("");
  const isShown = useSignal(false);
  const tried = useSignal(false);
  const isShort = (): boolean => first.value.length < SHORTEST;
  const differs = (): boolean => first.value !== second.value;
  const typed = (into: typeof first) =>
    ({
      type: isShown.value ? "text" : "password",
      autocomplete: "new-password",
      value: into.value,
      onInput: (value: string): void => {
        into.value = value;
        tried.value = false;
      },
    }) as const;
  return {
    fields: (
      <>
        <Field
          label={t.newPassphrase}
          note={note}
          wrong={tried.value && isShort() ? t.short : undefined}
          {...typed(first)}
        />
        <Field label={t.again} wrong={tried.value && differs() ? t.differs : undefined} {...typed(second)} />
        <p>
          <label>
            <input
              type="checkbox"
              checked={isShown.value}
              onChange={(event) => {
                isShown.value = event.currentTarget.checked;
              }}
            />{" "}
            {t.show}
          </label>
        </p>
      </>
    ),
    take() {
      tried.value = true;
      return isShort() || differs() ? undefined : first.value;
    },
  };
}
