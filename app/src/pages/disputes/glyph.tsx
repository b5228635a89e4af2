import type { Dispute } from "@conun/sdk/internal";
import { ROUND_PARTS } from "@conun/sdk/protocol";
import type { JSX } from "preact";

const [WIDTH, ROW, GAP, LEAST] = [64, 3, 1.2, 3] as const;

/** A dispute at a glance: a line for each round that it had, and on it the part that was picked. */
export function Glyph({ of: { picks } }: { readonly of: Dispute }): JSX.Element {
  return (
    <svg
      class="glyph"
      viewBox={`0 0 ${WIDTH} ${ROUND_PARTS.length * (ROW + GAP)}`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      {ROUND_PARTS.map((parts, round) => {
        const picked = picks[round];
        const y = round * (ROW + GAP);
        const size = Math.max(LEAST, WIDTH / parts);
        return (
          <g key={round} class={picked === undefined ? "idle" : ""}>
            <rect x="0" y={y} width={WIDTH} height={ROW} />
            {picked === undefined ? null : (
              <rect
                class="parted"
                x={Math.min((picked * WIDTH) / parts, WIDTH - size)}
                y={y}
                width={size}
                height={ROW}
              />
            )}
          </g>
        );
      })}
    </svg>
  );
}
