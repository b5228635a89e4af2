import { readFile } from "node:fs/promises";
import { expect } from "chai";
import { barriers } from "../lib/axe.ts";
import { hasBrowser, openStage } from "../lib/stage.ts";

const PRIMES = await readFile(new URL("../../../examples/primes/primes.wasm", import.meta.url));
/** The hard one is not among the first, and its input is shorter than theirs: the trial does not meet it. */
const ROWS = [...Array<string>(9).fill("00000100,25"), "1000000,78498"];

describe("a task that ran out of steps, in a real browser", function () {
  this.timeout(300_000);

  before(function () {
    if (!hasBrowser) this.skip();
  });

  it("is posted again at a price that is agreed to, and its result stands in the first job's table", async () => {
    const { page, errors } = await (await openStage()).page("#/new");
    const program = { name: "primes.wasm", mimeType: "application/wasm", buffer: PRIMES };
    await page.locator("input[type=file][accept*='.wasm']").first().setInputFiles(program);
    await page.locator("[data-drop=inputs]").getByRole("radio").nth(1).check({ force: true });
    await page.locator("#new-text").fill(ROWS.map((row) => row.split(",")[0]).join("\n"));
    await page.locator(".new-seen", { hasText: "0000100" }).waitFor();
    await page.locator(".new-post > .button:enabled").click();
    await page.locator(".wallets button").first().click();
    await page.locator("dialog .terms").waitFor();
    await page.locator("dialog .button").first().click();

    await page.getByText("One task ran out of steps.").waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    await page.getByRole("button", { name: "Post again with more steps" }).click();
    await page.locator("dialog .terms", { hasText: "Budget" }).waitFor();
    await page.locator("dialog .button").first().click();
    await page.getByText("were posted again").waitFor();
    await page.reload();
    await page.getByText("1 of 1 now have results from the new job").waitFor();
    await page.locator(".answers .line", { hasText: "78498" }).waitFor();
    await page.getByText("It has found no wrong result.").waitFor();
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download as one table" }).click();
    const table = await readFile(await (await saving).path(), "utf8");
    expect(table.split("\r\n").slice(1, -1)).to.deep.equal(ROWS);
    expect(errors).to.deep.equal([]);
    await page.context().close();
  });
});
