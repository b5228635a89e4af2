import type { JSX } from "preact";
import type { Obstacle } from "../../../../worker-node/src/services/status/obstacles.ts";
import { translatedReason } from "../../text/machine.ts";

/** What is in the way, and what to do: in the reader's language, or else in the worker's own words. */
export function Reason({ of: { code, what, todo } }: { readonly of: Obstacle }): JSX.Element {
  const translated = translatedReason(code);
  return (
    <span>
      {translated ?? what}
      {translated === undefined && todo !== "" ? <span class="below">{todo}</span> : null}
    </span>
  );
}
