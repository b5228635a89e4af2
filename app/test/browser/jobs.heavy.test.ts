import { readFile } from "node:fs/promises";
import { Conun, con, getBalance } from "@conun/sdk";
import { expect } from "chai";
import { unzipSync } from "fflate";
import { barriers } from "../lib/axe.ts";
import { hasBrowser, openStage, type Stage } from "../lib/stage.ts";
import { installWallet } from "../lib/wallet.ts";

const PRIMES = await readFile(new URL("../../../examples/primes/primes.wasm", import.meta.url));
const INPUTS = ["100", "1000", "10000", "7", "8"];
const COUNTS = ["25", "168", "1229", "4", "4"];
const ACCOUNT = 3;

describe("jobs, in a real browser", function () {
  this.timeout(240_000);
  let stage: Stage;

  before(async function () {
    if (!hasBrowser) return this.skip();
    stage = await openStage();
  });

  it("whoever posted one finds it, sees it fill, looks at its results, and has the rest back", async () => {
    const { chain, deployment, storage, account } = stage.market;
    const signer = account(ACCOUNT);
    const { page, errors } = await stage.page("#/jobs", {
      before: (opened) => installWallet(opened, { rpc: chain.rpc, address: signer.address }),
    });
    const conun = await Conun.connect({ rpc: chain.rpc, storage: [storage.url], deployment, signer });
    await using closing = new AsyncDisposableStack();
    closing.defer(() => conun.close());
    await page.getByRole("button", { name: "Mine" }).click();
    await page.getByRole("button", { name: "Test Wallet" }).click();
    const job = await conun.map(PRIMES, INPUTS, {
      budget: con("3"),
      batchSize: 2,
      name: "Primes, counted",
    });

    await page.getByRole("link", { name: "Primes, counted" }).click();
    await page.getByText("All 5 results are here and final.").waitFor({ timeout: 120_000 });
    await page.getByText("It has found no wrong result.").waitFor();
    await page.locator(".answers .line").nth(4).waitFor();
    expect(await page.locator(".answers .line").allTextContents()).to.deep.equal(COUNTS);
    expect(await barriers(page)).to.deep.equal([]);

    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download all files" }).click();
    const files = unzipSync(await readFile(await (await saving).path()));
    const texts = Object.entries(files).map(([name, content]) => [name, new TextDecoder().decode(content).trim()]);
    expect(texts).to.deep.equal(COUNTS.map((count, task) => [`${task}.txt`, count]));
    const table = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download as one table" }).click();
    const rows = INPUTS.map((input, task) => `${input},${COUNTS[task]}\r\n`);
    expect(await readFile(await (await table).path(), "utf8")).to.equal(`\uFEFFinput,result\r\n${rows.join("")}`);

    await page.getByRole("button", { name: "1229" }).click();
    const result = page.getByRole("dialog");
    await result.getByText("The result is final.").waitFor();
    await result.getByText("10000", { exact: false }).first().waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    await page.keyboard.press("ArrowRight");
    await result.getByRole("heading", { name: "Result number 3" }).waitFor();
    await page.keyboard.press("Escape");

    const before = await getBalance(conun.client, { address: conun.address ?? "0x" });
    await page.getByRole("button", { name: "Refund unspent budget" }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Refund unspent budget" }).click();
    await page.locator(".money-parts", { hasText: "refunded" }).waitFor({ timeout: 60_000 });
    const after = await getBalance(conun.client, { address: conun.address ?? "0x" });
    const { funded, spent } = await job.state();
    expect(after - before).to.equal(funded - spent);
    expect(errors).to.deep.equal([]);
  });

  it("whoever posted one adds money to it, and stops it", async () => {
    const { chain, deployment, storage, account } = stage.market;
    const signer = account(ACCOUNT);
    const conun = await Conun.connect({ rpc: chain.rpc, storage: [storage.url], deployment, signer });
    await using closing = new AsyncDisposableStack();
    closing.defer(() => conun.close());
    const long = Array.from({ length: 60 }, (_, task) => String(30_000_000 + task));
    await conun.map(PRIMES, long, { budget: con("300"), batchSize: 1, name: "Long work" });
    const { page, errors } = await stage.page("#/jobs", {
      language: "ko",
      width: 360,
      before: (opened) => installWallet(opened, { rpc: chain.rpc, address: signer.address }),
    });
    await page.getByRole("button", { name: "내 작업" }).click();
    await page.getByRole("button", { name: "Test Wallet" }).click();
    await page.getByRole("link", { name: "Long work" }).click();
    await page.getByRole("button", { name: "돈 더 넣기" }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("textbox").fill("nothing");
    await dialog.getByRole("button", { name: "다음" }).click();
    await dialog.getByText("0보다 큰 금액을 적으세요.", { exact: false }).waitFor();
    await dialog.getByRole("textbox").fill("2.5");
    await dialog.getByRole("button", { name: "다음" }).click();
    await dialog.getByRole("button", { name: "돈 더 넣기" }).click();
    await page.getByText("302").first().waitFor({ timeout: 60_000 });
    await page.getByRole("button", { name: "작업 멈추기" }).click();
    await dialog.getByRole("button", { name: "작업 멈추기" }).click();
    await page.locator(".money-parts", { hasText: "돌려받음" }).waitFor({ timeout: 60_000 });
    await page.locator(".job-state", { hasText: "요청자가 이 작업을 멈췄습니다." }).waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    expect(errors).to.deep.equal([]);
  });

  it("a hundred thousand of them scroll from the newest to the first", async () => {
    const COUNT = 100_000;
    const job = (block: number) => ({
      ...{ id: `0x${block.toString(16).padStart(64, "0")}`, requester: { id: `0x${"ab".repeat(20)}` }, block },
      ...{ manifestDigest: "0x", manifest: { digest: "0x", name: `Number ${block}` }, batches: [], closedAt: "1" },
      ...{ batchCount: "1", settledBatches: "1", refundedBatches: "0", spent: "0", funded: "0", refunded: "0" },
      ...{ taskCount: "1", postingDeadline: "1", postedAt: "1" },
    });
    type Where = { readonly block_gte?: number; readonly or?: readonly { readonly block_lt?: number }[] };
    const { chain, deployment } = stage.market;
    await using conun = await Conun.connect({ rpc: chain.rpc, deployment });
    const answer = async ({ first, ids = [], where }: { first: number; ids?: string[]; where?: { and: Where[] } }) => {
      const { number, hash, timestamp = 0 } = (await conun.client.provider.getBlock("latest")) ?? {};
      // Asked how it is, it follows this market and chain.
      if (where === undefined)
        return { _meta: { block: { number, hash, timestamp } }, market: { address: deployment.market } };
      const [{ block_gte: least = 1, or = [] } = {}] = where.and;
      const last = (or[0]?.block_lt ?? COUNT + 1) - 1;
      const jobs = Array.from({ length: Math.min(first, last - least + 1) }, (_, at) => job(last - at));
      const block = { number: COUNT, timestamp: timestamp - 400, hash: "0x" };
      return { _meta: { block }, market: { jobCount: COUNT }, jobs, known: ids.map((id) => job(Number(id))) };
    };
    const subgraph = `${stage.url}graph`;
    const { page, errors } = await stage.page("#/jobs", {
      width: 360,
      context: { serviceWorkers: "block" },
      before: async (opened) => {
        await opened.route("**/networks.json", async (route) => {
          const { networks } = await (await route.fetch()).json();
          await route.fulfill({ json: { networks: [{ ...networks[0], subgraph }] } });
        });
        await opened.route(subgraph, async (route) =>
          route.fulfill({ json: { data: await answer(route.request().postDataJSON().variables) } }),
        );
      },
    });
    await page.getByText("100,000 jobs").waitFor();
    await page.getByText("Last updated 6 minutes ago").waitFor();
    for (const [part, name] of [
      [0.5, /^Number [45]\d{4}$/],
      [1, "Number 1"],
      [0, "Number 100000"],
    ] as const) {
      await page.evaluate((to) => scrollTo(0, to * document.documentElement.scrollHeight), part);
      await page.getByRole("link", { name, exact: true }).first().waitFor();
      expect(await page.locator("[data-row]").count()).to.be.below(100);
    }
    await page.getByRole("searchbox").fill("Number 7");
    await page.waitForURL(/name=Number/);
    await page.locator("nav a[href='#/jobs']").dispatchEvent("click");
    await page.waitForFunction(() => document.querySelector<HTMLInputElement>("[type=search]")?.value === "");
    expect(errors).to.deep.equal([]);
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await page.context().close();
  });
});
