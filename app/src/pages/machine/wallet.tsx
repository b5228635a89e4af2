import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { setupWords as t } from "../../text/machine-setup.ts";
import { Ask, Choice, Do, Picked, Typed } from "./controls.tsx";

const LEAST_CHARACTERS = 8;

function NewWallet(): JSX.Element {
  const [password, again] = [useSignal(""), useSignal("")];
  const isShort = password.value.length < LEAST_CHARACTERS;
  const differs = !password.value.startsWith(again.value);
  const isReady = !isShort && password.value === again.value;
  return (
    <Ask label={t.makeWallet} request={{ act: "newWallet", password: password.value }} isReady={isReady}>
      <Typed
        label={t.newPassword}
        note={t.newPasswordNote(LEAST_CHARACTERS)}
        wrong={isShort && again.value !== "" ? t.tooShort(LEAST_CHARACTERS) : undefined}
        type="password"
        into={password}
      />
      <Typed label={t.onceMore} wrong={differs ? t.differs : undefined} type="password" into={again} />
    </Ask>
  );
}

function FromFile(): JSX.Element {
  const [keystore, password] = [useSignal(""), useSignal("")];
  const request = { act: "importWallet", keystore: keystore.value, password: password.value } as const;
  return (
    <Ask label={t.next} request={request} isReady={keystore.value !== "" && password.value !== ""}>
      <Picked label={t.backupFile} into={keystore} />
      <Typed label={t.walletPassword} type="password" into={password} />
    </Ask>
  );
}

function Elsewhere(): JSX.Element {
  const address = useSignal("");
  return (
    <Ask label={t.next} request={{ act: "nameWallet", address: address.value }} isReady={address.value.trim() !== ""}>
      <Typed label={t.walletAddress} into={address} />
    </Ask>
  );
}

/** Whose the stake is, and who gets what is earned. @param found The wallet that is on this machine. */
export function Wallet({ found }: { readonly found: string | undefined }): JSX.Element {
  const way = useSignal<"here" | "file" | "elsewhere">("here");
  const elsewhere = ["elsewhere", t.walletElsewhere, t.walletElsewhereMeans] as const;
  const ways =
    found === undefined
      ? ([["here", t.walletNew, t.walletNewMeans], ["file", t.walletFile, t.walletFileMeans], elsewhere] as const)
      : ([["here", t.walletFound, found], elsewhere] as const);
  const here =
    found === undefined ? <NewWallet /> : <Ask label={t.next} request={{ act: "nameWallet", address: found }} />;
  return (
    <>
      <h2>{t.wallet}</h2>
      <p>{t.walletLead}</p>
      <Choice title={t.whichWallet} of={ways} into={way} />
      {{ here, file: <FromFile />, elsewhere: <Elsewhere /> }[way.value]}
    </>
  );
}

/** Nobody goes on before the file was handed over. */
export function Backup(): JSX.Element {
  const isSaved = useSignal(false);
  const saved = (): void => {
    isSaved.value = true;
  };
  return (
    <>
      <h2>{t.backup}</h2>
      <p>{t.backupLead}</p>
      <div class="actions">
        <Do
          kind={isSaved.value ? "button quiet" : "button"}
          label={t.saveBackup}
          request={{ act: "backup" }}
          done={saved}
        />
        {isSaved.value ? <Do label={t.backedUp} request={{ act: "backedUp" }} /> : null}
      </div>
    </>
  );
}
