import { deepEqual, equal, match, ok, rejects } from "node:assert/strict";
import { getAddress, Wallet } from "ethers";
import { somebody } from "../../../../test/lib/pay-lists.ts";
import type { Client, ConunError } from "../../../src/index.ts";
import { getPayCode, readPayTable } from "../../../src/pay/index.ts";
import type { PayTableOptions, RowProblem } from "../../../src/pay/lists/index.ts";

const token = { address: somebody("token"), name: "Play", symbol: "PLAY", decimals: 6, authorizes: false };
const client = { deployment: { token: somebody("con") } } as Client;
const [A, B, C] = ["a", "b", "c"].map((name) => getAddress(somebody(name))) as [string, string, string];

const read = (text: string, options: Partial<PayTableOptions> = {}) =>
  readPayTable(
    client,
    async function* () {
      yield* text.split("\n");
    },
    { token, ...options },
  );

const paid = async (text: string, options?: Partial<PayTableOptions>) =>
  (await read(text, options)).payments.map(({ to, amount }) => [getAddress(to), Number(amount) / 1e6]);

const problems = (text: string, options?: Partial<PayTableOptions>): Promise<string[]> =>
  read(text, options).then(
    () => [],
    (error: ConunError) => (error.details.problems as RowProblem[]).map(({ line, text }) => `${line}: ${text}`),
  );

const column = (...cells: string[]): string =>
  `address;amount\n${cells.map((cell, i) => `${somebody(i)};${cell}`).join("\n")}`;

describe("a table of payments", () => {
  const forms = {
    plain: `address,amount\n${A},1250.5\n${B},2`,
    "with other columns": `No,E-mail address,Net Amount (PLAY),Note,walletAddress\n1,a@b,"1,250.50",x,${A}\n2,c@d,2,,${B}`,
    "from a German Excel": `sep=;\nAdresse;Betrag\n${A};1.250,50\n${B};2,00\n;`,
    "with a title and a total": `12월 급여\n\n지갑 주소,금액\n${A},1250.5\n${B},2\n합계,1252.5`,
    "without names": `${A},1250.5\n${B},2`,
    "as it was pasted": `Pay to\tPayout\n'${A.toLowerCase()}\u200b\t1\u00a0250,5 PLAY\n"=""${B}"""\t2`,
    "with a row that gets nothing": `to,amount,currency\n${A},1250.500000000,play\n${C},0.00,PLAY\n${B},2,`,
  };
  for (const [name, text] of Object.entries(forms)) {
    it(`is read ${name}`, async () => {
      deepEqual(await paid(text), [
        [A, 1250.5],
        [B, 2],
      ]);
    });
  }

  it("has all its wrong rows named by line", async () => {
    const mistyped = A.replace(/[a-f]/, (letter) => letter.toUpperCase());
    const rows = [
      [mistyped, "1", /wrong checksum/],
      [A.slice(0, -1), "1", /neither an address/],
      ["", "1", /no address/],
      [B, "", /no amount/],
      [B.toLowerCase(), "1", /in line 5, too/],
      [somebody(1), "-1", /below zero/],
      [somebody(2), "1.2E+11", /rounded by a spreadsheet/],
      [somebody(3), "$5", /not an amount of "PLAY"/],
      [somebody(4), "0.0000001", /6 decimals/],
      [token.address, "1", /is lost/],
      [`0x${"0".repeat(40)}`, "1", /is lost/],
      [`0x${"ab".repeat(32)}`, "1", /"0xabab\.\.\." is neither/],
      ["\x1b[2J", "1", /" \[2J" is neither/],
      ["Total", "7", /"Total" is neither/],
    ] as const;
    const found = await problems(`address,amount\n${rows.map(([to, amount]) => `${to},${amount}`).join("\n")}`);
    equal(found.length, rows.length);
    for (const [i, [, , why]] of rows.entries()) match(found[i] ?? "", new RegExp(`^${i + 2}: .*${why.source}`));
  });

  it("pays an address twice only if that is asked for", async () => {
    const { payments, notes } = await read(`address,amount\n${A},1\n${A},2`, { allowRepeats: true });
    deepEqual([payments.length, notes], [2, ["paid although the address has a row above: line 3"]]);
  });

  it("has no number guessed that may be a thousand times another", async () => {
    deepEqual(await problems(column("1,250", "7")), ['2: "1,250" may be 1250 or 1.25']);
    equal((await problems(column("1.000", "2.000", "2,5"))).length, 2);
    deepEqual(await problems(column("2.5", "3.5", "2,50")), [
      '4: "2,50" is not a number with a decimal point, as line 2 has one',
    ]);
    const amounts = async (text: string, options?: Partial<PayTableOptions>) =>
      (await paid(text, options)).map(([, n]) => n);
    deepEqual(await amounts(column("1,250", "100"), { decimal: "point" }), [1250, 100]);
    deepEqual(await amounts(column("1,250", "100"), { decimal: "comma" }), [1.25, 100]);
    deepEqual(await amounts(column("0.125", "1234.567", ".5")), [0.125, 1234.567, 0.5]);
    deepEqual((await read(column("1.250", "0,5"))).notes, [
      '"1.250" in line 2 is read as 1250, by the decimal comma of line 3',
    ]);
  });

  it("is not paid where its columns leave a doubt", async () => {
    for (const text of [
      `address,gross amount,net amount\n${A},3,2`,
      `address,payment id\n${A},7`,
      `address,Amount (USD)\n${A},7`,
      `old wallet,new wallet,amount\n${A},${B},7`,
      `${A},1,5`,
    ]) {
      await rejects(read(text), { code: "LIST_COLUMNS_UNCLEAR" }, text);
    }
    deepEqual(await paid(`from,to,gross amount,net amount\n${B},${A},3,2`, { amountColumn: "Net Amount" }), [[A, 2]]);
    deepEqual(await problems(`address,amount,token\n${A},7,USDC`), ['2: it is in "USDC", not in "PLAY"']);
    deepEqual(await problems(`address,amount\n,(EUR)\n${A},7`), ['2: amounts are in "(EUR)", not in "PLAY"']);
  });

  const refusal = (text: string, options?: Partial<PayTableOptions>): Promise<string> =>
    paid(text, options).then(
      (payments) => `paid ${payments.map(([, amount]) => amount)}`,
      (error: ConunError) => `${error.message} ${error.hint}`,
    );

  it("is refused if more than one column may be the amount, until one is named", async () => {
    for (const [names, row, chosen, amount] of [
      ["Salary,Tax amount,Net pay", "1000,200,800", "Net pay", 800],
      ["급여,공제금액,실지급액", "1000,200,800", "실지급액", 800],
      ["Gross amount,Tax,Net pay", "1000,200,800", "Net pay", 800],
      ["Gross amount,Tax,Net pay", "1000,200,800", "Gross amount", 1000],
      ["Purchase amount,PLAY", "50000,5", "PLAY", 5],
      ["Purchase amount (KRW),PLAY", "50000,5", "PLAY", 5],
      ["Betrag,Auszahlung", "1000,800", "Auszahlung", 800],
      ["amount,Day pay", "1000,80", "Day pay", 80],
      ["amount,total", "#REF!,80", "total", 80],
      ["amount,,name", "1000,800,Kim", "", 800],
    ] as const) {
      const text = `address,${names}\n${A},${row}`;
      match(await refusal(text), /the amount may be in .*--amount-column/, text);
      equal(await refusal(text, { amountColumn: chosen }), `paid ${amount}`, text);
    }
    const late = Array.from({ length: 150 }, (_, i) => `${somebody(i)};5;${i === 140 ? 4 : ""}`);
    match(await refusal(`address;amount;corrected\n${late.join("\n")}`), /may be in "amount", "corrected"/);
  });

  it("is paid where its other numbers and words are no money", async () => {
    const text = [
      ",Employee no,name,ETH address,Pay date,amount,hours,phone,Payment,e-mail,note",
      `0,1042,Bob Won,${A},2026-12-24,12,40,01012345678,by list,eur@example.org,won first prize`,
      `1,1043,Ron,${B},20261224,7,38,01087654321,by list,dai@example.org,all of it`,
    ];
    equal(await refusal(`All staff, 2026\n\n${text.join("\n")}`), "paid 12,7");
  });

  it("is refused if it names another currency anywhere, until the token is confirmed", async () => {
    for (const text of [
      `Wages (in KRW)\n\naddress,amount\n${A},50`,
      `(단위: 원)\n\n주소,금액\n${A},50`,
      `(단위:백만원)\n\n주소,금액\n${A},50`,
      `"All figures in €",,\n\nname,address,amount\nKim,${A},50`,
      `address,amount,Currency code\n${A},50,USD`,
      `Adresse;Betrag;Währung\n${A};50,00;EUR`,
      `address,amount,valuta\n${A},50,SEK`,
      `address,amount,valuta\n${A},50,usd`,
      `address,amount,note\n${A},50,paid in dollars`,
      `address,amount,note\n${A},50,50원`,
      `address,amount (Rs.)\n${A},50`,
      `Lab payroll (Rs. lakh)\n\naddress,amount\n${A},50`,
      `address,金額（万円）\n${A},50`,
      `address,Kwota (zł)\n${A},50`,
      `address,amount,USD rate\n${A},50,1.1`,
      `address,rate,amount\n,(GBP),\n${A},2,50`,
      `address,Gross (USD),Net (USD)\n${A},60,50`,
    ]) {
      const amountColumn = text.includes("Net") ? "Net (USD)" : undefined;
      match(await refusal(text, { amountColumn }), /not in "PLAY".*--currency/s, text);
      equal(await refusal(text, { amountColumn, currency: "play" }), "paid 50", text);
    }
    match(await refusal(`address,Summa (kr)\n${A},50`, { amountColumn: "Summa (kr)" }), /--currency/);
    const titled = `Wages in KRW\n\naddress,amount\n${A},50`;
    match(await refusal(titled, { amountColumn: "amount" }), /--currency/);
    match(await refusal(titled, { headerLine: 3 }), /--currency/);
    match(await refusal(titled, { currency: "KRW" }), /the payment is in "PLAY"/);
    equal(await refusal(`address,Amount (USD)\n${A},50`, { amountColumn: "Amount (USD)" }), "paid 50");
  });

  it("is refused if an amount may have been split at its comma", async () => {
    for (const [names, row, amount] of [
      ["amount,note", "1,250,", 1],
      ["amount,note", "12,50", 12],
      ["amount,note,name", "1,250,000", 1],
      ["amount,note", "1,250.75 PLAY", 1],
      ["amount,Bemerkung", "12,5", 12],
      ["amount,date", "12,50", 12],
      ["amount,hours", "1,250,", 1],
      ["gross,amount,hours", "1,200,800,", 200],
      ["gross,amount,hours", "1,050,800", 50],
    ] as const) {
      const [text, amountColumn] = [`address,${names}\n${A},${row}`, "amount"];
      match(await refusal(text), /may be/, text);
      match(await refusal(text, { amountColumn, decimal: "point" }), /may be one number.*--separate-numbers/s, text);
      equal(await refusal(text, { amountColumn, separateNumbers: true }), `paid ${amount}`, text);
    }
    match(await refusal(`address,amount,hours\n${A},900,8\n${B},1,250\n${C},700`), /"1,250", split/);
    match(await refusal(`address,amount,invoice no,note\n${A},1,250,17\n${B},900,18`), /line 2: .*"1,250", split/);
    match(await refusal(`address,amount,year\n${A},1,250\n${B},900,2026`), /line 2: .*"1,250", split/);
    equal(await refusal(`address,amount,note\n${A},"1,250.5",2nd prize`), "paid 1250.5");
    equal(await refusal(`address;amount;note\n${A};12;50`), "paid 12");
  });

  it("is refused if its amounts are rates, or contradict its total", async () => {
    match(await refusal(`address,hours,pay per hour\n${A},40,15`), /looks like a rate.*--amount-column/);
    match(await refusal(`address,days,daily wage\n${A},20,100`), /looks like a rate/);
    equal(await refusal(`address,days,daily wage\n${A},1,100`, { amountColumn: "daily wage" }), "paid 100");
    const rows = `address,hours,pay\n${A},40,15\n${B},20,18.25`;
    match(await refusal(`${rows}\nTotal,60,960`), /line 4: its total, "960", is not the sum/);
    equal(await refusal(`${rows}\nTotal,60,33`), "paid 15,18.25");
    equal(await refusal(`钱包地址,工号,实发工资\n${A},1001,300\n${B},1002,450\n合计,,750`), "paid 300,450");
  });

  it("refuses rows that are marked as cancelled or paid", async () => {
    const rows = `address,amount,Paid,status\n${A},1,yes,\n${B},2,no,CANCELLED\n${C},3,no,open`;
    match(await refusal(rows), /line 2: "yes" marks it as cancelled or already paid\n.*line 3: "CANCELLED" marks/);
    match(await refusal(`address,amount,Cancelled?\n${A},1,x`), /line 2: "x" marks it/);
    equal(await refusal(`address,amount,Paid,status\n${A},0,yes,\n${C},3,no,open`), "paid 3");
  });

  it("has messages only for pay codes that are right", async () => {
    const signer = Wallet.createRandom();
    const code = await getPayCode({ signer, address: signer.address, tx: {} } as unknown as Client);
    const { payments } = await read(
      `address,pay code,amount,message,memo\n${signer.address},${code},1,"Hi,\nyou",lazy\n${A},,1,,`,
    );
    deepEqual(
      payments.map(({ to, message, line }) => [to, message, line]),
      [
        [code.toLowerCase(), "Hi,\nyou", 2],
        [A.toLowerCase(), undefined, 4],
      ],
    );
    const rows = [
      `${A},,1,hi`,
      `${B},${code},1,`,
      `,${C}${code.slice(42)},1,`,
      `,${code.slice(0, -1)},1,`,
      `,${code},1,${"가".repeat(334)}`,
    ];
    const found = await problems(`address,pay code,amount,message\n${rows.join("\n")}`);
    const why = [/cannot be encrypted/, /of another address/, /mistyped/, /cut off/, /1002 bytes/];
    ok(
      why.every((pattern, i) => pattern.test(found[i] ?? "")),
      found.join("\n"),
    );
    deepEqual(await paid(`address,amount,message\n${A},1,hi`, { messageColumn: false }), [[A, 1]]);
  });
});
