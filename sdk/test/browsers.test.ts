import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { build } from "esbuild";
import { browsers, runInBrowser } from "../../test/lib/browsers.ts";
import { sleep } from "../src/abort.ts";
import { type Conun, con, type Hex } from "../src/index.ts";
import { rawCid } from "../src/storage/cid.ts";
import { Bench, runAll, type TestWorker } from "./support/bench.ts";

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const INPUTS = ["10", "100", "1000", "10000", "7"];
const OUTPUTS = ["4", "25", "168", "1229", "4"];

/** What a web page does: a wallet as browsers have it, a job, its results as they come, the bill. */
const PAGE = `
  import { Conun, con } from "../src/index.ts";

  const call = async ({ method, params = [] }) => {
    const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
    const response = await fetch(RPC, { method: "POST", headers: { "content-type": "application/json" }, body });
    const { result, error } = await response.json();
    if (error) throw Object.assign(new Error(error.message), error);
    return result;
  };
  const wallet = { request: (asked) => call(asked.method === "eth_requestAccounts" ? { method: "eth_accounts" } : asked) };

  export async function main() {
    const program = Uint8Array.from(atob(PROGRAM), (letter) => letter.charCodeAt(0));
    const conun = await Conun.connect({ rpc: [RPC], deployment: DEPLOYMENT, signer: wallet, storage: STORAGE, pollingMs: 50 });
    const estimate = await conun.estimate(program, INPUTS);
    const job = await conun.map(program, INPUTS, { budget: con("5"), batchSize: 2, resolver: "votes", replicas: 1 });
    const outputs = [];
    const reading = (async () => {
      for await (const result of job.results()) outputs[result.index] = result.text().trim();
    })();
    const { spent, refunded } = await job.settle();
    await reading;
    await conun.close();
    const measured = String(estimate.measured.maxSteps);
    return { id: job.id, outputs, spent: String(spent), refunded: String(refunded), measured };
  }`;

/** A page that reads one block from a gateway. */
const READER = `
  import { httpStorage } from "../src/storage/http/http-storage.ts";

  export const main = async () => new TextDecoder().decode(await httpStorage({ url: GATEWAY }).get(BLOCK));`;

/** A page's module with all that it imports. */
async function bundled(contents: string, constants: object): Promise<string> {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: import.meta.dirname, loader: "ts" },
    define: Object.fromEntries(Object.entries(constants).map(([key, value]) => [key, JSON.stringify(value)])),
    bundle: true,
    write: false,
    platform: "browser",
    format: "esm",
    target: "es2024",
    conditions: ["conun-source"],
    logLevel: "silent",
  });
  return outputFiles[0]?.text ?? "";
}

describe("a gateway that gives each content a subdomain", function () {
  this.timeout(150_000);
  const block = "a block";
  const gateway = createServer(({ headers: { host = "" }, url = "" }, response) => {
    const { pathname, search } = new URL(url, `http://${host}`);
    const cid = /^\/ipfs\/(\w+)$/.exec(pathname)?.[1];
    response.setHeader("access-control-allow-origin", "*");
    if (host.includes(".ipfs.")) response.writeHead(url === "/?format=raw" ? 200 : 404).end(block);
    else response.writeHead(301, { location: `http://${cid}.ipfs.${host}/${search}` }).end();
  });
  before(() => once(gateway.listen(0, "127.0.0.1"), "listening"));
  after(() => void gateway.close().closeAllConnections());

  for (const { name, browser } of browsers) {
    const title = `is read by ${name}, which does not tell where an answer points`;
    it(browser === undefined ? `${title} (no ${name} is installed)` : title, async function () {
      if (browser === undefined) return this.skip();
      const GATEWAY = `http://localhost:${(gateway.address() as AddressInfo).port}`;
      const BLOCK = String(await rawCid(new TextEncoder().encode(block)));
      expect(await runInBrowser(browser, await bundled(READER, { GATEWAY, BLOCK }))).to.equal(block);
    });
  }
});

describe("the SDK in a real browser", function () {
  this.timeout(150_000);
  let bench: Bench;
  let worker: TestWorker;

  before(async () => {
    if (browsers.every(({ browser }) => browser === undefined)) return;
    bench = await Bench.start();
    worker = await bench.worker(2);
  });
  after(() => bench?.stop());

  /** Does the work of the first job that is posted from a block on. @returns Its id; undefined if there was none in the end. */
  async function workOnFirst(conun: Conun, fromBlock: number, end: AbortSignal): Promise<Hex | undefined> {
    while (!end.aborted) {
      for await (const job of conun.jobs({ fromBlock })) {
        await runAll(job, [worker]);
        await bench.pass(2);
        return job.jobId;
      }
      await sleep(100);
    }
    return undefined;
  }

  for (const { name, browser } of browsers) {
    const title = `${name} posts a job, fetches and checks its results, and settles it`;
    it(browser === undefined ? `${title} (no ${name} is installed)` : title, async function () {
      if (browser === undefined) return this.skip();
      const here = await bench.conun(0);
      const fromBlock = (await here.client.provider.getBlockNumber()) + 1;
      const constants = {
        RPC: bench.anvil.url,
        STORAGE: bench.storage.url,
        DEPLOYMENT: bench.deployment,
        PROGRAM: PROGRAM.toString("base64"),
        INPUTS,
      };
      const bundle = await bundled(PAGE, constants);
      const ended = new AbortController();
      const working = workOnFirst(here, fromBlock, ended.signal);
      const page = runInBrowser(browser, bundle);
      const found = (await page.finally(() => ended.abort())) as Record<string, string>;
      const { measured } = await here.estimate(PROGRAM, INPUTS);
      expect(found.id).to.equal(await working);
      expect(found.outputs).to.deep.equal(OUTPUTS);
      expect(BigInt(found.spent ?? 0) + BigInt(found.refunded ?? 0)).to.equal(con("5"));
      expect(found.measured).to.equal(String(measured?.maxSteps));
    });
  }
});
