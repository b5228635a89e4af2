import { Conun } from "@conun/sdk";
import { expect } from "chai";
import { barriers } from "../lib/axe.ts";
import { post, postFirstJob, ready } from "../lib/first-job.ts";
import { hasBrowser, openStage, type Stage } from "../lib/stage.ts";

describe("posting work, in a real browser", function () {
  this.timeout(240_000);
  let stage: Stage;

  before(async function () {
    if (!hasBrowser) return this.skip();
    stage = await openStage();
  });

  for (const language of ["en", "ko"] as const) {
    it(`a fresh profile has a paid job with its result after three clicks, in ${language}`, () =>
      postFirstJob(stage, language));
  }

  it("says what it leaves out of a table, and takes that when asked to", async () => {
    const { page, errors } = await stage.page("#/new", { width: 360 });
    await page.locator("[data-drop=inputs]").getByRole("radio").nth(2).check({ force: true });
    await page.locator("#new-text").fill("Loans of May\n\nname;sum;rate\n;EUR;%\nKim;100;2\nLee;250;3\nTotal;350;");
    await page.getByText("Line 7 could be a row of data, or the units or totals of the other rows.").waitFor();
    await page.getByLabel("Leave out unit and total rows").check();
    await page.getByText("Left out: the totals in line 7.").waitFor();
    const env = { name: ".env", mimeType: "text/plain", buffer: Buffer.from("A=1") };
    await page.locator("[data-drop=data] input[multiple]").setInputFiles(env);
    await page.locator(".new-secrets", { hasText: ".env (environment file)" }).waitFor();
    await page.getByText("Left out: the totals in line 7.").waitFor();
    const post = page.locator(".new-post > button");
    await page.getByLabel("Send them on purpose").check();
    await page.locator(".new-post > button:enabled").waitFor();
    await page.getByLabel("Send them on purpose").uncheck();
    expect(await post.isDisabled()).to.equal(true);
    expect(await page.locator(".new-table p").allTextContents()).to.have.length(3);
    expect(await page.locator(".new-seen").textContent()).to.match(/^2 tasks.*Kim;100;2$/);
    expect(await barriers(page)).to.deep.equal([]);
    await page.getByRole("button", { name: "Leave these files out" }).click();
    await page.locator(".new-secrets").waitFor({ state: "detached" });
    await page.getByLabel("Include unit and total rows as tasks").check();
    await page.locator(".new-seen", { hasText: "4 tasks" }).waitFor();
    await page.getByLabel("Header line number").fill("1");
    await page.getByText("Line 3 has 3 cells, and the table has one column.").waitFor();
    expect(errors).to.deep.equal([]);
    await page.context().close();
  });

  it("an error shows its line; a page that is closed while it posts finds draft and job again, and posts once", async () => {
    const { deployment, chain } = stage.market;
    await using conun = await Conun.connect({ rpc: chain.rpc, deployment });
    const countJobs = async (): Promise<number> => {
      let count = 0;
      for await (const _ of conun.jobs()) count++;
      return count;
    };
    const before = await countJobs();
    const { page } = await stage.page("#/new");
    const editor = page.locator(".editor textarea");
    await editor.fill("const n = 1;\n\nthrow new RangeError('no ' + n);");
    await page.locator(".editor .wrong", { hasText: "3" }).waitFor({ timeout: 60_000 });
    await page.locator(".new-outcome .trouble", { hasText: "RangeError: no 1" }).waitFor();
    const script = "console.log(6 * 7);";
    await editor.fill(script);
    await page.locator(".tried", { hasText: "42" }).waitFor({ timeout: 60_000 });
    await ready(page);
    await post(page).click();
    await page.locator(".wallets button").first().click();
    await page.locator("dialog .terms").waitFor();
    const { promise: sent, resolve } = Promise.withResolvers<void>();
    await page.route(`${chain.rpc}/**`, async (route) => {
      const response = await route.fetch();
      if (!route.request().postData()?.includes("eth_sendRawTransaction")) return route.fulfill({ response });
      resolve(); // the chain has it, and the page never hears of it
    });
    await page.locator("dialog .button").first().click();
    await sent;
    const again = await page.context().newPage();
    await page.close();
    await again.goto(`${stage.url}#/new`);
    await again.locator(".notice a[href*='/job/0x']").waitFor({ timeout: 60_000 });
    expect(await again.locator(".editor textarea").inputValue()).to.equal(script);
    expect(await countJobs()).to.equal(before + 1);
    await again.context().close();
  });
});
