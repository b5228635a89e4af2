import type { JSX } from "preact";
import { HASH_SIDE, hashPath } from "../../core/hash-picture.ts";
import { checkWords as t } from "../../text/check.ts";

function Hash({ name, hash }: { readonly name: string; readonly hash: string | undefined }): JSX.Element {
  return (
    <figure>
      <svg viewBox={`0 0 ${HASH_SIDE} ${HASH_SIDE}`} role="img" aria-label={t.hash(name)}>
        {hash === undefined ? null : <path d={hashPath(hash)} />}
      </svg>
      <figcaption>{name}</figcaption>
    </figure>
  );
}

interface HashesProps {
  readonly said: string | undefined;
  /** Where the hash that is doubted stands. */
  readonly by: string;
  readonly here: string | undefined;
}

/** Both hashes side by side: whoever looks sees that they are the same, or that they are not. */
export function Hashes({ said, by, here }: HashesProps): JSX.Element {
  const sign = here === undefined ? "" : here === said ? "=" : "≠";
  return (
    <div class={`hashes ${{ "": "", "=": "equal", "≠": "different" }[sign]}`}>
      <Hash name={by} hash={said} />
      <span aria-hidden="true">{sign}</span>
      <Hash name={t.here} hash={here} />
    </div>
  );
}
