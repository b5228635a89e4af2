import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { heightOf, spotsOf } from "../../core/members/places.ts";
import { STATES } from "../../core/members/state.ts";
import { LAND, NORTH, SOUTH, UNITS } from "../../core/members/world.ts";
import { useWidth } from "../../parts/use-width.ts";
import { memberWords as t } from "../../text/members.ts";
import { countryOf, nameOf, type Row } from "./row.ts";
import { Shape, SIGN_SIZE, Sign } from "./sign.tsx";

/** Pixels of a map below which marks are smaller, and of those. */
const NARROW = { width: 640, size: 16 } as const;

/** The world, with a mark for each member in its country. */
export function WorldMap({ rows }: { readonly rows: readonly Row[] }): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame).value;
  const size = width < NARROW.width ? NARROW.size : SIGN_SIZE;
  const countries = rows.map(({ country }) => country);
  const marks = spotsOf(countries, width, size).flatMap((spot, index) =>
    spot === undefined ? [] : [{ ...spot, row: rows[index] as Row }],
  );
  return (
    <>
      <div class="world" ref={frame}>
        <svg role="img" aria-label={t.map} height={heightOf(width)}>
          <svg viewBox={`0 0 ${360 * UNITS} ${(NORTH - SOUTH) * UNITS}`} preserveAspectRatio="none" aria-hidden="true">
            <path class="land" d={LAND} />
          </svg>
          {marks.map(({ x, y, home, row }) => (
            <line key={row.url} x1={home.x} y1={home.y} x2={x} y2={y} />
          ))}
          {marks.map(({ x, y, row }) => (
            <g key={row.url} transform={`translate(${x} ${y}) scale(${size / SIGN_SIZE})`}>
              <title>{`${nameOf(row)}, ${countryOf(row)}: ${t[row.state]}`}</title>
              <Shape state={row.state} isUsed={row.isUsed} />
            </g>
          ))}
        </svg>
      </div>
      <ul class="legend">
        {STATES.map((state) => (
          <li key={state}>
            <Sign state={state} /> {t[state]}
          </li>
        ))}
        <li>
          <Sign isUsed /> {t.used}
        </li>
        <li class="world-credit">
          <small>{t.credit}</small>
        </li>
      </ul>
    </>
  );
}
