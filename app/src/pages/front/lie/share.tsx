import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { COLUMNS, TILES } from "../../../core/front/lie.ts";
import { Trouble } from "../../../parts/answer.tsx";
import { decodePicture, pngOf } from "../../../parts/canvas.ts";
import { save } from "../../../parts/save.ts";
import { offerWords } from "../../../text/front-offers.ts";
import { lieWords as t } from "../../../text/lie.ts";

/** Pixels of a tile, of the words below the picture, and around these. */
const [SIDE, BAND, MARGIN] = [180, 200, 36];
const NAME = "conun-lie.png";

interface ShareProps {
  readonly tiles: ReadonlyMap<number, Uint8Array>;
  readonly lie: number;
  /** How it was found. */
  readonly boast: string;
}

const cornerOf = (tile: number): [number, number] => [(tile % COLUMNS) * SIDE, Math.floor(tile / COLUMNS) * SIDE];

/** The landscape with a frame around the lie, and below it what happened and where. */
async function cardOf({ tiles, lie, boast }: ShareProps, address: string): Promise<Blob> {
  const [width, height] = [COLUMNS * SIDE, (TILES / COLUMNS) * SIDE];
  const canvas = Object.assign(document.createElement("canvas"), { width, height: height + BAND });
  const pen = canvas.getContext("2d") as CanvasRenderingContext2D;
  pen.fillStyle = "#121513";
  pen.fillRect(0, 0, width, height + BAND);
  for (const [tile, bytes] of tiles) {
    pen.drawImage(await decodePicture({ bytes, type: "image/bmp" }), ...cornerOf(tile), SIDE, SIDE);
  }
  const [x, y] = cornerOf(lie);
  Object.assign(pen, { strokeStyle: "#ff4a3d", lineWidth: 8 }).strokeRect(x + 4, y + 4, SIDE - 8, SIDE - 8);
  const { fontFamily } = getComputedStyle(document.body);
  for (const [text, font, colour, below] of [
    [offerWords.lie, "700 44px", "#ffffff", 68],
    [boast, "400 30px", "#e9ece7", 118],
    [`CONUN · ${address.replace(/^https?:\/\/|\/$/g, "")}`, "600 26px", "#67cfa6", 168],
  ] as const) {
    Object.assign(pen, { font: `${font} ${fontFamily}`, fillStyle: colour });
    pen.fillText(text, MARGIN, height + below, width - 2 * MARGIN);
  }
  return pngOf(canvas);
}

/** Hands the picture to the device's own way of sharing, and where there is none to the reader's downloads. */
async function share(props: ShareProps): Promise<void> {
  const address = location.origin + location.pathname;
  const card = new File([await cardOf(props, address)], NAME, { type: "image/png" });
  const shared = { files: [card], text: `${offerWords.lie} ${address}` };
  if (navigator.canShare?.(shared) !== true) return save([card], NAME);
  await navigator.share(shared).catch(({ name }: Error) => {
    if (name !== "AbortError") save([card], NAME);
  });
}

export function Share(props: ShareProps): JSX.Element {
  const failure = useSignal<unknown>(undefined);
  const start = (): void => {
    failure.value = undefined;
    share(props).catch((error: unknown) => {
      failure.value = error;
    });
  };
  return (
    <>
      <button type="button" class="button" onClick={start}>
        {t.share}
      </button>
      {failure.value === undefined ? null : <Trouble error={failure.value} />}
    </>
  );
}
