import type { JSX } from "preact";
import type { Row } from "./row.ts";

const ROUND = "M-7 0a7 7 0 1 0 14 0a7 7 0 1 0-14 0";

/** Each state has a shape of its own: not everybody tells colours apart. */
const SHAPES = {
  asking: ROUND,
  well: ROUND,
  behind: "M0-8 8 0 0 8-8 0z",
  alerts: "M0-8 8 6H-8z",
  silent: "M-4-7 0-3 4-7 7-4 3 0 7 4 4 7 0 3-4 7-7 4-3 0-7-4z",
} as const;

/** Units that a shape takes with the ring around it. */
export const SIGN_SIZE = 24;

interface SignProps {
  readonly state?: Row["state"];
  readonly isUsed?: boolean;
}

/** A member's mark, around the origin of a drawing. */
export function Shape({ state, isUsed }: SignProps): JSX.Element {
  return (
    <>
      {isUsed ? <circle class="member-ring" r="10.5" /> : null}
      {state === undefined ? null : <path class="member-shape" data-state={state} d={SHAPES[state]} />}
    </>
  );
}

/** The same before the words that say it. */
export function Sign(props: SignProps): JSX.Element {
  return (
    <svg class="member-sign" viewBox="-12 -12 24 24" aria-hidden="true">
      <Shape {...props} />
    </svg>
  );
}
