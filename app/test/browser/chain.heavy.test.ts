import { readFileSync } from "node:fs";
import { Conun, con } from "@conun/sdk";
import { expect } from "chai";
import { startApp } from "../../../cli/src/local/app.ts";
import { startLocalMarket } from "../../../cli/src/local/market.ts";
import { hasBrowser, visit } from "../lib/stage.ts";

const PRIMES = readFileSync(new URL("../../../examples/primes/primes.wasm", import.meta.url));

describe("an open page, while the chain is not as it should be", function () {
  this.timeout(360_000);
  const stage = new AsyncDisposableStack();

  before(function () {
    if (!hasBrowser) this.skip();
  });
  after(() => stage.disposeAsync());

  it("follows a job that is undone and comes again, and goes on after the chain was gone", async () => {
    const { signal } = new AbortController();
    const market = await startLocalMarket({ signal });
    stage.defer(() => market.stop());
    const { chain, deployment, storage } = market;
    const app = await startApp(market, { port: 0 });
    stage.defer(async () => app?.stop());
    const ask = async (method: string, ...params: unknown[]): Promise<unknown> => {
      const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
      const response = await fetch(chain.rpc, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body,
      });
      return ((await response.json()) as { result: unknown }).result;
    };

    const conun = await Conun.connect({
      ...{ rpc: chain.rpc, storage: [storage.url], deployment },
      signer: market.account(0),
    });
    const job = await conun.map(PRIMES, ["1000"], { budget: con("1"), name: "Now you see me" });
    const [posted] = (await ask("eth_getLogs", { fromBlock: "0x1", topics: [null, job.id] })) as {
      readonly transactionHash: string;
      readonly blockNumber: string;
    }[];
    const raw = await ask("eth_getRawTransactionByHash", posted?.transactionHash);
    // Whoever sent it would bring it back at once.
    await conun.close();

    const { page } = await visit(`${app?.url}#/job/${job.id}`, {});
    await page.getByRole("heading", { name: "Now you see me" }).waitFor();
    // A block that comes between the two requests leaves the job's own standing.
    while ((await ask("eth_getTransactionReceipt", posted?.transactionHash)) !== null) {
      await ask("anvil_reorg", Number(await ask("eth_blockNumber")) - Number(posted?.blockNumber) + 1, []);
    }
    // The page takes the node for one that lags first, which lasts 40 seconds.
    await page.getByRole("heading", { name: "This job is not on the network yet." }).waitFor({ timeout: 200_000 });
    expect(await ask("eth_sendRawTransaction", raw)).to.equal(posted?.transactionHash);
    await page.getByRole("heading", { name: "Now you see me" }).waitFor();

    await page.route(`${chain.rpc}/**`, (route) => route.abort());
    await page.getByText("The network is not responding. This data is from").waitFor();
    expect(await page.getByRole("heading", { name: "Now you see me" }).isVisible()).to.equal(true);
    await page.unroute(`${chain.rpc}/**`);
    await page.getByText("The network is not responding. This data is from").waitFor({ state: "detached" });
  });
});
