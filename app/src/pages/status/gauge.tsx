import type { JSX } from "preact";
import { statusWords as t } from "../../text/status.ts";

interface GaugeProps {
  readonly used: number;
  readonly total: number;
  readonly text: (value: number) => string;
}

/** A part of a whole, in figures and as a bar. */
export function Gauge({ used, total, text }: GaugeProps): JSX.Element {
  return (
    <span class="gauge">
      {t.of(text(used), text(total))}
      <span class="status-bar" aria-hidden="true">
        <i style={{ width: `${total > 0 ? (100 * used) / total : 0}%` }} />
      </span>
    </span>
  );
}
