import { deepEqual, equal, rejects } from "node:assert/strict";
import { CON, getBalance } from "@conun/sdk";
import { getPayToken, type PayList } from "@conun/sdk/pay";
import { Hono } from "hono";
import { type ListStage, openListStage, paymentsTo } from "../../../test/lib/pay-lists.ts";
import { type Listening, listen } from "../../src/http/listen.ts";
import { listRelay } from "../../src/hub/list-relay.ts";

describe("a hub that relays claims of lists", function () {
  this.timeout(120_000);
  let stage: ListStage;
  let hub: Awaited<ReturnType<ListStage["account"]>>;
  let server: Listening;
  let body = "";
  before(async () => {
    stage = await openListStage();
    hub = await stage.account({ coins: CON });
    const tokens = [{ address: stage.deployment.token, least: 10n }];
    const app = new Hono()
      .post("/liar/*", (c) => c.json({ transaction: null }))
      .post("/listener/*", async (c) => {
        body = await c.req.text();
        return c.text("", 500);
      })
      .route("/", listRelay({ client: hub.client, tokens, claimsPerDay: 10 }));
    server = await listen(app);
  });
  after(async () => {
    await server.close();
    await stage.close();
  });

  /** A list of a new payer, as somebody without coins has it. */
  async function paid(rows: number, unit: bigint, token?: `0x${string}`): Promise<PayList> {
    const { client, address } = await stage.account({ con: CON, dollars: 1000n, coins: CON });
    const lists = stage.listsOf(client);
    const plan = await lists.plan({
      token: await getPayToken(client, token),
      payments: paymentsTo(address, rows, unit),
    });
    return stage.listsOf((await stage.account()).client).open((await lists.send(plan)).list.id);
  }
  const sent = () => hub.client.provider.getTransactionCount(hub.address);

  it("pays a receiver without coins, by one transaction however many ask", async () => {
    const list = await paid(2, 10n);
    await Promise.all([0, 0, 0].map((index) => list.relay(index, server.url)));
    const { to, amount } = await list.row(0);
    deepEqual([await getBalance(hub.client, { address: to }), await sent()], [amount, 1]);
  });

  it("sends a fifth of a day's claims for one payer, also where all come at once", async () => {
    const [list, before] = [await paid(5, 10n), await sent()];
    const ends = await Promise.allSettled([0, 1, 2, 3, 4].map((index) => list.relay(index, server.url)));
    const refused = ends.filter((end) => end.status === "rejected" && /pays for today/.test(end.reason.message));
    deepEqual([refused.length, (await sent()) - before], [3, 2]);
  });

  it("spends nothing on other tokens, on dust, on what is forged or malformed, or on what was paid", async () => {
    const before = await sent();
    await rejects((await paid(1, 10n, stage.dollar)).relay(0, server.url), /no claims in this token/);
    await rejects((await paid(1, 9n)).relay(0, server.url), /less than 10/);
    const list = await paid(1, 10n);
    await rejects(list.relay(0, `${server.url}/listener`), /status 500/);
    const status = async (text: string) =>
      (await fetch(`${server.url}/lists/claims`, { method: "POST", body: text })).status;
    const wrong = [body.replace('"amount":"10"', '"amount":"11"'), body.replace('"10"', '"x"'), "{", " ".repeat(9000)];
    deepEqual(await Promise.all(wrong.map(status)), [422, 400, 400, 413]);
    equal(await sent(), before);
    deepEqual([await status(body), await status(body), await sent()], [200, 200, before + 1]);
  });

  it("is not believed where the chain says otherwise", async () => {
    await rejects((await paid(1, 10n)).relay(0, `${server.url}/liar`), {
      code: "LIST_RELAY_REFUSED",
      message: /chain does not/,
    });
  });
});
