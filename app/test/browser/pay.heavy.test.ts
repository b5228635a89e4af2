import { readFileSync } from "node:fs";
import { type Address, con, createClient, transfer } from "@conun/sdk";
import { developmentSigner } from "@conun/sdk/node";
import { getPayCode, getPayToken } from "@conun/sdk/pay";
import { type Serving, serveApp } from "@conun/worker-node/cli";
import { expect } from "chai";
import type { Locator, Page } from "playwright-core";
import { openPayHub, type PayHub } from "../../../test/lib/pay-hub.ts";
import { type ListStage, openListStage } from "../../../test/lib/pay-lists.ts";
import { barriers } from "../lib/axe.ts";
import { holdBefore } from "../lib/camera.ts";
import { hasBrowser, visit } from "../lib/stage.ts";
import { installWallet, walletOf } from "../lib/wallet.ts";

const CUSTOMER = developmentSigner(4).address as Address;
const MERCHANT = developmentSigner(5).address as Address;
/** Has coins, and nothing else to do with the shop. */
const CLERK = developmentSigner(6).address as Address;
const MARKUP = "<img src=x>";

const press = (page: Page | Locator, name: string): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click();
const code = (page: Page, of: string): Locator => page.getByRole("img", { name: `${of} code` });
const paid = (page: Page): Promise<void> => page.getByRole("heading", { name: "Paid", exact: true }).waitFor();

/** What a page's button copies of the code that it shows. */
async function copied(page: Page): Promise<string> {
  await press(page, "Copy the code");
  await page.getByRole("button", { name: "Copied" }).waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

/** A phone's guarantee, which is out of sight until it is asked for. */
async function guaranteeOf(phone: Page): Promise<string> {
  expect(await code(phone, "guarantee").isVisible()).to.equal(false);
  await phone.getByText("Is the shop's terminal offline?").click();
  return copied(phone);
}

/** Nothing sticks out of the screen, and axe finds nothing. */
async function isWhole(page: Page): Promise<void> {
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).to.be.at.most(0);
  expect(await barriers(page)).to.deep.equal([]);
}

describe("a purse and a till, in a real browser", function () {
  this.timeout(120_000);
  this.bail(true);
  const all = new AsyncDisposableStack();
  const complaints: (readonly string[])[] = [];
  let chain: ListStage;
  let shop: PayHub;
  let app: Serving;
  let phone: Page;
  let till: Page;

  async function open(place: string, width: number, address?: Address): Promise<Page> {
    const context = { permissions: ["clipboard-read", "clipboard-write"] };
    const before = async (page: Page) => address && installWallet(page, { rpc: chain.node.url, address });
    const { page, errors } = await visit(app.url + place, { width, context, before });
    all.defer(() => page.context().close());
    complaints.push(errors);
    return page;
  }

  async function charge(amount: string, text: string): Promise<void> {
    for (const key of amount) await press(till, key);
    await till.getByLabel("Description").fill(text);
    await press(till, "Show the code");
    await code(till, "order").waitFor();
  }

  before(async function () {
    if (!hasBrowser) return this.skip();
    chain = all.adopt(await openListStage(), (one) => one.close());
    const { client } = await chain.account({ con: con("50"), coins: con("1") });
    await transfer(client, { to: CUSTOMER, amount: con("50") });
    shop = all.adopt(await openPayHub({}, chain), (one) => one.close());
    const network = {
      ...{ id: "shops", name: "Shops", chainId: client.chainId, deployment: chain.deployment },
      ...{ rpc: [chain.node.url], storage: [chain.storage.url] },
      pay: { hub: shop.hub.url, getCon: "https://pool.example/con" },
    };
    const served = await serveApp({ networks: () => ({ networks: [network] }), port: 0 });
    if (served === undefined) throw new Error("The web app is not built: node scripts/prepare.ts app");
    app = all.adopt(served, (one) => one.stop());
    [phone, till] = await Promise.all([open("#/pay", 360, CUSTOMER), open("#/till", 1024, CLERK)]);
  });

  after(() => all.disposeAsync());

  it("opens a till that never has the merchant's wallet", async () => {
    await till.getByLabel("Shop name").fill("Café 다온");
    await till.getByRole("button", { name: "Create or connect an account" }).waitFor();
    await till.getByLabel("Merchant's account").fill(MERCHANT);
    await isWhole(till);
    await press(till, "Open the terminal");
    const merchant = await open(new URL(await copied(till)).hash, 360, MERCHANT);
    await press(merchant, "Approve");
    await merchant.locator(".wallets button", { hasText: "Test" }).first().click();
    await till.getByLabel("Or paste a code").fill(await copied(merchant));
    await press(till, "Read");
    await till.getByRole("heading", { name: "Café 다온" }).waitFor();
    await merchant.close();
  });

  it("reads an order by the camera, fills a purse by signatures alone, and pays with one tap", async () => {
    expect(await phone.getByRole("link", { name: "Get CON" }).getAttribute("href")).to.equal(
      "https://pool.example/con",
    );
    await charge("3.5", `=Tea ${MARKUP}`);
    await isWhole(till);
    await holdBefore(phone, code(till, "order"));
    await press(phone, "Scan a code");
    await phone.getByText(MARKUP).waitFor();
    await press(phone, "Open a payment channel");
    await phone.locator(".wallets button", { hasText: "Test" }).first().click();
    await phone.getByLabel("Amount").fill("20");
    await isWhole(phone);
    await press(phone, "Add funds");
    await phone.locator("dialog").waitFor({ state: "detached" });
    await isWhole(phone);
    await press(phone, "Pay 3.5 CON");
    await Promise.all([paid(phone), paid(till)]);
    expect(await walletOf(phone).calls()).not.to.include("eth_sendTransaction");
    await isWhole(phone);
    await press(till, "Next customer");
  });

  it("pays at a till that opens without a connection, and by the code of this order alone", async () => {
    const earlier = await guaranteeOf(phone);
    await till.getByText("also works offline").waitFor();
    await phone.goto(`${app.url}#/pay`);
    await phone.getByText("also works offline").waitFor();
    await phone.reload();
    // From here on both have only the files that they have kept.
    await app.stop();
    await (await till.context().newCDPSession(till)).send("Network.clearBrowserCache");
    await till.context().setOffline(true);
    await till.reload();
    await charge("2", "Cake");
    await phone.goto(await copied(till));
    await press(phone, "Pay 2 CON");
    await paid(phone);
    await till.keyboard.type(`${earlier}\n`);
    await till.getByText("This code belongs to another order.").waitFor();
    await till.keyboard.type(`${await guaranteeOf(phone)}\n`);
    await paid(till);
    await isWhole(till);
    await press(till, "Next customer");
    await till.context().setOffline(false);
  });

  it("pays with a phone that opens without a connection", async () => {
    await phone.context().setOffline(true);
    await charge("1", "Water");
    await phone.goto(await copied(till));
    await phone.reload();
    await press(phone, "Pay 1 CON");
    await holdBefore(till, code(phone, "payment"));
    await isWhole(phone);
    await press(till, "Scan the phone's code");
    await paid(till);
    await holdBefore(phone, code(till, "guarantee"));
    await press(phone, "Scan the terminal's reply");
    await paid(phone);
    await phone.getByRole("link", { name: "My payment channel" }).click();
    await phone.locator(".purse", { hasText: "13.5 CON" }).waitFor();
    await isWhole(phone);
    await press(till, "Next customer");
    await phone.context().setOffline(false);
  });

  it("sells by a button, twice, and leads back to a shop only by http(s)", async () => {
    await press(till, "1");
    await press(till, "Create a payment link or button");
    const link = await till.getByRole("textbox", { name: "Link" }).inputValue();
    expect(await till.getByLabel("Button, as HTML").inputValue()).to.include(link.replaceAll("&", "&#38;"));
    await press(till, "Close");
    await phone.goto(`${link}&back=javascript:alert(1)`);
    await press(phone, "Pay 1 CON");
    await paid(phone);
    expect(await phone.getByRole("link", { name: "Back to" }).count()).to.equal(0);
    await phone.goto(`${link}&back=https://shop.example/thanks`);
    await press(phone, "Pay again");
    await phone.getByText("Afterwards you can go back to shop.example.").waitFor();
    await press(phone, "Pay 1 CON");
    await phone.getByRole("link", { name: "Back to shop.example" }).waitFor();
    await till.getByText("5 sales, 8.5 CON").waitFor();
  });

  it("refunds a part and the rest, and lists the day as CSV", async () => {
    const sale = till.getByRole("listitem").filter({ hasText: MARKUP });
    await press(sale, "Refund");
    await till.locator("dialog").getByLabel("Amount").fill("3,5");
    await press(till.locator("dialog"), "Refund");
    await till.getByText("Enter the amount with a decimal point").waitFor();
    await till.locator("dialog").getByLabel("Amount").fill("4");
    await press(till.locator("dialog"), "Refund");
    await till.getByText("This refund exceeds the limit for this sale.").waitFor();
    await till.locator("dialog").getByLabel("Amount").fill("1");
    await press(till.locator("dialog"), "Refund");
    await sale.getByText("Refunded: 1 CON").waitFor();
    await press(sale, "Refund");
    await press(till.locator("dialog"), "Refund");
    await sale.getByText("Refunded: 2.5 CON").waitFor();
    expect(await shop.balance(CUSTOMER)).to.equal(con("33.5"));
    await till.setViewportSize({ width: 360, height: 900 });
    await isWhole(till);
    const saving = till.waitForEvent("download");
    await press(till, "CSV");
    const rows = readFileSync(await (await saving).path(), "utf8")
      .trim()
      .split("\r\n")
      .slice(1);
    const cells = rows.map((row) => row.split(","));
    expect(cells.map((row) => row[2]).join()).to.equal("3.5,2,1,1,1,-1,-2.5");
    expect(cells[0]?.[6]).to.equal(`"'=Tea ${MARKUP}"`);
  });

  it("shows a list's row and its message, and claims it", async () => {
    const { client } = await chain.account({ con: con("5"), coins: con("1") });
    const own = all.adopt(
      await createClient({ rpc: chain.node.url, deployment: chain.deployment, signer: developmentSigner(4) }),
      (one) => one.close(),
    );
    const payments = [{ to: await getPayCode(own), amount: con("5"), message: `Thank you ${MARKUP}` }];
    const lists = chain.listsOf(client);
    const { list } = await lists.send(await lists.plan({ token: await getPayToken(client), payments }));
    await phone.goto(`${app.url}#/pay?list=${list.codeOf(0)}`);
    await press(phone, "Read the message");
    await phone.getByText(`Thank you ${MARKUP}`).waitFor();
    await isWhole(phone);
    await press(phone, "Claim");
    await phone.getByText("It has arrived").waitFor();
    expect(await shop.balance(CUSTOMER)).to.equal(con("38.5"));
  });

  it("collects without the hub, by anybody's coins", async () => {
    await press(till, "Collect without the hub");
    await till.locator(".wallets button", { hasText: "Test" }).first().click();
    await press(till.locator("dialog"), "Collect");
    await till.getByText("Done: Collect").waitFor();
    expect(await shop.balance(MERCHANT), "sales less fee and refunds").to.equal(con("4.9575"));
  });

  it("gives a purse's rest back: by its wallet as for a lost phone, and by the phone", async () => {
    await phone.goto(`${app.url}#/pay`);
    await phone.getByText("Lost a phone?").click();
    await press(phone, "Find my channels");
    await press(phone, "Next");
    await press(phone.locator("dialog"), "Withdraw the balance");
    await phone.getByText("11.5 CON is back in the wallet.").waitFor();
    expect(await shop.balance(CUSTOMER)).to.equal(con("50"));
    await phone.reload();
    await press(phone, "Open a payment channel");
    await phone.getByLabel("Amount").fill("2");
    await press(phone, "Add funds");
    await phone.locator(".purse", { hasText: "2 CON" }).waitFor();
    await press(phone, "Withdraw the balance");
    await press(phone, "Close the channel");
    await phone.getByText("2 CON is back in the wallet.").waitFor();
  });

  it("warns a till of its hub's notice, and closes it", async () => {
    const [line] = (await shop.hub.status()).tills;
    await shop.hub.giveNotice(line?.id ?? "0x");
    await till.reload();
    await till.getByText("This terminal no longer accepts payments").waitFor();
    await press(till, "Close the terminal permanently");
    await press(till.locator("dialog"), "Close the terminal permanently");
    await till.getByRole("link", { name: "Set up a new terminal" }).click();
    await till.getByLabel("Merchant's account").fill("");
    await press(till, "Create or connect an account");
    await till.getByRole("button", { name: "Create or connect an account" }).waitFor({ state: "detached" });
    expect(await till.getByLabel("Merchant's account").inputValue()).to.equal(CLERK);
    // Browsers complain of each request that fails for want of a connection.
    expect(complaints.flat().filter((text) => !text.startsWith("Failed to load resource"))).to.deep.equal([]);
  });
});
