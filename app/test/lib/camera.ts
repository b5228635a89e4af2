import type { Locator, Page } from "playwright-core";

/** Has a page's camera see a photograph of something on another screen, on a dark counter and a little askew. */
export async function holdBefore(page: Page, shown: Locator): Promise<void> {
  await page.evaluate(
    async (bytes) => {
      const photograph = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
      const canvas = Object.assign(document.createElement("canvas"), { width: 960, height: 720 });
      const drawing = canvas.getContext("2d") as CanvasRenderingContext2D;
      drawing.fillRect(0, 0, canvas.width, canvas.height);
      drawing.rotate(0.1);
      navigator.mediaDevices.getUserMedia = async () => {
        const stream = canvas.captureStream();
        drawing.drawImage(photograph, 260, 60, 500, 500);
        return stream;
      };
    },
    [...(await shown.screenshot())],
  );
}
