import { deepEqual, equal, rejects, throws } from "node:assert/strict";
import { payLinesAbi } from "@conun/contracts";
import { openPayChain, type PayChain } from "../../../test/lib/pay-chain.ts";
import {
  formatAmount,
  getPayToken,
  PayContract,
  parseAmount,
  payAddresses,
  signTokenPermit,
} from "../../src/pay/index.ts";

describe("tokens that pay", function () {
  this.timeout(120_000);
  let chain: PayChain;
  before(async () => {
    chain = await openPayChain();
  });
  after(() => chain.close());

  it("say how they move by signature, and a contract takes their permits", async () => {
    const { client, address } = await chain.account({ con: 5n, dollars: 5n, coins: 10n ** 18n });
    const lines = new PayContract(client, payAddresses(client).lines, payLinesAbi);
    const tokens = [await getPayToken(client), await getPayToken(client, chain.dollar)];
    deepEqual(
      tokens.map(({ symbol, decimals, version, authorizes }) => [symbol, decimals, version, authorizes]),
      [
        ["CON", 18, "1", false],
        ["PLAY", 6, "1", true],
      ],
    );
    for (const token of tokens) {
      const line = { hub: address, merchant: address, till: address, token: token.address, feeBps: 0 };
      await lines.write("cover", [
        line,
        5n,
        await signTokenPermit(client, token, { spender: lines.address, value: 5n }),
      ]);
      const [id] = await lines.read("lineId", [line]);
      equal((await lines.read("accounts", [id])).covered, 5n);
      await rejects(lines.write("withdraw", [line]), { code: "PAY_REVERTED", message: /LineNotEnded/ });
    }
    await rejects(getPayToken(client, address), { code: "PAY_CONTRACTS_MISSING" });
  });

  it("have amounts that are written in full, and never rounded", () => {
    const dollar = { symbol: "PLAY", decimals: 6 };
    equal(formatAmount(parseAmount(" 12.000001 ", dollar), dollar), "12.000001");
    for (const text of ["", "-1", "1,5", "1e3", "0.0000001"])
      throws(() => parseAmount(text, dollar), { code: "AMOUNT_INVALID" });
  });
});
