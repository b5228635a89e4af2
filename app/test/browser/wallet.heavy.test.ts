import { type Address, Conun, con } from "@conun/sdk";
import { expect } from "chai";
import type { Locator, Page } from "playwright-core";
import { barriers } from "../lib/axe.ts";
import { hasBrowser, openStage, type Stage } from "../lib/stage.ts";
import { installWallet, walletOf } from "../lib/wallet.ts";

const PASSPHRASE = "some good words";
const press = (page: Page | Locator, name: string): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click();

/** Fills in the form that is open: the fields by their labels. */
async function fill(page: Page, fields: Readonly<Record<string, string>>, next: string): Promise<void> {
  const dialog = page.locator("dialog");
  for (const [label, value] of Object.entries(fields)) await dialog.getByLabel(label, { exact: true }).fill(value);
  await press(dialog, next);
}

describe("the wallet of the web app, in a real browser", function () {
  this.timeout(180_000);
  let stage: Stage;

  before(async function () {
    if (!hasBrowser) return this.skip();
    stage = await openStage();
  });

  it("keeps an invitation encrypted, also one that an earlier release has stored", async () => {
    const [given, older] = ["a", "b"].map((letter) => letter.repeat(43));
    const { page } = await stage.page(`#invitation=${given}`, { context: { serviceWorkers: "block" } });
    const expectKept = async (secret) => {
      await page.waitForFunction(() => localStorage.getItem("conun.invitation") === "", undefined, { timeout: 20_000 });
      const [request] = await Promise.all([page.waitForRequest(/networks\.json/), page.reload()]);
      expect(request.headers().authorization).to.equal(`Bearer ${secret}`);
      expect(JSON.stringify(await page.context().storageState({ indexedDB: true }))).not.to.include(secret);
    };
    await expectKept(given);
    await page.evaluate((secret) => localStorage.setItem("conun.invitation", secret), older);
    await page.reload();
    await expectKept(older);
    await page.context().close();
  });

  it("one click makes an account that can pay; it sends, and is there after a reload", async () => {
    const { page, errors } = await stage.page("#/me", { width: 360 });
    const { chain, deployment } = stage.market;
    await using conun = await Conun.connect({ rpc: chain.rpc, deployment });
    const to = stage.market.account(5).address as Address;
    const before = await conun.balance(to);
    await press(page, "Get CON to try things");
    await page.getByText("All of your CON").waitFor();
    await press(page, "Send");
    await fill(page, { To: deployment.token, Amount: "2.5" }, "Next");
    await page.getByText("This is one of CONUN's contracts.").waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    await fill(page, { To: to }, "Next");
    await page.getByText("A transfer cannot be undone").waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    await press(page.locator("dialog"), "Send");
    await page
      .locator(".told", { hasText: "Done: Send 2.5 CON" })
      .getByRole("link", { name: "See the transaction" })
      .waitFor();
    expect((await conun.balance(to)) - before).to.equal(con("2.5"));
    await page.reload();
    await page.getByText("997.5", { exact: false }).first().waitFor();
    expect(errors).to.deep.equal([]);
  });

  it("closes its dialogs on the way back, and signs out in all tabs", async () => {
    const { page } = await stage.page("#/about");
    await page.goto(`${stage.url}#/me`);
    await press(page, "Get CON to try things");
    await press(page, "Send");
    await page.locator("dialog").waitFor();
    await page.goBack();
    await page.locator("dialog").waitFor({ state: "detached" });
    const other = await page.context().newPage();
    await other.goto(`${stage.url}#/me`);
    await page.locator("header .account[title]").waitFor();
    await press(other, "Sign out");
    await page.locator("header .account[title^='0x']").waitFor({ state: "detached" });
    await page.context().close();
  });

  it("asks the browser to keep an account for good, and can send all of its coins that it offers", async () => {
    const watch = "navigator.storage.persist = async () => (window.isAskedToKeep = true)";
    const { page, errors } = await stage.page("#/me", { before: async (one) => void (await one.addInitScript(watch)) });
    await press(page, "Get CON to try things");
    await page.getByText("All of your CON").waitFor();
    expect(await page.evaluate("window.isAskedToKeep")).to.equal(true);
    await press(page, "Send");
    const dialog = page.locator("dialog");
    await dialog.locator("select").selectOption("coin");
    await dialog.getByRole("button", { name: /^All/ }).click();
    await fill(page, { To: stage.market.account(7).address }, "Next");
    await dialog.locator("dd", { hasText: "about" }).waitFor();
    await press(dialog, "Send");
    await page.getByText("Done: Send").waitFor();
    expect(errors).to.deep.equal([]);
  });

  it("a wallet that says no, is elsewhere, or changes its account is followed in plain words", async () => {
    const { chain } = stage.market;
    const [first, second] = [stage.market.account(1).address, stage.market.account(2).address];
    const options = { rpc: chain.rpc, address: first, chainId: 5, isNew: true };
    const { page } = await stage.page("#/me", { before: (one) => installWallet(one, options) });
    const wallet = walletOf(page);
    await press(page, "Choose an account");
    await wallet.refuse(true);
    await page.getByText("Test Wallet").click();
    await page.getByText("You declined the request in your wallet.").waitFor();
    await wallet.refuse(false);
    await page.getByText("Test Wallet").click();
    await press(page, "Send");
    await fill(page, { To: stage.market.account(6).address, Amount: "1" }, "Next");
    const dialog = page.locator("dialog");
    await wallet.refuse(true);
    await press(dialog, "Send");
    await page.getByText("Your wallet is on another network and did not switch.").waitFor();
    await page.getByText("Nothing was sent: your money is where it was.").waitFor();
    await wallet.refuse(false);
    await press(dialog, "Try again");
    await page.getByText("Done: Send 1 CON").waitFor();
    expect(await wallet.calls()).to.include("wallet_addEthereumChain");

    await press(page, "Send");
    await fill(page, { To: stage.market.account(6).address, Amount: "1" }, "Next");
    await dialog.locator(".terms").waitFor();
    await wallet.useAccount(stage.market.account(3).address);
    await page.getByText("Start again to see what that account would pay.").waitFor();
    expect(await dialog.count()).to.equal(0);
    await wallet.useAccount(second);
    await page.locator(`header [title="${second}"]`).waitFor();
    await wallet.useAccount(undefined);
    await page.getByText("Your wallet disconnected from this page.").waitFor();
  });

  it("offers neither a retry nor Cancel for a transfer whose answer was lost", async () => {
    const options = { rpc: stage.market.chain.rpc, address: stage.market.account(1).address };
    const { page } = await stage.page("#/me", { before: (one) => installWallet(one, options) });
    await page.evaluate(`{
      const signs = window.testWalletSigns;
      window.testWalletSigns = async (...request) => {
        await signs(...request);
        throw Object.assign(new Error("request timed out"), { code: -32603 });
      };
    }`);
    await press(page, "Choose an account");
    await page.getByText("Test Wallet").click();
    await press(page, "Send");
    await fill(page, { To: stage.market.account(6).address, Amount: "1" }, "Next");
    const dialog = page.locator("dialog");
    await press(dialog, "Send");
    await dialog.getByText("may have been sent").waitFor();
    expect(await dialog.locator(".actions button").allTextContents()).to.deep.equal(["Close"]);
  });

  it("a pocket shows its address only once its backup is proved, and opens by its passphrase", async () => {
    const { page, errors } = await stage.page("#/me");
    await press(page, "Choose an account");
    await page.getByText("Create a pocket wallet").click();
    await fill(page, { "Choose a passphrase": PASSPHRASE, "Type it again": "some good worms" }, "Next");
    await page.getByText("The passphrases do not match.").waitFor();
    await page.getByLabel("Show what I type").check();
    await page.locator("dialog input[type=password]").first().waitFor({ state: "detached" });
    await fill(page, { "Type it again": PASSPHRASE }, "Next");
    await page.getByText("Write down these twelve words").waitFor();
    const words = await page.locator(".words li").allTextContents();
    expect(words).to.have.length(12);
    expect(await barriers(page)).to.deep.equal([]);
    await press(page, "I wrote them down");
    await page.getByText("Please type two of your words.").waitFor();
    expect(await page.locator("main .account").count()).to.equal(0);
    for (const field of await page.locator("dialog .field").all()) {
      const number = Number((await field.locator("label").textContent())?.match(/\d+/)?.[0]);
      await field.locator("input").fill(words[number - 1] ?? "");
    }
    await press(page, "Open my wallet");
    await page.getByText("All of your CON").waitFor();
    const address = (await page.locator("main .account").first().getAttribute("title")) ?? "";
    await press(page, "Get test CON");
    await page.getByText("1,000").first().waitFor();
    await page.reload();
    await press(page, "Send");
    await fill(page, { Passphrase: "another one" }, "Unlock");
    await page.getByText("This passphrase is wrong.").waitFor();
    await fill(page, { Passphrase: PASSPHRASE }, "Unlock");
    await page.locator("dialog").getByLabel("To", { exact: true }).waitFor();
    expect(errors).to.deep.equal([]);

    const { page: other } = await stage.page("#/me");
    await press(other, "Choose an account");
    await other.getByText("Restore a pocket wallet").click();
    const wrongFile = { name: "other.json", mimeType: "application/json", buffer: Buffer.from("{}") };
    await other.locator("dialog input[type=file]").setInputFiles(wrongFile);
    await other.getByRole("button", { name: "Open my wallet" }).click();
    await other.locator("dialog .wrong").waitFor();
    const typed = words.join(" ").toUpperCase();
    await fill(
      other,
      { "Your twelve words": typed, "Choose a passphrase": PASSPHRASE, "Type it again": PASSPHRASE },
      "Open my wallet",
    );
    await other.locator(`main [title="${address}"]`).waitFor();
  });
});
