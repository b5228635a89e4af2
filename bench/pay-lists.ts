// What a list costs beside transfers of CON, and how long the longest one takes, with a message in each row.
// `bench pay-lists ROWS` takes another number than 100,000.
import { CON, transfer } from "@conun/sdk";
import type { ListPayment } from "@conun/sdk/internal/pay";
import { getPayCode, getPayToken, readPayTable } from "@conun/sdk/pay";
import { openListStage, paymentsTo, somebody } from "../test/lib/pay-lists.ts";
import { round } from "./lib/figures.ts";
import type { Bench, Row } from "./lib/report.ts";

/** Receivers with pay codes. Making one takes far longer than writing to it, and writing costs the same each time. */
const CODES = 100;
const BATCH = 64;

export const run: Bench = async ({ args, signal, log }) => {
  const size = Number(args[0] ?? 100_000);
  const stage = await openListStage();
  try {
    const { client } = await stage.account({ con: 1000n * CON, coins: 10n * CON });
    const [lists, token] = [stage.listsOf(client), await getPayToken(client)];
    let sent = 0;
    const pay = async (payments: readonly ListPayment[]) =>
      lists.send(await lists.plan({ token, payments, key: `list ${sent++}` }), { signal });
    const gas = (name: string, value: bigint | undefined, note: string): Row => ({
      name,
      value: Number(value),
      unit: "gas",
      goal: null,
      note,
    });
    const times: Row[] = [];
    const timed = async <T>(name: string, note: string, work: () => Promise<T>): Promise<T> => {
      const [start, cpu] = [performance.now(), process.cpuUsage()];
      const result = await work();
      const { user, system } = process.cpuUsage(cpu);
      const took = `${round((performance.now() - start) / 1000)} s by the clock`;
      times.push({ name, value: round((user + system) / 1e6), unit: "s of CPU", goal: null, note: `${note}; ${took}` });
      log(`${name}: ${took}`);
      return result;
    };
    const payTable = async (rows: readonly string[]) => {
      const lines = async function* () {
        yield* ["address,amount,message", ...rows];
      };
      return pay((await readPayTable(client, lines, { token, allowRepeats: true })).payments);
    };

    // Somebody has used the contract before, and the payer has signed a permit before.
    await pay(paymentsTo("earlier", 2));
    const { receipt: plain } = await transfer(client, { to: somebody("new"), amount: CON / 1000n });
    const addresses = paymentsTo("many", size).map(({ to }) => `${to},0.001,`);
    const { list, receipt } = await timed("send_s", `${size} rows read, stored and paid`, () => payTable(addresses));
    const [one] = (await list.claim([size - 1])).receipts;
    const [batch] = (await list.claim(Array.from({ length: BATCH }, (_, i) => i))).receipts;

    const codes: string[] = [];
    while (codes.length < CODES) codes.push(await getPayCode((await stage.account()).client));
    const letters = addresses.map((_, i) => `${codes[i % CODES]},0.001,Thank you for answering survey number ${i}`);
    await timed("send_messages_s", "the same with a message in each", () => payTable(letters));

    const [posting, sending] = [Number(receipt?.gasUsed), Number(plain.gasUsed)];
    const rows: Row[] = [
      gas("transfer_gas", plain.gasUsed, "of CON, to a new account"),
      gas("list_gas", receipt?.gasUsed, "by permit, whatever its length"),
      {
        name: "row_share",
        value: Number((posting / size / sending).toPrecision(3)),
        unit: "transfers",
        goal: 0.001,
        note: `of ${size} rows`,
      },
      { name: "thousandth_from_rows", value: Math.ceil((1000 * posting) / sending), unit: "rows", goal: null },
      gas("claim_gas", one?.gasUsed, "a single row, the first of its 256, to a new account"),
      gas("pushed_row_gas", batch && batch.gasUsed / BigInt(BATCH), `each of ${BATCH} in one transaction`),
    ];
    return { rows: [...rows, ...times] };
  } finally {
    await stage.close();
  }
};
