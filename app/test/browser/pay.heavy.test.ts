import { readFileSync } from "node:fs";
import { type Serving, serveApp } from "@conun/cli-kit/internal";
import { type Address, con, createClient, transfer } from "@conun/sdk";
import type { PayStore } from "@conun/sdk/internal/pay";
import { developmentSigner } from "@conun/sdk/node";
import { getPayCode, getPayToken, MemoryPayStore } from "@conun/sdk/pay";
import { expect } from "chai";
import { encryptKeystoreJsonSync } from "ethers";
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
const PASSPHRASE = "some good words";
const FIVE_ITEMS =
  "아이스 아메리카노 2잔, 따뜻한 카페라떼 1잔, 딸기 생크림 케이크 1조각, 초콜릿 크루아상 2개, 유자차 1잔";

const press = (page: Page | Locator, name: string): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click();
const code = (page: Page, of: string): Locator => page.getByRole("img", { name: `${of} code` });
const paid = (page: Page): Promise<void> => page.getByRole("heading", { name: "Paid", exact: true }).waitFor();

async function choosePassphrase(page: Page): Promise<void> {
  for (const label of ["Choose a passphrase", "Type it again"]) await page.getByLabel(label).fill(PASSPHRASE);
  await press(page, "Save");
}

async function unlock(page: Page, passphrase = PASSPHRASE): Promise<void> {
  await page.getByLabel("Passphrase", { exact: true }).fill(passphrase);
  await press(page, "Unlock");
}

async function reload(page: Page): Promise<void> {
  await page.reload();
  await unlock(page);
  await page.locator("dialog").waitFor({ state: "detached" });
}

/** Adds entries to a table of the page's IndexedDB. @returns All its values, as JSON. */
const inDatabase = (page: Page, name: string, table: string, entries: [IDBValidKey, unknown][] = []): Promise<string> =>
  page.evaluate(`new Promise((resolve, reject) => {
    const opening = Object.assign(indexedDB.open("${name}"), { onerror: reject });
    opening.onupgradeneeded = () => opening.result.createObjectStore("${table}");
    opening.onsuccess = () => {
      const store = opening.result.transaction("${table}", "readwrite").objectStore("${table}");
      for (const [key, value] of ${JSON.stringify(entries)}) store.put(value, key);
      const all = store.getAll();
      store.transaction.oncomplete = () => resolve(JSON.stringify(all.result));
    };
  })`);

const PLAIN_KEY = /key\\":\\"0x[0-9a-f]{64}/;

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

  async function serve(): Promise<Serving> {
    const network = {
      ...{ id: "shops", name: "Shops", chainId: chain.deployment.chainId, deployment: chain.deployment },
      ...{ rpc: [chain.node.url], storage: [chain.storage.url] },
      pay: { hub: shop.hub.url, getCon: "https://pool.example/con" },
    };
    const served = await serveApp({ networks: () => ({ networks: [network] }), port: 0 });
    if (served === undefined) throw new Error("The web app is not built: node scripts/prepare.ts app");
    return all.adopt(served, (one) => one.stop());
  }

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
    app = await serve();
    [phone, till] = await Promise.all([open("#/pay", 360, CUSTOMER), open("#/till", 1024, CLERK)]);
  });

  after(() => all.disposeAsync());

  it("opens a till that never has the merchant's wallet", async () => {
    await till.getByLabel("Shop name").fill("Café 다온");
    await till.getByRole("button", { name: "Create or connect an account" }).waitFor();
    await till.getByLabel("Merchant's account").fill(MERCHANT);
    await isWhole(till);
    await press(till, "Open the terminal");
    await choosePassphrase(till);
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
    await phone.getByLabel("Use no passphrase").waitFor();
    await isWhole(phone);
    await choosePassphrase(phone);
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
    for (const page of [phone, till]) expect(await inDatabase(page, "conun-pay", "books")).not.to.match(PLAIN_KEY);
  });

  it("pays at a till that opens without a connection, and by the code of this order alone", async () => {
    const earlier = await guaranteeOf(phone);
    await till.getByText("also works offline").waitFor();
    await phone.goto(`${app.url}#/pay`);
    await phone.getByText("also works offline").waitFor();
    await reload(phone);
    // From here on both have only the files that they have kept.
    await app.stop();
    await (await till.context().newCDPSession(till)).send("Network.clearBrowserCache");
    await till.context().setOffline(true);
    await reload(till);
    await till.getByLabel("Description").fill("가".repeat(81));
    await till.getByText("At most 240 Latin or 80 Korean characters.").waitFor();
    await till.getByText("This is too long.").waitFor();
    await charge("2", FIVE_ITEMS);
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
    await reload(phone);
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
    await reload(phone);
    await phone.getByText("This is a new payment. You last used this link on").waitFor();
    expect(await phone.getByRole("heading", { name: "Paid" }).count(), "a returning customer").to.equal(0);
    await phone.getByText("Afterwards you can go back to shop.example.").waitFor();
    await press(phone, "Pay 1 CON");
    await phone.getByRole("link", { name: "Back to shop.example" }).waitFor();
    await till.getByText("5 sales, 8.5 CON").waitFor();
    await press(phone, "Pay again");
    await phone.getByRole("button", { name: "Pay 1 CON" }).waitFor();
  });

  it("refunds a part and the rest, each once, and lists the day as CSV", async () => {
    const sale = till.getByRole("listitem").filter({ hasText: MARKUP });
    const dialog = till.locator("dialog");
    const refund = async (amount: string): Promise<void> => {
      await dialog.getByLabel("Amount").fill(amount);
      await press(dialog, "Refund");
    };
    await press(sale, "Refund");
    await refund("3,500");
    await till.getByText("This comma could separate thousands or decimals.").waitFor();
    await refund("4");
    await till.getByText("This refund exceeds the limit for this sale.").waitFor();

    // Without the hub nothing is signed, so the refund can be changed or cancelled.
    await till.route(`${shop.hub.url}/**`, (route) => route.abort());
    await refund("0.5");
    await dialog.getByText("The payment hub is not responding.").waitFor();
    await press(dialog, "Cancel");
    await till.unrouteAll();
    await press(sale, "Refund");
    expect(await dialog.getByLabel("Amount").inputValue()).to.equal("3.5");
    await refund("1");
    await sale.getByText("Refunded: 1 CON").waitFor();
    await dialog.waitFor({ state: "detached" });
    expect(await shop.balance(CUSTOMER)).to.equal(con("31"));

    // A signed refund may have reached the hub, so it can only be finished.
    await till.route(`${shop.hub.url}/till/refund`, (route) => route.abort());
    await press(sale, "Refund");
    await refund("2,5");
    await sale.getByText("A refund of 2.5 CON is signed and cannot be cancelled.").waitFor();
    await dialog.waitFor({ state: "detached" });
    await till.unrouteAll();
    await till.evaluate(() => dispatchEvent(new Event("online")));
    await sale.getByText("Refunded: 2.5 CON").waitFor();
    expect(await shop.balance(CUSTOMER)).to.equal(con("33.5"));
    await till.getByText("Net total: 4.9575 CON").waitFor();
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

  it("counts the channel among the account's CON", async () => {
    await phone.goto(`${app.url}#/me`);
    await phone.locator(".where-parts div", { hasText: /In payment channels\s*11\.5/ }).waitFor();
    await phone.locator(".whole", { hasText: /^50\D/ }).waitFor();
    await isWhole(phone);
  });

  it("gives a purse's rest back: by its wallet as for a lost phone, and by the phone", async () => {
    await phone.goto(`${app.url}#/pay`);
    await phone.getByText("Lost a phone?").click();
    await press(phone, "Find my channels");
    await press(phone, "Next");
    await press(phone.locator("dialog"), "Withdraw the balance");
    await phone.getByText("11.5 CON is back in the wallet.").waitFor();
    expect(await shop.balance(CUSTOMER)).to.equal(con("50"));
    await reload(phone);
    await press(phone, "Open a payment channel");
    await phone.getByLabel("Amount").fill("2");
    await phone.route(`${shop.hub.url}/purse/deposit`, (route) => route.abort());
    await press(phone, "Add funds");
    await phone.locator(".purse", { hasText: "A top-up of 2 CON is signed" }).waitFor();
    await phone.locator("dialog").waitFor({ state: "detached" });
    await phone.unrouteAll();
    await press(phone, "Top up");
    await press(phone, "Add funds");
    await phone.locator("dialog").waitFor({ state: "detached" });
    await phone.locator(".purse .pay-sum", { hasText: "2 CON" }).waitFor();
    await press(phone, "Withdraw the balance");
    await press(phone, "Close the channel");
    await phone.getByText("2 CON is back in the wallet.").waitFor();
  });

  it("encrypts the keys that an earlier release stored, and opens them only by their passphrase", async () => {
    app = await serve();
    const entries: [IDBValidKey, unknown][] = [];
    const storeFor = (kind: string): PayStore => {
      const [store, shelf] = [new MemoryPayStore(), `${chain.deployment.chainId}/${kind}`];
      const update = store.update.bind(store);
      entries.push([["shelf", shelf], JSON.stringify([`${shelf}/old`])]);
      store.update = (keys, change) =>
        update(keys, (values) => {
          const changed = change(values);
          for (const [key, value] of Object.entries(changed)) entries.push([[`${shelf}/old`, key], value]);
          return changed;
        });
      return store;
    };
    await shop.customer({ store: storeFor("purse"), deposit: con("7") });
    const { till: old } = await shop.merchant({ store: storeFor("till"), name: "Old shop" });
    const order = await old.order({ amount: con("3") });
    const page = await open("#/about", 1024);
    expect(await inDatabase(page, "conun-pay", "books", entries)).to.match(PLAIN_KEY);

    await page.goto(old.link(order, app.url));
    await choosePassphrase(page);
    await page.locator("dialog").waitFor({ state: "detached" });
    expect(await inDatabase(page, "conun-pay", "books")).not.to.match(PLAIN_KEY);
    await page.reload();
    await unlock(page, "another one");
    await page.getByText("This passphrase is wrong.").waitFor();
    await unlock(page);
    await press(page, "Pay 3 CON");
    await paid(page);
    await page.goto(`${app.url}#/till`);
    await page.getByText("1 sale, 3 CON").waitFor();

    const unpayable = await old.order({ amount: con("1") });
    await shop.hub.giveNotice(old.id);
    await page.goto(old.link(unpayable, app.url));
    await press(page, "Pay 1 CON");
    await page.getByText("The shop's terminal is closed. Nothing was charged, and your channel still works.").waitFor();

    await page.goto(`${app.url}#/till`);
    await page.reload();
    await press(page.locator("dialog"), "Cancel");
    await press(page, "Forgot the passphrase?");
    await press(page, "Delete them permanently");
    await page.getByLabel("Shop name").waitFor();
  });

  it("encrypts a stored key that has no passphrase, and needs none for payments if told so", async () => {
    const { address, privateKey } = developmentSigner(7);
    await transfer((await chain.account({ con: con("9"), coins: con("1") })).client, {
      to: address as Address,
      amount: con("9"),
    });
    const keystore = encryptKeystoreJsonSync({ address, privateKey }, "", { scrypt: { N: 2 } });
    const page = await open("#/about", 1024);
    await inDatabase(page, "conun", "keys", [[address, { address, keystore, node: true }]]);
    const account = JSON.stringify({ address, kind: "pocket", name: "Node", node: true });
    await page.evaluate((text) => localStorage.setItem("conun.account", text), account);
    await page.goto(`${app.url}#/pay`);
    await page.reload();
    await press(page, "Open a payment channel");
    await page.getByLabel("Use no passphrase").check();
    await press(page, "Save");
    await page.getByLabel("Amount").fill("4");
    await press(page, "Add funds");
    await page.locator("dialog").waitFor({ state: "detached" });
    expect(await inDatabase(page, "conun", "keys"))
      .to.include(address)
      .and.not.include("ciphertext");
    expect(await inDatabase(page, "conun-pay", "books")).not.to.match(PLAIN_KEY);
    await page.reload();
    await page.locator(".purse", { hasText: "4 CON" }).waitFor();

    await page.goto(`${app.url}#/me`);
    await press(page, "Send");
    await page.getByLabel("To", { exact: true }).fill(CLERK);
    await page.getByLabel("Amount").fill("1,500");
    await press(page, "Next");
    await page.getByText("This comma could separate thousands or decimals.").waitFor();
    await page.getByLabel("Amount").fill("0,500");
    await press(page, "Next");
    await page.getByRole("heading", { name: "Send 0.5 CON" }).waitFor();
    const before = await shop.balance(CLERK);
    await press(page.locator("dialog"), "Send");
    await page.getByText("Done: Send 0.5 CON").waitFor();
    expect((await shop.balance(CLERK)) - before).to.equal(con("0.5"));
  });

  it("warns a till of its hub's notice, and closes it", async () => {
    const [line] = (await shop.hub.status()).tills;
    await shop.hub.giveNotice(line?.id ?? "0x");
    await reload(till);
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
