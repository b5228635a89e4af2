import type { JSX } from "preact";
import { folderOf } from "../../core/earn/files.ts";
import type { System } from "../../core/earn/launchers.ts";
import { bytes } from "../../core/format.ts";
import { isOwnNetwork } from "../../core/front/showcase.ts";
import { findDownload } from "../../data/earn.ts";
import { network } from "../../data/network.ts";
import { useQuery } from "../../data/query.ts";
import { Loading } from "../../parts/answer.tsx";
import { common } from "../../text/common.ts";
import { earnWords as t } from "../../text/earn.ts";
import { language } from "../../text/language.ts";
import { Commands } from "./commands.tsx";

/** That there is no file, and who can do what about it. */
function Missing({ what }: { readonly what: string }): JSX.Element {
  return (
    <div class="notice stale">
      <p>
        <strong>{what}</strong> {isOwnNetwork(network()) ? t.makeThem : t.askForThem} {t.orSource}
      </p>
      <details class="for-experts">
        <summary>{t.forHost}</summary>
        <Commands lines={["npx -y pnpm@12 release:build"]} />
      </details>
    </div>
  );
}

/** The file for a system, if it is really there. */
export function Download({ system }: { readonly system: System }): JSX.Element {
  const folder = folderOf(network().downloads, location.href);
  const { known, reload } = useQuery(folder && `download ${folder} ${system}`, (signal) =>
    findDownload(folder ?? "", system, signal),
  );
  const { data: file, error } = known.value;
  if (folder === undefined) return <Missing what={t.noFiles} />;
  if (file === null) return <Missing what={t.noFile(t[system])} />;
  if (file === undefined && error === undefined) return <Loading lines={2} />;
  if (file === undefined) {
    return (
      <p class="notice stale">
        {t.unread}{" "}
        <a href={folder} target="_blank" rel="noreferrer">
          {folder}
        </a>{" "}
        <button type="button" class="plain" onClick={reload}>
          {common.retry}
        </button>
      </p>
    );
  }
  const { protocol, host, origin } = new URL(file.url);
  const isPlain = protocol === "http:" && !(isSecureContext && origin === location.origin);
  return (
    <>
      <p>
        <a class="button" href={file.url} download={file.name}>
          {t.download(t[system])}
          {file.bytes === undefined ? null : ` · ${bytes(file.bytes, language.value)}`}
        </a>
      </p>
      <p class="note digest">
        {file.name} · {host}
      </p>
      <details class="for-experts digest">
        <summary>{t.digest}</summary>
        <p>
          SHA-256 <code>{file.digest}</code>
        </p>
      </details>
      {isPlain ? <p class="note">{t.plain}</p> : null}
    </>
  );
}
