import { deepEqual, equal, notEqual, ok, rejects } from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { type ListStage, openListStage, paymentsTo, somebody } from "../../../../test/lib/pay-lists.ts";
import { type Client, CON, createClient, type Hex, NOBODY } from "../../../src/index.ts";
import {
  getPayCode,
  getPayToken,
  PayLists,
  type PayToken,
  parseListCode,
  payAddresses,
  type SendListOptions,
  tokenContract,
} from "../../../src/pay/index.ts";
import type { ListPayment } from "../../../src/pay/lists/index.ts";

type Account = Awaited<ReturnType<ListStage["account"]>>;

describe("a list that is paid", function () {
  this.timeout(120_000);
  let stage: ListStage;
  let payer: Account;
  let lists: PayLists;
  let [con, dollar] = [] as unknown as [PayToken, PayToken];
  before(async () => {
    stage = await openListStage();
    payer = await stage.account({ con: CON, dollars: 10n ** 9n, coins: CON });
    lists = stage.listsOf(payer.client);
    [con, dollar] = await Promise.all([getPayToken(payer.client), getPayToken(payer.client, stage.dollar)]);
  });
  after(() => stage.close());

  const held = async (token: PayToken, account: string): Promise<bigint> =>
    (await tokenContract(payer.client, token.address).read("balanceOf", [account]))[0];
  const sentBy = ({ provider, address }: Client) => provider.getTransactionCount(address ?? "");
  const pay = async (
    payments: readonly ListPayment[],
    options: SendListOptions & { key?: string; token?: PayToken } = {},
  ) => lists.send(await lists.plan({ token: options.token ?? con, payments, key: options.key }), options);

  it("takes one transaction; a receiver finds its row among pages, reads its message, and anybody claims it", async () => {
    const receiver = await stage.account();
    const own = { to: await getPayCode(receiver.client), amount: 7n, message: "Thank you, 고맙습니다" };
    const before = await sentBy(payer.client);
    const { list } = await pay([...paymentsTo("survey", 1100), own]);
    equal(await sentBy(payer.client), before + 1);
    ok(!(await list.file()).includes(Buffer.from("Thank you").toString("base64")));

    // It names no storage: the list does.
    const { found, unread } = await new PayLists(receiver.client).inbox(receiver.address);
    const [{ list: seen, row }] = found as [(typeof found)[number]];
    deepEqual([found.length, unread, seen.id, row.to, row.amount], [1, [], list.id, receiver.address, 7n]);
    deepEqual(parseListCode(`https://app.example/#/pay?list=${row.code}`), { id: list.id, index: row.index });
    equal(await seen.message(row.index), own.message);
    await rejects(list.message(row.index), { code: "LIST_MESSAGE_UNREADABLE" });

    const edges = [row.index, 0, 511, 512, 1100];
    for (const index of edges) deepEqual(await list.rowsOf((await list.row(index)).to), [await list.row(index)]);
    equal((await list.claim(edges)).rows, new Set(edges).size);
    deepEqual((await list.claim(edges)).receipts, []);
    equal(await held(con, receiver.address), 7n);
    const { claimed } = await list.status();
    deepEqual(new Set([...claimed.keys()].filter((index) => claimed[index])), new Set(edges));
    await rejects(list.claim([1101]), { code: "LIST_UNKNOWN" });
  });

  it("is pushed in batches, in a stablecoin, to the last unit", async () => {
    const payments = paymentsTo("wages", 65);
    const { list } = await pay(payments, { token: dollar });
    equal((await list.estimateClaim("all")).transactions, 2);
    const { rows, amount, receipts, refused } = await list.claim("all");
    deepEqual([rows, amount, receipts.length, refused], [65, list.terms.total, 2, []]);
    deepEqual(
      await Promise.all(payments.map(({ to }) => held(dollar, to))),
      payments.map((one) => one.amount),
    );
    equal(await held(dollar, payAddresses(payer.client).lists), 0n);
  });

  it("is pushed past a row that the token refuses", async () => {
    const plan = await lists.plan({ token: dollar, payments: paymentsTo("blocked", 5) });
    const { list } = await lists.send({
      ...plan,
      rows: plan.rows.map((row, i) => (i === 0 ? { ...row, to: NOBODY } : row)),
    });
    const { rows, refused } = await list.claim("all");
    deepEqual([rows, refused], [4, [0]]);
  });

  it("is paid once however it is sorted, and again under a new key", async () => {
    const payments = paymentsTo("month", 3);
    const first = await pay(payments);
    const again = await pay(payments.toReversed(), { days: 7 });
    deepEqual([again.list.id, again.receipt], [first.list.id, undefined]);
    const next = await pay(payments, { key: "February" });
    notEqual(next.list.id, first.list.id);
    const other = [{ to: somebody("new"), amount: 1n }, ...payments.slice(1)];
    await rejects(pay(other, { key: "February" }), { code: "LIST_KEY_REUSED" });
  });

  it("pays no row again without a key, nor while an earlier list cannot be compared", async () => {
    const own = stage.listsOf((await stage.account({ con: CON, coins: CON })).client);
    const payments = paymentsTo("corrected", 3);
    const { list, kept } = await own.send(await own.plan({ token: con, payments }));
    const corrected = [...payments.slice(1), { to: somebody("forgotten"), amount: 1n }];
    await rejects(own.plan({ token: con, payments: corrected }), {
      code: "LIST_ROWS_INVALID",
      message: /already paid 2 of/,
    });
    equal((await own.plan({ token: dollar, payments: corrected })).paid, undefined);
    await stage.forget(kept.cid);
    await rejects(own.plan({ token: con, payments: corrected }), /no longer in storage/);
    ok((await own.send(await own.plan({ token: con, payments: corrected, key: "March" }))).receipt);
    await list.keep();
  });

  it("is paid once where another run gets ahead in the last moment", async () => {
    const [payments, before] = [paymentsTo("race", 1), await held(con, payer.address)];
    const files = new Map<Hex, string>();
    let quicker: Hex | undefined;
    const write = async (id: Hex, file: string) => {
      files.set(id, file);
      quicker ??= (await pay(payments, { days: 5 })).list.id;
    };
    const { list, receipt } = await pay(payments, { files: { read: async (id) => files.get(id), write } });
    deepEqual([list.id, receipt, files.has(list.id)], [quicker, undefined, true]);
    equal(before - (await held(con, payer.address)), 1n);
    equal((await list.claim("all")).rows, 1);
  });

  it("costs nothing where its file cannot be written, the money is short, or a row is wrong", async () => {
    const before = await sentBy(payer.client);
    const files = { read: async () => undefined, write: () => Promise.reject(new Error("disk full")) };
    await rejects(pay(paymentsTo("lost", 2), { files }), /disk full/);
    await rejects(pay(paymentsTo("dear", 2, CON)), { code: "BALANCE_TOO_LOW" });
    await rejects(pay([{ to: somebody(1), amount: 1n, message: "hi" }]), /payment 1: its message cannot be encrypted/);
    await rejects(pay([]), { code: "LIST_ROWS_INVALID" });
    await rejects(pay(Array(100_001).fill({ to: somebody(1), amount: 1n })), /at most 100,000 rows/);
    equal(await sentBy(payer.client), before);
  });

  it("is paid after an approval in a token without permits", async () => {
    const before = await sentBy(payer.client);
    const { list } = await pay(paymentsTo("plain", 2), { token: { ...dollar, version: undefined } });
    deepEqual([(await sentBy(payer.client)) - before, (await list.status()).left], [2, 3n]);
  });

  it("is claimed and stored again out of its file, where storage has lost it", async () => {
    const { list, kept } = await pay(paymentsTo("kept", 2));
    ok(kept.until > list.terms.until);
    const file = await list.file();
    await stage.forget(kept.cid);
    await rejects(lists.open(list.id), { code: "LIST_UNAVAILABLE" });
    deepEqual((await lists.inbox(somebody("kept 0"))).unread, [list.id]);
    const fromFile = await lists.openFile(file.replaceAll("\n", "\r\n"));
    equal((await fromFile.claim([0])).rows, 1);
    await fromFile.keep();
    equal((await lists.inbox(somebody("kept 0"))).found.length, 1);
  });

  it("shows nothing of a file that was changed", async () => {
    const file = await (await pay(paymentsTo("true", 2, 1000n))).list.file();
    const open = async (text: string) => (await lists.openFile(text)).row(0);
    for (const [was, is] of [
      ['"1000"', '"9000"'],
      ['"sum":"3000"', '"sum":"9000"'],
      ['"rows":2', '"rows":1'],
      ['"format":1', '"format":2'],
    ]) {
      await rejects(open(file.replace(was ?? "", is ?? "")), { code: "LIST_INVALID" }, is);
    }
    await rejects(open(file.split("\n")[0] ?? ""), { code: "LIST_INVALID" });
    await rejects(open(file.replace('"until":', '"until":1')), { code: "LIST_UNKNOWN" });
  });

  it("is read by a page: without a wallet, and without anything of Node", async () => {
    const client = await createClient({ rpc: stage.node.url, deployment: stage.deployment });
    const { list } = await pay(paymentsTo("page", 1));
    const row = await (await new PayLists(client).open(list.id)).row(0).finally(() => client.close());
    equal(row.amount, 1n);
    const entryPoints = [fileURLToPath(new URL("../../../src/pay/lists/index.ts", import.meta.url))];
    const options = { bundle: true, write: false, conditions: ["conun-source"], external: ["ethers"] };
    await build({ ...options, entryPoints, platform: "browser", format: "esm", logLevel: "silent" });
  });

  // The last one: it moves the chain's time.
  it("gives its payer the rest after its end, and nobody else anything then", async () => {
    const { list } = await pay(paymentsTo("late", 3), { days: 1 });
    await rejects(lists.reclaim(list.terms), { code: "LIST_NOT_OVER" });
    await stage.node.request("evm_mine", list.terms.until);
    await list.claim([0]);
    const stranger = stage.listsOf((await stage.account()).client);
    await rejects(stranger.reclaim(list.terms), { code: "LIST_NOT_OURS" });
    const { terms, left } = (await lists.paidBy(payer.address)).at(-1) ?? (await lists.posted(list.id));
    deepEqual([terms, left], [list.terms, 6n - (await list.row(0)).amount]);
    equal((await lists.reclaim(terms)).amount, left);
    deepEqual(await lists.reclaim(terms), { amount: 0n, receipt: undefined });
    await rejects(list.claim("all"), { code: "LIST_CLOSED" });
  });
});
