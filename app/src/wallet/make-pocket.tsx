import { useSignal } from "@preact/signals";
import type { HDNodeWallet } from "ethers";
import type { JSX } from "preact";
import { pocketWords as t } from "../text/wallet-pocket.ts";
import { Backup } from "./backup.tsx";
import { use } from "./connection.ts";
import { Field } from "./field.tsx";
import { Form } from "./form.tsx";
import type { ModalProps } from "./modal.tsx";
import { useNewPassphrase } from "./new-passphrase.tsx";
import { keep, newKey, type Pocket, seal } from "./pocket.ts";
import { accountOf } from "./pocket-account.ts";

interface Made {
  readonly key: HDNodeWallet;
  readonly pocket: Pocket;
}

/** Two different places among the words, in their order. */
function somePlaces(count: number): readonly number[] {
  const [first = 0, second = 0] = crypto.getRandomValues(new Uint8Array(2));
  const one = first % count;
  const other = (one + 1 + (second % (count - 1))) % count;
  return [one, other].sort((a, b) => a - b);
}

/**
 * Makes a pocket, from nothing to the first sight of its address: passphrase, backup, and the proof that the backup was
 * taken. Only then is it kept, so that no money ever goes to a pocket without one.
 */
export function MakePocket({ answer, close }: ModalProps<void>): JSX.Element {
  const step = useSignal<"passphrase" | "backup" | "check">("passphrase");
  const made = useSignal<Made | undefined>(undefined);
  if (made.value === undefined || step.value === "passphrase") {
    const next = (key: Made): void => {
      made.value = key;
      step.value = "backup";
    };
    return <ChoosePassphrase key="passphrase" next={next} close={close} />;
  }
  const { key, pocket } = made.value;
  const words = key.mnemonic?.phrase.split(" ") ?? [];
  if (step.value === "backup") {
    const next = (): void => {
      step.value = "check";
    };
    return (
      <Form key="backup" title={t.words} act={t.written} run={next} close={close}>
        <Backup words={words} pocket={pocket} />
      </Form>
    );
  }
  const finish = async (): Promise<void> => {
    await keep(pocket, key);
    use(accountOf(pocket));
    answer();
  };
  return <CheckWords key="check" words={words} finish={finish} close={close} />;
}

function ChoosePassphrase({ next, close }: { next: (made: Made) => void; close: () => void }): JSX.Element {
  const passphrase = useNewPassphrase();
  const make = async (): Promise<void> => {
    const chosen = passphrase.take();
    if (chosen === undefined) return;
    const key = await newKey();
    next({ key, pocket: await seal(key, chosen) });
  };
  return (
    <Form title={t.make} act={t.next} busy={t.locking} run={make} close={close}>
      <p>{t.makeLead}</p>
      {passphrase.fields}
    </Form>
  );
}

interface CheckProps {
  readonly words: readonly string[];
  readonly finish: () => Promise<void>;
  readonly close: () => void;
}

function CheckWords({ words, finish, close }: CheckProps): JSX.Element {
  const places = useSignal(somePlaces(words.length));
  const typed = useSignal<readonly string[]>(["", ""]);
  const tried = useSignal(false);
  const isRight = (at: number): boolean => typed.value[at]?.trim().toLowerCase() === words[places.value[at] ?? 0];
  const check = async (): Promise<void> => {
    tried.value = true;
    if (isRight(0) && isRight(1)) await finish();
  };
  return (
    <Form title={t.check} act={t.finish} run={check} close={close}>
      <p>{t.checkLead}</p>
      {places.value.map((place, at) => (
        <Field
          key={place}
          label={t.word(place + 1)}
          wrong={tried.value && !isRight(at) ? t.wrongWord : undefined}
          value={typed.value[at] ?? ""}
          onInput={(value) => {
            typed.value = typed.value.with(at, value);
            tried.value = false;
          }}
        />
      ))}
    </Form>
  );
}
