import type { LikelySecret } from "@conun/sdk/scripts";
import type { JSX } from "preact";
import { newWords } from "../../text/new.ts";
import { uploadWords as t } from "../../text/upload.ts";

const LISTED = 10;

/** Names the files that probably hold secrets, never their content. */
export function SecretsNote({ found }: { readonly found: readonly LikelySecret[] }): JSX.Element | null {
  if (found.length === 0) return null;
  return (
    <div class="notice stale new-secrets" role="alert">
      <p>
        <strong>{t.secrets}</strong> {t.secretsHint}
      </p>
      <ul>
        {found.slice(0, LISTED).map(({ path, kind }) => (
          <li key={path}>
            {path === "" ? newWords.on : <code>{path}</code>} ({t[kind]})
          </li>
        ))}
        {found.length > LISTED ? <li>{t.more(found.length - LISTED)}</li> : null}
      </ul>
    </div>
  );
}
