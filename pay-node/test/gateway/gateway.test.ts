import { deepEqual, equal, match, ok, rejects } from "node:assert/strict";
import { randomBytes, randomUUID } from "node:crypto";
import { once } from "node:events";
import { globSync, readFileSync } from "node:fs";
import { get } from "node:https";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { X402_ADDRESSES } from "@conun/contracts";
import { type Address, CON, type ConunError, createClient, getJobState } from "@conun/sdk";
import { tokenContract } from "@conun/sdk/pay";
import { wrapAxiosWithPayment } from "@x402/axios";
import { decodePaymentRequiredHeader, decodePaymentSignatureHeader } from "@x402/core/http";
import { wrapFetchWithPayment, x402HTTPClient } from "@x402/fetch";
import axios from "axios";
import { startForgers } from "../../../cli/src/local/forgers.ts";
import { at } from "../../../scripts/lib/workspace.ts";
import { openPayMarket, type PayMarket } from "../../../test/lib/pay-market.ts";
import { until } from "../../../test/lib/until.ts";
import type { Quote } from "../../src/buyer/options.ts";
import { createPayer, type Gateway, type GatewayOptions, startGateway } from "../../src/index.ts";
import { SCHEMES, type Scheme } from "../../src/seller/types.ts";
import { balanceOf, signedPost, x402Buyer } from "../lib/buyer.ts";
import { gatewayOptions, post } from "../lib/gateway.ts";
import { forwardedFor, requestFrom } from "../lib/http.ts";
import { type Loss, lossyProxy } from "../lib/lossy.ts";
import { garbage, mutationsOf } from "../lib/mutations.ts";
import { itWithNginx, startNginx } from "../lib/nginx.ts";

const DOLLARS = 1_000_000n;
/** Few steps make a short window. */
const PRIMES = { program: "primes", steps: 1_000_000 };
const RUN = { ...PRIMES, input: "1000" };

describe("a gateway", function () {
  this.timeout(180_000);
  const errors: string[] = [];
  let pay: PayMarket;
  let options: GatewayOptions;
  let gateway: Gateway;

  before(async () => {
    // Time enough to challenge on a busy machine.
    pay = await openPayMarket({ minWindow: 12 });
    const onError = (error: unknown) => errors.push((error as ConunError).code ?? String(error));
    options = { ...(await gatewayOptions(pay)), onError };
  });
  afterEach(() => deepEqual(errors.splice(0), []));
  after(async () => {
    await gateway?.stop();
    await pay?.close();
  });

  async function restart(changes: Partial<GatewayOptions> = {}): Promise<void> {
    await gateway?.stop();
    gateway = await startGateway({ ...options, ...changes });
  }
  async function buyer(scheme: Scheme, token: Address = pay.dollar) {
    const wallet = await pay.account(token === pay.dollar ? { dollars: DOLLARS } : { con: 10n * CON });
    const x402 = x402Buyer(wallet.privateKey, pay.market.node.url, scheme, token);
    return {
      ...x402,
      wallet,
      ask: (route: string, body: unknown, headers = {}) => x402.fetch(`${gateway.url}/${route}`, post(body, headers)),
      balance: () => balanceOf(pay.client, token, wallet.address as Address),
    };
  }
  const unpaid = (body: unknown, route = "run") => fetch(`${gateway.url}/${route}`, post(body));

  describe("without workers", () => {
    before(() => restart({ waitSeconds: 0, capacity: 3 }));

    it("tells what it sells, and what a request costs by its limit", async () => {
      const { programs, prices, limits } = await (await fetch(gateway.url)).json();
      deepEqual([Object.keys(programs), limits.tasks], [["primes"], 1000]);
      const priceOf = async (body: object) => {
        const answer = await unpaid(body);
        equal(answer.status, 402);
        return (await answer.json()).prices[1].amount;
      };
      equal(await priceOf({ program: "primes" }), prices[1].oneRunAtMost);
      const more = Number(await priceOf({ program: "primes", seconds: 15 })) - Number(prices[1].oneRunAtMost);
      ok(Math.abs(more - Number(prices[1].perBillionSteps)) < 1e-12);
      // The reference price, the margin, and a little for fees and audits.
      ok(more > 1.2 * 0.00003 && more < 1.4 * 0.00003, String(more));
    });

    it("says what is wrong with a request before it asks for money", async () => {
      const wrong: [object, number, RegExp][] = [
        [{ program: "/etc/passwd" }, 404, /There are: primes/],
        [{ program: { url: "file:///etc/passwd" } }, 400, /^program: /],
        [{ program: { wasm: "AAAA" } }, 400, /not WebAssembly/],
        [{ program: { language: "python", source: "#".repeat(300_000) } }, 413, /may have 262144/],
        [{ ...RUN, seconds: 1 }, 400, /not both/],
        [{ ...RUN, steps: 1e12 }, 400, /^steps: /],
        [{ ...RUN, input: { args: ["\ud800"] } }, 400, /^input.args.0: /],
        [{ ...RUN, input: "1".repeat(5_000_000) }, 413, /body/],
        [{ ...RUN, input: JSON.parse(`${"[".repeat(1000)}${"]".repeat(1000)}`) }, 400, /more than 1000 levels/],
      ];
      for (const [body, status, message] of wrong) {
        const answer = await unpaid(body);
        equal(answer.status, status);
        match((await answer.json()).error.message, message);
      }
      equal((await unpaid({ ...PRIMES, inputs: [] }, "map")).status, 400);
      equal((await fetch(`${gateway.url}/run`, { method: "POST", body: "{" })).status, 400);
    });

    it("answers mutated requests and payment headers without a failure of its own", async () => {
      const valid = { ...PRIMES, outputBytes: 100, inputs: ["1", { args: ["a"], seed: 1, stdinBase64: "AAAA" }] };
      for (const { mutant } of await mutationsOf(valid, 100))
        ok([400, 402, 404].includes((await unpaid(mutant, "map")).status));
      for (const header of await garbage(20)) {
        equal((await fetch(`${gateway.url}/run`, post(RUN, { "payment-signature": header }))).status, 402);
      }
      equal((await unpaid({ ...RUN, input: `\\"${"[".repeat(2000)}` })).status, 402);
    });

    it("gives payments back whose job failed, and tells those to come back for whom it has no room", async () => {
      const buyers = await Promise.all([...SCHEMES, "exact" as const].map((scheme) => buyer(scheme)));
      const signed = await Promise.all(buyers.map(({ client }) => signedPost(client, `${gateway.url}/run`, post(RUN))));
      const answers = await Promise.all(signed.map((init) => fetch(`${gateway.url}/run`, init)));
      deepEqual(answers.map(({ status }) => status).sort(), [502, 502, 502, 503]);
      ok(answers.every(({ headers }) => Number(headers.get("retry-after")) > 0));
      ok(errors.length > 0 && errors.splice(0).every((code) => code === "GATEWAY_JOB_FAILED"));
      if (answers[0]?.status === 502) {
        const asking = x402Buyer(buyers[0]?.wallet.privateKey ?? "", pay.market.node.url, SCHEMES[0], pay.dollar);
        await asking.channel.refund(`${gateway.url}/refund`);
      }
      deepEqual(await Promise.all(buyers.map(({ balance }) => balance())), Array(4).fill(DOLLARS));
      await until("the budget", () => gateway.earnings().open.jobs === 0);
      equal(await balanceOf(pay.client, pay.market.deployment.token, gateway.address), 100n * CON);
    });

    it("takes nothing where it could not pay for the job", async () => {
      await restart(await gatewayOptions(pay, 0n));
      equal((await (await unpaid(RUN)).json()).error.code, "FUNDS_LOW");
      deepEqual(errors.splice(0), ["GATEWAY_FUNDS_LOW"]);
    });
  });

  describe("with a forger", () => {
    let forgers: Awaited<ReturnType<typeof startForgers>>;
    let owner: Awaited<ReturnType<PayMarket["account"]>>;
    before(async () => {
      owner = await pay.market.account();
      const { signal } = new AbortController();
      forgers = await startForgers(pay.market.workplace, [owner], { signal, onError: () => undefined });
      options = { ...options, ...(await gatewayOptions(pay)) };
    });
    after(async () => {
      await forgers?.stop();
      options = { ...options, ...(await gatewayOptions(pay)) };
    });

    async function buyAndRefute() {
      const { result, receipt } = await (await (await buyer("exact")).ask("run", RUN)).json();
      deepEqual([result.output, receipt.checked], ["168\n", { corrected: 1 }]);
      await until("the settlement", () => gateway.earnings().open.jobs === 0);
      const { batches } = await getJobState(pay.client, { jobId: receipt.jobId });
      const attempts = batches.get(0n).assignments.filter(({ resultRoot }) => resultRoot !== undefined);
      deepEqual(
        attempts.map((one) => [one.owner, one.status]),
        [[owner.address, "refuted"]],
      );
      deepEqual([gateway.earnings().settled.spent, errors.splice(0)], [0n, ["GATEWAY_RESULT_WRONG"]]);
    }

    it("sells the correct result, does not pay the forger, and still distrusts it after a restart", async () => {
      await restart();
      await buyAndRefute();
      await restart({ check: 0 });
      await buyAndRefute();
    });
  });

  describe("with a worker", () => {
    before(() => Promise.all([restart({ url: "https://run.example.org/" }), pay.hire()]));

    it("sells to @x402/fetch and @x402/axios, by each scheme and in both tokens", async () => {
      const con = pay.market.deployment.token;
      const cases = SCHEMES.flatMap((scheme) => [pay.dollar, con].map((token) => ({ scheme, token })));
      const buy = async ({ scheme, token }: (typeof cases)[number]) => {
        const { client, wallet, ask, balance, channel } = await buyer(scheme, token);
        if (scheme === "auth-capture" && token === con) {
          // x402 has no approval by signature for its escrow.
          await pay.market.node.fund(wallet.address, CON);
          const own = await createClient({
            rpc: pay.market.node.url,
            deployment: pay.market.deployment,
            signer: wallet,
          });
          await tokenContract(own, con).write("approve", [X402_ADDRESSES.permit2, CON]);
          await own.close();
        }
        const before = await balance();
        const http = wrapAxiosWithPayment(axios.create({ proxy: false }), client as never);
        const { data: first, config, headers, status } = await http.post(`${gateway.url}/run`, RUN);
        // What @x402/fetch does by itself, and this version of @x402/axios does not: a channel has to hear what it paid.
        const payment = decodePaymentSignatureHeader(config.headers["PAYMENT-SIGNATURE"]);
        await new x402HTTPClient(client).processPaymentResult(payment, (name) => headers[name.toLowerCase()], status);
        const second = await (await ask("run", { ...RUN, input: "100" })).json();
        deepEqual([first.result.output, second.result.output], ["168\n", "25\n"]);
        deepEqual([first.payment.scheme, first.payment.asset, first.receipt.chainId], [scheme, token, 31_337]);
        if (scheme === "batch-settlement") await channel.refund(`${gateway.url}/refund?token=${token}`);
        const paid = BigInt(first.payment.units) + BigInt(second.payment.units);
        await until("the rest", async () => (await balance()) === before - paid);
      };
      await Promise.all(cases.map(buy));
    });

    it("puts requests that wait together into one job, and charges each for what it used", async () => {
      const buyers = await Promise.all([0, 1, 2].map(() => buyer("batch-settlement")));
      const inputs = [["10", "x", "200000000"], Array.from({ length: 100 }, (_, i) => `${i}`), [{ stdin: "100" }]];
      const url = `${gateway.url}/map`;
      const signed = await Promise.all(
        buyers.map(({ client }, i) => signedPost(client, url, post({ ...PRIMES, inputs: inputs[i] }))),
      );
      const [few, many, one] = await Promise.all(signed.map(async (init) => (await fetch(url, init)).json()));
      equal(new Set([few, many, one].map(({ receipt }) => receipt.jobId)).size, 1);
      deepEqual(
        few.results.map(({ status, output, exitCode, trap }: Record<string, unknown>) => [
          status,
          output,
          trap ?? exitCode,
        ]),
        [
          ["ok", "4\n", 0],
          ["failed", "", 2],
          ["trapped", "", "outOfSteps"],
        ],
      );
      deepEqual([many.results[99].output, one.results[0].output], ["25\n", "25\n"]);
      const alone = (await (await unpaid({ ...PRIMES, inputs: ["100"] }, "map")).json()).accepts[0].amount;
      ok(BigInt(one.payment.units) < BigInt(alone) && BigInt(many.payment.units) > BigInt(one.payment.units));
    });

    it("runs a program that is sent along, and charges for one that the machine refuses", async () => {
      const wasm = readFileSync(at("examples/primes/primes.wasm"));
      const before = gateway.earnings().tokens[0]?.sales ?? 0;
      const [sent, broken] = await Promise.all(
        [wasm, wasm.subarray(0, 100)].map(async (bytes) => {
          const answer = await (await buyer("exact")).ask("run", {
            ...RUN,
            program: { wasm: bytes.toString("base64") },
          });
          return answer.json();
        }),
      );
      deepEqual([sent.result.output, broken.error.code], ["168\n", "PROGRAM_REFUSED"]);
      equal(gateway.earnings().tokens[0]?.sales, before + 2);
    });

    it("is paid by a payer of ours, within its limit, out of a channel that it keeps", async () => {
      const { node, deployment, folder } = pay.market;
      const wallet = await pay.account({ con: 10n * CON });
      const client = await createClient({ rpc: node.url, deployment, signer: wallet });
      const quotes: Quote[] = [];
      const payer = (name: string, max = CON) =>
        createPayer({ client, dataDir: join(folder, name), max, confirm: (quote) => void quotes.push(quote) });
      const [url, init] = [`${gateway.url}/run`, post(RUN)];
      await rejects((await payer("a", 1n)).fetch(url, init), { code: "X402_NOT_PAYABLE", message: /above the limit/ });
      const first = await (await (await payer("a")).fetch(url, init)).json();
      // One that has lost its folder is told by the seller where the channel stands.
      const second = await (await (await payer("b")).fetch(url, post({ ...RUN, input: "10" }))).json();
      deepEqual([first.result.output, second.result.output], ["168\n", "4\n"]);
      deepEqual(
        quotes.map(({ deposit }) => deposit),
        [CON, 0n],
      );
      const paid = BigInt(first.payment.units) + BigInt(second.payment.units);
      equal(await (await payer("b")).refund(url, init), CON - paid);
      equal(await balanceOf(client, deployment.token), 10n * CON - paid);
      await client.close();
    });

    itWithNginx(
      "sells for a stablecoin behind nginx, with the shipped configuration and with the defaults",
      async () => {
        await using nginx = await startNginx({ run: gateway.url });
        const [long, plain] = await Promise.all([buyer("exact"), buyer("batch-settlement")]);
        const answers = await Promise.all([
          long.fetch(`${nginx.run}/run`, post(RUN, { long: "x".repeat(9000) })),
          plain.fetch(`${nginx.plain}/run`, post(RUN)),
        ]);
        for (const answer of answers) equal((await answer.json()).result.output, "168\n");
        // A client that has lost its channel's state is told it in a longer header.
        const forgetful = x402Buyer(plain.wallet.privateKey, pay.market.node.url, "batch-settlement", pay.dollar);
        await forgetful.channel.refund(`${nginx.plain}/refund`);

        const asked = await fetch(`${nginx.plain}/run`, post(RUN));
        const { resource, accepts } = decodePaymentRequiredHeader(`${asked.headers.get("payment-required")}`);
        deepEqual([asked.status, resource.url, accepts.length], [402, "https://run.example.org/run", 6]);
        equal((await fetch(`${nginx.run}/run`, post({ ...RUN, input: "1".repeat(3_000_000) }))).status, 402);
        const [secure] = await once(get({ ...nginx.tls, servername: "run.example.org", agent: false }), "response");
        equal(secure.resume().statusCode, 200);
      },
    );

    itWithNginx("has its storage take an upload above 1 MiB through nginx, and send it back", async () => {
      await using nginx = await startNginx({ storage: pay.market.storage.url });
      const body = randomBytes(3 * 2 ** 20);
      const { cid } = await (await fetch(`${nginx.storage}/v0/objects`, { method: "POST", body })).json();
      ok(body.equals(Buffer.from(await (await fetch(`${nginx.storage}/ipfs/${cid}`)).arrayBuffer())));
    });

    it("is paid once by a payer of ours whose request or response is lost", async () => {
      const { node, deployment, folder } = pay.market;
      const cases: [Scheme, Loss[]][] = [
        ["exact", ["early"]],
        ["exact", ["request", "body"]],
        ["auth-capture", [504, 502]],
        ["batch-settlement", ["response"]],
      ];
      const sales = () => gateway.earnings().tokens[0]?.sales ?? 0;
      const before = sales();
      const buy = async ([scheme, losses]: (typeof cases)[number]) => {
        const client = await createClient({
          rpc: node.url,
          deployment,
          signer: await pay.account({ dollars: DOLLARS }),
        });
        using proxy = await lossyProxy(gateway.url, losses);
        const payer = await createPayer({ client, dataDir: folder, token: pay.dollar, max: DOLLARS, scheme });
        const answer = await payer.fetch(`${proxy.url}/run`, post(RUN)).finally(() => client.close());
        equal((await answer.json()).result.output, "168\n");
        ok(proxy.paid.length > 1 && proxy.paid[0]?.key);
        for (const sent of proxy.paid) deepEqual(sent, proxy.paid[0]);
      };
      await Promise.all(cases.map(buy));
      equal(sales(), before + cases.length);
    });

    it("checks its jobs with its confidence, and says so in the receipt", async () => {
      await restart({ confidence: 0.9 });
      const inputs = Array.from({ length: 100 }, (_, task) => `${task}`);
      const { receipt } = await (await (await buyer("exact")).ask("map", { ...PRIMES, inputs })).json();
      match(receipt.assurance, /^The checks rule out, with 90 % confidence, a worker that is wrong in 10 % or more/);
      ok(receipt.checked.recomputed >= 22, JSON.stringify(receipt.checked));
    });

    it("keeps a bounded amount of paid responses for a client that does not read them", async () => {
      const key = { "idempotency-key": randomUUID() };
      await (await buyer("exact")).ask("run", RUN, key);
      await gateway.stop();
      const [file] = globSync(join(options.dataDir, `*${gateway.address}/gateway.sqlite`));
      {
        using database = new DatabaseSync(file as string);
        database.exec(`UPDATE answer SET bytes = 33554432, body = format('{"result":"%.*c"}', 33554432, 'x')
          WHERE rowid = (SELECT max(rowid) FROM answer)`);
      }
      await restart();
      const ask = (client: string) =>
        requestFrom(
          "127.0.0.1",
          `${gateway.url}/run`,
          { method: "POST", headers: { ...key, ...forwardedFor(client) } },
          JSON.stringify(RUN),
        );
      const unread = [];
      for (const client of ["192.0.2.1", "192.0.2.1", "192.0.2.1", "192.0.2.2"]) unread.push(await ask(client));
      deepEqual(
        unread.map((one) => one.destroy().statusCode),
        [200, 200, 503, 200],
      );
      await until("room", async () => (await ask("192.0.2.1")).destroy().statusCode === 200);
    });

    it("gives a paid answer again and settles its jobs, after a restart too, and has earned", async () => {
      const { client, balance } = await buyer("exact");
      let sent = new Headers();
      const noting: typeof fetch = (request) => {
        sent = (request as Request).headers;
        return fetch(request);
      };
      const key = { "idempotency-key": randomUUID() };
      const first = await (await wrapFetchWithPayment(noting, client)(`${gateway.url}/run`, post(RUN, key))).json();
      await restart();
      const again = (headers: Record<string, string>, body = RUN) => fetch(`${gateway.url}/run`, post(body, headers));
      deepEqual(await (await again(key)).json(), first);
      deepEqual(await (await again({ "payment-signature": sent.get("payment-signature") ?? "" })).json(), first);
      equal((await again(key, { ...RUN, input: "7" })).status, 402);
      equal(await balance(), DOLLARS - BigInt(first.payment.units));
      await until("all jobs", () => gateway.earnings().open.jobs === 0);
      await gateway.stop();
      const { tokens, settled, earned } = gateway.earnings();
      const holds = await Promise.all(tokens.map(({ token }) => balanceOf(pay.client, token.address, gateway.address)));
      ok(earned > 0n && settled.spent > 0n);
      // What is not worth a claim yet is still in channels.
      const owed = 100n * CON + (tokens[1]?.amount ?? 0n) - settled.spent - (holds[1] ?? 0n);
      ok(owed >= 0n && owed < CON / 1000n && (holds[0] ?? 0n) > 0n, String(owed));
    });
  });
});
