import type { JSX } from "preact";
import { guaranteeWords as t } from "../../text/guarantee.ts";

/** Stands in the place of the browser's checks, for a job that rests on trust in a pool. */
export function TrustPart({ id, isPrivate }: { readonly id: string; readonly isPrivate: boolean }): JSX.Element {
  return (
    <div class="job-checks">
      <p class="note">{t.trusted}</p>
      <p class="note">
        {isPrivate ? t.encrypted : t.submitted} <code>conun job get {id.slice(0, 10)}</code>
      </p>
    </div>
  );
}
