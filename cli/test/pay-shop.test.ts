import { deepEqual, equal, match } from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { X402_ADDRESSES } from "@conun/contracts";
import { CON } from "@conun/sdk";
import { conunPaths, saveNetwork } from "@conun/sdk/node";
import { tokenContract } from "@conun/sdk/pay";
import { x402Buyer } from "../../pay-node/test/lib/buyer.ts";
import { scriptOf } from "../../test/lib/command.ts";
import { openPayChain } from "../../test/lib/pay-chain.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

const MAIN = scriptOf("cli/src/main.ts");

describe("conun pay shop, orders and door", function () {
  this.timeout(120_000);
  const folder = temporaryFolder();
  const pay = (...args: string[]) => conun(["pay", ...args], folder.env());
  const orders = (...args: string[]) => pay("orders", ...args, "--shop", folder.path("shop.toml"));

  async function door(typed: string, ...args: string[]) {
    const stdin = Object.getOwnPropertyDescriptor(process, "stdin") as PropertyDescriptor;
    Object.defineProperty(process, "stdin", { value: Readable.from([typed]), configurable: true });
    return pay("door", "--event", "concert", ...args).finally(() => Object.defineProperty(process, "stdin", stdin));
  }

  it("sell the example, see to its orders, and let its tickets in once", async () => {
    await using all = new AsyncDisposableStack();
    const chain = all.adopt(await openPayChain(), (one) => one.close());
    const { node, deployment } = chain;
    await saveNetwork({ name: "local", rpc: [node.url], storage: [], deployment }, { paths: conunPaths(folder.env()) });
    const file = folder.path("shop.toml");
    equal((await pay("shop", file, "--example")).code, 0);
    match((await pay("shop", file, "--example")).stderr, /No example can be written/);
    const args = ["--conditions=conun-source", MAIN, "pay", "shop", file, "--port", "0", "--output", "json"];
    const shop = spawn(process.execPath, args, {
      env: { ...process.env, ...folder.env() },
      stdio: ["ignore", "pipe", "ignore"],
    });
    const ended = once(shop, "exit");
    all.defer(() => void shop.kill("SIGKILL"));
    const { value: first = "" } = await createInterface(shop.stdout)[Symbol.asyncIterator]().next();
    const { links, ticketKey } = JSON.parse(first);

    const { wallet, client } = await chain.account({ con: 20n * CON, coins: CON });
    await tokenContract(client, deployment.token).write("approve", [X402_ADDRESSES.permit2, 20n * CON]);
    const buyer = x402Buyer(wallet.privateKey, node.url, "auth-capture", deployment.token);
    const buy = async (link: string) => (await buyer.fetch(link)).json();
    const mug = await buy(`${links.mug}?note=Kim%1B[2J`);
    const [north, south, refunded] = [await buy(links.concert), await buy(links.concert), await buy(links.concert)];
    match((await orders("list")).stdout, /^1 .* mug +5 CON +held until .* Kim \[2J\n$/m);
    match((await orders("capture", `${mug.number}`)).stdout, /captured/);
    match((await orders("void", `${mug.number}`)).stderr, /SHOP_ORDER_REFUSED: Order 1 is captured/);
    const refund = (...args: string[]) => orders("refund", `${refunded.number}`, ...args);
    match((await refund("--amount", "1")).stderr, /partial refund revokes the ticket.*CONFIRMATION_MISSING/s);
    match((await refund("--amount", "1.5", "--yes")).stdout, /refunded 1.5 CON/);
    match((await refund("--amount", "1.5")).stdout, /refunded 1.5 CON/);
    for (const other of [[], ["--amount", "0.5"]]) {
      const { code, stderr } = await refund(...other);
      equal(code, 2);
      match(stderr, /SHOP_ORDER_REFUSED.*refunded once.* 1\.5 CON/);
    }
    const page = await fetch(refunded.link, { headers: { accept: "text/html" } });
    match(await page.text(), /A refund of 1\.5 CON was sent to your wallet\. The ticket is no longer valid/);
    await writeFile(folder.path("refunded.json"), (await orders("refunded")).stdout);
    shop.kill("SIGKILL");
    await ended;
    match((await orders("list")).stderr, /SHOP_NOT_RUNNING/);

    const own = ["--key", ticketKey, "--door", "north"];
    const typed = [north.ticket, "", south.ticket, refunded.ticket, "\x1b[2J", ""].join("\r");
    deepEqual((await door(typed, ...own, "--refunded", folder.path("refunded.json"))).stdout.split("\n"), [
      "YES  seat 1",
      "NO   seat 2 goes to door south",
      "NO   seat 3 was refunded",
      "NO   this is not a ticket of this shop",
      "",
    ]);
    const again = await door(`${north.ticket.toLowerCase()}\n${refunded.ticket}\n`, ...own);
    match(again.stdout, /^NO +seat 1 came in .* ago\nNO +seat 3 was refunded\n$/);
    match((await door("", ...own, "--refunded", file)).stderr, /not a list of this shop's refunded tickets/);
    match((await door("", "--key", wallet.address)).stderr, /not the ticket key/);
  });
});
