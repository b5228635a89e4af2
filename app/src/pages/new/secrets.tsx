import type { JSX } from "preact";
import { areIntended, withoutSecrets } from "../../core/new-intended.ts";
import { newWords } from "../../text/new.ts";
import { uploadWords as t } from "../../text/upload.ts";
import type { Desk } from "./desk.ts";

const LISTED = 10;

/** Names the files that probably hold secrets, never their content, and asks what to do with them. */
export function SecretsNote({ desk }: { readonly desk: Desk }): JSX.Element | null {
  const [found, draft] = [desk.secrets.value, desk.draft.value];
  if (found.length === 0 || draft === undefined) return null;
  const cleaned = withoutSecrets(draft, found);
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
      {cleaned === undefined ? null : (
        <p>
          <button
            type="button"
            class="button small"
            disabled={desk.isPosting.value}
            onClick={() => desk.change(cleaned)}
          >
            {t.leaveOut}
          </button>
        </p>
      )}
      <label>
        <input
          type="checkbox"
          checked={areIntended(found, desk.intendedSecrets.value)}
          onChange={({ currentTarget }) => {
            desk.intendedSecrets.value = currentTarget.checked ? found : [];
          }}
        />{" "}
        {t.intended}
      </label>
    </div>
  );
}
