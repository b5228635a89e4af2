import { outputOf } from "../../core/outputs.ts";
import { decodePicture, pngOf } from "../../parts/canvas.ts";
import { colourOf, drawCell } from "../../parts/cells.tsx";
import { faceOf } from "../../parts/picture.tsx";
import { downloadWords as t } from "../../text/download.ts";
import { type Download, walk } from "./walk.ts";

/** Pixels of the largest canvas that Safari on a phone draws on. */
const MOST_PIXELS = 4096 * 4096;

/** One PNG file of all pieces, each as large as the first; where one is missing, or is no picture, it is transparent. */
export async function write(download: Download, columns: number): Promise<void> {
  const rows = Math.ceil(download.job.tasks / columns);
  let canvas: HTMLCanvasElement | undefined;
  for await (const [, results] of walk(download)) {
    for (const result of results) {
      const face = faceOf(outputOf(result));
      const piece = face?.kind === "picture" ? await decodePicture(face).catch(() => undefined) : undefined;
      if (piece === undefined) continue;
      canvas ??= canvasOf(piece.naturalWidth * columns, piece.naturalHeight * rows);
      const [width, height] = [canvas.width / columns, canvas.height / rows];
      const [x, y] = [(result.index % columns) * width, Math.floor(result.index / columns) * height];
      const pen = canvas.getContext("2d");
      pen?.drawImage(piece, x, y, width, height);
      if (pen !== null && result.caveat === "suspect") markSuspect(pen, x, y, Math.min(width, height) / 4);
    }
  }
  if (canvas === undefined) throw Object.assign(new Error(t.noPieces), { hint: t.takeAll });
  download.take([await pngOf(canvas)], 1);
}

/** Draws the symbol of a suspect result on a white square, in the corner of its tile. */
function markSuspect(pen: CanvasRenderingContext2D, x: number, y: number, size: number): void {
  pen.save();
  pen.translate(x, y);
  drawCell(pen, "done", "white", size);
  drawCell(pen, "suspect", colourOf(document.body, "suspect"), size);
  pen.restore();
}

function canvasOf(width: number, height: number): HTMLCanvasElement {
  if (width * height > MOST_PIXELS) throw Object.assign(new Error(t.tooLarge(width, height)), { hint: t.takeAll });
  return Object.assign(document.createElement("canvas"), { width, height });
}
