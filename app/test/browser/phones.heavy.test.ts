import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Conun, con, type Hex } from "@conun/sdk";
import type { WorkerModules } from "@conun/worker-node/internal";
import { expect } from "chai";
import { Wallet } from "ethers";
import type { Page } from "playwright-core";
import { hireCrew } from "../../../cli/src/local/crew.ts";
import { type LocalMarket, startLocalMarket } from "../../../cli/src/local/market.ts";
import { until } from "../../../test/lib/until.ts";
import type { Crew } from "../../../worker-node/src/phones/crew.ts";
import { servePhones } from "../../../worker-node/src/phones/serve.ts";
import { computeWords as t } from "../../src/text/compute.ts";
import { language } from "../../src/text/language.ts";
import { barriers } from "../lib/axe.ts";
import { startCoordinator } from "../lib/coordinator.ts";
import { inState, paidOn } from "../lib/public-node.ts";
import { hasBrowser, visit } from "../lib/stage.ts";

const PRIMES = readFileSync(new URL("../../../examples/primes/primes.wasm", import.meta.url));
const TASKS = 60;
/** Counting the primes up to it takes some tenths of a second. */
const UP_TO = 8_000_000;
const LANGUAGES = ["en", "ko"] as const;
/** Milliseconds that the worker takes longer for each: it waits for no phone, so the phone has to be the faster one. */
const SLOWER_MS = 500;

describe("phones of a worker", function () {
  this.timeout(240_000);
  const stage = new AsyncDisposableStack();

  let market: LocalMarket;

  before(async function () {
    if (!hasBrowser) this.skip();
    market = await startLocalMarket({ signal: new AbortController().signal });
    stage.defer(() => market.stop());
    await market.give(market.account(1).address, con("10000"));
  });
  after(() => stage.disposeAsync());

  it("scan its code, compute in real browsers, and earn CON, one in each language", async () => {
    const { signal } = new AbortController();
    await using paired = new AsyncDisposableStack();
    const { chain, deployment, storage } = market;
    const requester = market.account(1);
    const modules: WorkerModules = {
      execute: (honest) => async (task, over) => {
        await sleep(SLOWER_MS);
        return honest(task, over);
      },
    };
    const hired = await hireCrew(market, [{ owner: market.account(10), phones: true, modules }], {
      logLevel: "warn",
      signal,
    });
    paired.defer(() => hired.stop());
    const crew = hired.workers[0]?.phones as Crew;
    const network = { name: "local", rpc: [chain.rpc], storage: [storage.url], deployment };
    const open = { enabled: true, host: "127.0.0.1", port: 0, risk: 0n, url: undefined };
    const served = await servePhones(crew, open, network);
    paired.defer(() => served.stop());

    const phones = await Promise.all(
      LANGUAGES.map(async (code) => ({
        code,
        ...(await visit(crew.address as string, { width: 360, language: code })),
      })),
    );
    for (const { page } of phones) paired.defer(() => page.context().close());
    const eachPhone = async (see: (page: Page) => Promise<unknown>): Promise<void> => {
      for (const { code, page } of phones) {
        language.value = code; // that of the words
        await see(page);
      }
      language.value = LANGUAGES[0];
    };
    await eachPhone((page) => page.getByRole("button", { name: t.start, exact: true }).click());
    await eachPhone(async (page) => {
      await page.getByText(t.waiting).waitFor();
      expect(await barriers(page)).to.deep.equal([]);
    });

    const conun = await Conun.connect({ rpc: chain.rpc, storage: [storage.url], deployment, signer: requester });
    paired.defer(() => conun.close());
    const inputs = Array.from({ length: TASKS }, (_, i) => String(UP_TO + i));
    const job = await conun.map(PRIMES, inputs, {
      budget: con("100"),
      batchSize: TASKS,
      resolver: "votes",
      replicas: 1,
    });
    await eachPhone((page) => page.getByText(t.computing).waitFor());
    await job.settle();
    const paid = await until("both phones are paid", () => {
      const status = crew.status();
      return status.length === LANGUAGES.length && status.every(({ earned }) => earned !== "0") ? status : undefined;
    });
    for (const phone of paid) expect(phone).to.include({ dropped: undefined, here: true });
    const { total } = await conun.history.earnings({ owner: market.account(10).address as Hex });
    expect(paid.reduce((sum, { earned }) => sum + Number(earned), 0)).to.be.lessThan(Number(total.earned));
    await eachPhone((page) =>
      page
        .getByText(/^0\.\d+ CON$|^\d.* CON$/)
        .first()
        .waitFor(),
    );
    for (const { errors } of phones) expect(errors).to.deep.equal([]);
  });

  it("join a public coordinator with one tap, keep their key in every window, and are paid", async () => {
    const { chain, deployment, storage } = market;
    const network = { rpc: chain.rpc, storage: [storage.url], deployment };
    const url = await startCoordinator(market, stage);

    // A link cannot choose a coordinator that the site does not list.
    const look = { width: 360, context: { serviceWorkers: "block" } } as const;
    const { page, errors } = await visit(`${url}/#/compute/public?coordinator=${url}/other`, look);
    stage.defer(() => page.context().close());
    await page.getByRole("button", { name: "Start earning" }).click();
    await inState(page, "waiting");
    expect(await page.locator("main").textContent()).to.match(/keeps 15%.*trust the coordinator.*no cash-out/);
    expect(await page.locator("main").textContent())
      .to.match(/paid within/)
      .and.not.match(/Once 0 CON/);
    await page.getByRole("button", { name: "Back up the key" }).click();
    await page.locator(".words").waitFor();
    const { address } = Wallet.fromPhrase((await page.locator(".words li").allTextContents()).join(" "));
    await page.reload();
    await inState(page, "waiting");

    const second = await page.context().newPage();
    second.setDefaultTimeout(0);
    await second.goto(page.url());
    await inState(page, "elsewhere");
    await second.getByRole("button", { name: t.stop }).click();
    await second.evaluate(() => {
      Object.defineProperty(document, "hidden", { value: true });
      document.dispatchEvent(new Event("visibilitychange"));
    });
    await inState(page, "off");
    await page.getByRole("button", { name: t.start, exact: true }).click();
    await inState(page, "waiting");

    // A device that wakes up does not wait for its old connection.
    const reconnected = page.waitForEvent("websocket");
    await page.evaluate(() => {
      let now = Date.now();
      const real = Date.now;
      Date.now = () => (now += 3_600_000);
      new MutationObserver(() => Object.assign(Date, { now: real })).observe(document.querySelector(".now"), {
        attributes: true,
      });
    });
    await reconnected;
    await inState(page, "waiting");

    await using requester = await Conun.connect({ ...network, signer: market.account(1) });
    const inputs = ["1000000", "2000000", "3000000", "4000000"];
    const job = await requester.map(PRIMES, inputs, {
      price: { stepPrice: con("0.01") },
      batchSize: inputs.length,
      budget: con("100"),
    });
    await job.settle();
    const { earned, heldBack, due, paid } = await paidOn(page);
    expect(heldBack + due + paid).to.be.closeTo(earned, 1e-9);
    expect(heldBack).to.be.closeTo(earned / 2, 1e-9);
    expect(Number(await requester.balance(address)) / 1e18).to.be.closeTo(paid, 1e-9);
    expect(errors).to.deep.equal([]);
  });
});
