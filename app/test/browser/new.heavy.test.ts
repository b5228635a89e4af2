import { readFile } from "node:fs/promises";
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

  it("says before payment that the account cannot pay for a challenge", async () => {
    const { page } = await stage.page("#/new", { width: 360, context: { serviceWorkers: "block" } });
    await page.route(`${stage.market.chain.rpc}/**`, async (route) => {
      const response = await route.fetch();
      const calls = [route.request().postDataJSON()].flat();
      const json = await response.json();
      for (const answer of [json].flat()) {
        const isBalance = calls.some(({ id, method }) => id === answer.id && method === "eth_getBalance");
        if (isBalance && answer.result !== "0x0") answer.result = "0x1";
      }
      await route.fulfill({ response, json });
    });
    await ready(page);
    await post(page).click();
    await page.locator(".wallets button").first().click();
    expect(await page.locator("dialog .terms").textContent()).to.match(/Needed for a challenge.*ETH.*still paid/);
    expect(await barriers(page)).to.deep.equal([]);
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await page.context().close();
  });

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

  const WORDS = {
    en: [
      "Enter a number from 0.5 to 0.999999.",
      "The header line and its row.",
      "1 task failed.",
      /6 tasks · \d of 3 batches final/,
    ],
    ko: ["0.5 이상 0.999999 이하의 수", "열 이름 줄과 행.", "일감 1개가 실패했습니다.", "일감 6개 · 묶음 3개 중"],
  };
  for (const [language, [range, form, failure, batches]] of Object.entries(WORDS)) {
    it(`takes an own script and table from the example's form to a true job page, in ${language}`, async () => {
      const { page, errors } = await stage.page("#/new", { language, width: language === "ko" ? 360 : 1280 });
      await page.locator(".examples li button").last().click();
      await page.locator(".new-file", { hasText: "landscape.wasm" }).getByRole("button").click();
      await page.locator(".editor textarea").fill(`
        const [names, ...rows] = require("fs").readFileSync(0, "utf8").trim().split("\\n");
        for (const row of rows) {
          const n = row.split(",")[names.split(",").indexOf("n")];
          if (n === "6") process.exit(3);
          console.log(JSON.stringify({ square: n * n }));
        }`);
      await page.locator(".new-more summary").click();
      expect(await page.locator("#new-steps").inputValue()).to.equal("");
      await page.locator("#new-confidence").fill("95");
      await page.locator(".new-outcome .trouble", { hasText: range }).waitFor();
      await page.locator("#new-confidence").fill("");
      await page.locator("#new-batch-size").fill("2");

      await page.locator("[data-drop=inputs]").getByRole("radio").nth(2).check({ force: true });
      const load = (buffer) =>
        page
          .locator("[data-drop=inputs] input[type=file]")
          .setInputFiles({ name: "a.csv", mimeType: "text/csv", buffer });
      const text = `name,n\n${[1, 2, 3, 4, 5, 6].map((n) => `café,${n}\n`).join("")}`;
      await load(Buffer.from(text, "latin1"));
      await page.locator(".new-outcome .trouble", { hasText: /Windows-1252.*CSV UTF-8/ }).waitFor();
      await load(Buffer.from(text));
      await page.locator(".new-table", { hasText: form }).waitFor();
      await page.locator(".tried", { hasText: '{"square":4}' }).waitFor();
      await ready(page);
      expect(await barriers(page)).to.deep.equal([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).to.equal(true);
      await post(page).click();
      await page.locator(".wallets button").first().click();
      await page.locator("dialog .terms").waitFor();
      await page.locator("dialog .button").first().click();

      await page.locator(".job-state", { hasText: /All 6 tasks have ended|일감 6개가 모두 끝났습니다/ }).waitFor();
      expect(await page.locator(".job-state").textContent()).to.include(failure);
      await page.locator("h1", { hasText: "script.js" }).waitFor();
      await page.locator(".answers tr", { hasText: /café,5.*25/ }).waitFor();
      const saving = page.waitForEvent("download");
      await page.locator(".results-head button").first().click();
      const table = (await readFile(await (await saving).path(), "utf8")).split("\r\n");
      expect([table[0], table[5]].map((row) => row.split(",").slice(0, 3).join())).to.deep.equal([
        "\uFEFFname,n,square",
        "café,5,25",
      ]);
      await page.goto(`${stage.url}#/jobs`);
      await page.locator("[data-row]", { hasText: "script.js" }).getByText(batches).first().waitFor();
      expect(errors).to.deep.equal([]);
      await page.context().close();
    });
  }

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
