import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Conun, con } from "@conun/sdk";
import { expect } from "chai";
import { unzipSync } from "fflate";
import type { Page } from "playwright-core";
import { hasBrowser, openStage, type Stage } from "../lib/stage.ts";

const LANDSCAPE = await readFile(new URL("../../../examples/landscape/landscape.wasm", import.meta.url));

async function download(page: Page, name: string): Promise<Buffer> {
  const saving = page.waitForEvent("download");
  await page.getByRole("button", { name }).click();
  return readFile(await (await saving).path());
}

describe("what was computed, taken home from a real browser", function () {
  this.timeout(240_000);
  let stage: Stage;

  before(async function () {
    if (!hasBrowser) return this.skip();
    stage = await openStage();
  });

  it("tiles are one PNG file, each pixel in its place", async () => {
    const { chain, deployment, storage, account } = stage.market;
    await using conun = await Conun.connect({ rpc: chain.rpc, storage: storage.url, deployment, signer: account(1) });
    const options = { budget: con("5"), batchSize: 2, mediaType: "image/bmp; columns=2" };
    const job = await conun.map(LANDSCAPE, ["1", "2", "3"], options);
    const { page, errors } = await stage.page(`#/job/${job.id}`);
    await page.locator(".pictures img").nth(2).waitFor();
    const png = await download(page, "Download the image");
    expect(png.toString("latin1", 1, 4)).to.equal("PNG");
    const found = await page.evaluate(async (bytes) => {
      const pixels = (picture: CanvasImageSource, x: number, y: number): string => {
        const pen = new OffscreenCanvas(120, 120).getContext("2d");
        pen?.drawImage(picture, -x, -y);
        return String(pen?.getImageData(0, 0, 120, 120).data);
      };
      const whole = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
      const tiles = [...document.querySelectorAll<HTMLImageElement>(".pictures img")];
      await Promise.all(tiles.map((tile) => tile.decode()));
      const same = tiles.map((tile, at) => pixels(tile, 0, 0) === pixels(whole, (at % 2) * 120, (at >> 1) * 120));
      return [whole.width, whole.height, ...same];
    }, Array.from(png));
    expect(found).to.deep.equal([240, 240, true, true, true]);
    expect(errors).to.deep.equal([]);
    await page.context().close();
  });

  it("a folder comes back with its names, also after a reload", async () => {
    const folder = await mkdtemp(join(tmpdir(), "conun-letters-"));
    await using closing = new AsyncDisposableStack();
    closing.defer(() => rm(folder, { recursive: true }));
    for (const [path, text] of Object.entries({ "a.txt": "=sum(a1)", "편지/봄.md": "spring" })) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), text);
    }
    const { page, errors } = await stage.page("#/new");
    await page.locator(".editor textarea").fill('console.log(require("fs").readFileSync(0, "utf8").toUpperCase());');
    await page.locator("[data-drop=inputs]").getByRole("radio").nth(3).check({ force: true });
    await page.locator("[data-drop=inputs] input[type=file]").last().setInputFiles(folder);
    await page.locator(".tried", { hasText: "SPRING" }).waitFor();
    await page.locator(".new-post > .button:enabled").click();
    await page.locator(".wallets button").first().click();
    await page.locator("dialog .terms").waitFor();
    await page.locator("dialog .button").first().click();
    await page.waitForURL(/#\/job\/0x/);
    await page.reload();
    await page.locator(".answers .line").nth(1).waitFor();
    await page.getByText("It has found no wrong result.").waitFor();
    const files = Object.entries(unzipSync(await download(page, "Download all files")));
    expect(files.map(([name, bytes]) => [name, Buffer.from(bytes).toString()])).to.deep.equal([
      ["a.txt", "=SUM(A1)\n"],
      ["편지/봄.md", "SPRING\n"],
    ]);
    const table = await download(page, "Download as one table");
    expect(table.toString()).to.equal("\uFEFFinput,result\r\na.txt,'=SUM(A1)\r\n편지/봄.md,SPRING\r\n");
    expect(errors).to.deep.equal([]);
    await page.context().close();
  });
});
