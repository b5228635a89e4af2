import type { JSX } from "preact";
import encodeQR from "qr";
import "./qr.css";

/** White cells around the picture, which scanners need. */
const MARGIN = 3;

/** A text as a code for cameras. */
export function QrCode({ text, label }: { readonly text: string; readonly label: string }): JSX.Element {
  const cells = encodeQR(text, "raw", { border: MARGIN });
  const path = cells.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? [`M${x} ${y}h1v1h-1z`] : []))).join("");
  return (
    <svg class="qr" viewBox={`0 0 ${cells.length} ${cells.length}`} role="img" aria-label={label}>
      <path d={path} />
    </svg>
  );
}
