import { type Address, Conun, con, jobId } from "@conun/sdk";
import { expect } from "chai";
import type { Page } from "playwright-core";
import { itWithAnvil } from "../../../test/lib/chosen-node.ts";
import { barriers } from "../lib/axe.ts";
import { approvedProject } from "../lib/project.ts";
import { hasBrowser, openStage, type Stage } from "../lib/stage.ts";
import { installWallet } from "../lib/wallet.ts";

/** Of the chain's accounts the one that has CON, and a wallet here. */
const READER = 2;
/** Seconds from the deployment until the local sale opens. */
const SALE_OPENS = 31;

/** Agrees to what the page asks before it signs, and waits until it is done. */
async function agree(page: Page, act: string): Promise<void> {
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("button", { name: act, exact: true }).click();
  await dialog.waitFor({ state: "detached" });
}

describe("the token's economy, by somebody with a wallet", function () {
  this.timeout(180_000);
  let stage: Stage;
  let page: Page;
  let errors: readonly string[];

  before(async function () {
    if (!hasBrowser) return this.skip();
    stage = await openStage();
    const { chain } = stage.market;
    const { address } = stage.market.account(READER);
    ({ page, errors } = await stage.page("#/economy/votes", {
      before: (one) => installWallet(one, { rpc: chain.rpc, address }),
    }));
    await stage.market.pass(SALE_OPENS);
  });

  afterEach(() => {
    expect(errors).to.deep.equal([]);
  });

  it("lets own CON vote, proposes something in plain words, and votes on it", async () => {
    await page.getByRole("button", { name: "Choose your account" }).click();
    await page.getByRole("button", { name: /Test Wallet/ }).click();
    await page.getByRole("button", { name: "Vote with my CON" }).click();
    await agree(page, "Vote with my CON");
    await page.getByText("counts toward your votes").waitFor();

    await page.getByRole("button", { name: "Write a proposal" }).click();
    await page.getByLabel("Percent for research").fill("30");
    await page.getByLabel("Title").fill("More for research");
    await page.getByLabel(/^Why/).fill("- **Folding** is slow\n- <b>[see](javascript:alert(1))</b>");
    await page.getByText("Raises the research share of fees from 20% to 30%.").waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    await page.getByRole("button", { name: "Propose it" }).click();
    await agree(page, "Propose it");

    await page.getByRole("heading", { name: "More for research" }).waitFor();
    await stage.market.pass(2);
    await page.locator(".said li strong", { hasText: "Folding" }).waitFor();
    expect(await page.locator(".said li").last().innerHTML()).to.equal("&lt;b&gt;see (javascript:alert(1))&lt;/b&gt;");
    expect(await page.getByRole("button", { name: "Vote", exact: true }).isDisabled()).to.equal(true);
    await page.getByRole("radio", { name: "For" }).check();
    await page.getByLabel(/^Why/).fill("Proteins fold slowly.");
    await page.getByRole("button", { name: "Vote", exact: true }).click();
    await agree(page, "Vote");
    await page.getByText("You have voted.").waitFor();
    await page.getByText("Proteins fold slowly.").waitFor();
    expect(await barriers(page)).to.deep.equal([]);
  });

  // The page has the local chain sign the permit.
  itWithAnvil("buys CON with a permit, after it was told what is taken and what comes back", async () => {
    await page.goto(`${stage.url}#/economy/sale`);
    await page.getByLabel("What you pay").fill("1.5");
    await page.getByText("for $3,000").waitFor();
    await page.getByRole("button", { name: "Create a test permit" }).click();
    await page.getByText(/^You may still spend/).waitFor();
    await page.getByRole("button", { name: "Buy CON" }).click();
    await page.getByRole("dialog").getByText("you get a full refund").waitFor();
    await agree(page, "Buy CON");
    await page.getByText("whether you get the CON or a refund").waitFor();
    expect(await page.getByText("100K").count()).to.be.above(0);
    expect(await barriers(page)).to.deep.equal([]);
    await page.goto(`${stage.url}#/me`);
    await page.getByRole("heading", { name: "Bought in the sale" }).waitFor();
    expect(await barriers(page)).to.deep.equal([]);
  });

  it("gives CON to research", async () => {
    await page.goto(`${stage.url}#/economy/research`);
    await page.getByLabel("Amount (CON)").fill("12,500");
    await page.getByText("This comma could separate thousands or decimals.").waitFor();
    await page.getByLabel("Amount (CON)").fill("12.5001");
    await page.getByRole("button", { name: "Donate to all" }).click();
    // The confirmation has every digit; the fund's balance is rounded.
    await page.getByRole("dialog").getByText("12.5001 CON").waitFor();
    await agree(page, "Donate");
    await page.locator(".large").getByText("12.5 CON").waitFor();
  });

  itWithAnvil("posts work that a research project pays for", async () => {
    const { address } = stage.market.account(READER);
    const id = await approvedProject(stage.market, address as Address, con("50"));
    await page.reload();
    await page.getByRole("button", { name: "Jobs and people" }).click();
    await page.getByRole("link", { name: "Post work for it" }).click();
    await page.getByText("“How proteins fold” pays for this work.").waitFor();
    await page.getByRole("button", { name: "Post it", exact: true }).click();
    await page.getByRole("dialog").getByText("The project sets aside").waitFor();
    await agree(page, "Post it");
    await page.waitForURL(/#\/job\/0x/);
    const { chain, deployment } = stage.market;
    await using conun = await Conun.connect({ rpc: chain.rpc, deployment });
    const [, job = ""] = page.url().match(/job\/(0x\w+)/) ?? [];
    const { spec, funded } = await (await conun.attach(jobId(job))).state();
    expect(spec).to.include({ project: id, budget: 0n });
    expect(funded).to.equal(0n);
    await page.goto(`${stage.url}#/economy/research`);
    await page.getByRole("button", { name: "Jobs and people" }).click();
    await page.getByText(/CON announced, to be paid from/).waitFor();
    await stage.market.pass(3 * 86_400);
    await page.reload();
    await page.getByRole("button", { name: "Jobs and people" }).click();
    await page.getByRole("button", { name: /^Pay the announced/ }).click();
    await agree(page, "Let the project pay");
    await page.getByRole("button", { name: /^Pay the announced/ }).waitFor({ state: "detached" });
    expect((await (await conun.attach(jobId(job))).state()).funded > 0n).to.equal(true);
  });
});
