import type { Payment } from "@conun/sdk/internal/economy";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { publicLink } from "../../core/economy/links.ts";
import { shortHex } from "../../core/format.ts";
import { digestOf, fetchDocument } from "../../data/economy/document.ts";
import { Copy } from "../../parts/copy.tsx";
import { treasury as t } from "../../text/economy/treasury.ts";
import "./treasury.css";

type Checked = "checking" | "same" | "other" | "unread" | "choose";

/** The document that a payment rests on: where to read it, and whether it is the one that was announced. */
export function Document({ of: { digest, hint } }: { readonly of: Payment }): JSX.Element {
  const checked = useSignal<Checked | undefined>(undefined);
  const link = publicLink(hint);
  const compare = async (bytes: Promise<ArrayBuffer>): Promise<void> => {
    checked.value = "checking";
    try {
      checked.value = (await digestOf(await bytes)) === digest.toLowerCase() ? "same" : "other";
    } catch {
      checked.value = "unread";
    }
  };
  const check = (): void => {
    if (link === undefined) checked.value = "choose";
    else void compare(fetchDocument(link));
  };
  return (
    <div class="document">
      {link === undefined ? (
        <span class="hint">{hint.trim() === "" ? t.noDocument : hint}</span>
      ) : (
        <a href={link} target="_blank" rel="noopener noreferrer">
          {new URL(link).hostname}
        </a>
      )}{" "}
      <button type="button" class="plain" onClick={check}>
        {t.check}
      </button>
      <small>
        {t.digest} <code title={digest}>{shortHex(digest)}</code> <Copy text={digest} />
      </small>
      <div role="status" class={checked.value}>
        {checked.value === undefined ? "" : t[checked.value]}
      </div>
      {checked.value === "unread" || checked.value === "choose" ? (
        <input
          type="file"
          aria-label={t.file}
          onChange={(event) => {
            const chosen = event.currentTarget.files?.[0];
            if (chosen !== undefined) void compare(chosen.arrayBuffer());
          }}
        />
      ) : null}
    </div>
  );
}
