import { deepEqual, equal } from "node:assert/strict";
import { id, type Wallet, ZeroAddress } from "ethers";
import type { Guarantee, Line, Refund } from "../../../test/lib/pay-papers.ts";
import { Bench, DAY, hub, itRefuses, LINE, merchant, payer, refuses, stranger, till, useBench } from "./lib/bench.ts";

const OTHER: Line = { ...LINE, feeBps: 1 };
const REFUND: Refund = { id: id("a refund"), to: payer.address, amount: 10n };
/** Code that answers everything with ERC-1271's yes, and with zero. */
const [AGREES, DISAGREES] = ["0x631626ba7e60e01b5f5260205ff3", "0x60205ff3"];

describe("a line that a hub has covered with 100", () => {
  const bench = useBench((one) => one.cover(LINE, 100n));
  const { papers } = bench;
  const { lines } = bench.at;
  const by = (key: Wallet, name: string, ...args: unknown[]) => lines.send(key.address, name, ...args);
  const total = (amount: bigint, line = LINE) => papers.guarantee(hub, line, amount);
  const collect = (guarantee: Guarantee, line = LINE) => by(stranger, "collect", line, guarantee);
  const refund = (guarantee = total(30n), signature: string = papers.refund(till, LINE, REFUND), what = REFUND) =>
    by(stranger, "refund", LINE, guarantee, what, signature);
  const repay = (signature: string = papers.refund(merchant, LINE, REFUND)) =>
    by(stranger, "refundFromMerchant", LINE, REFUND, signature, papers.permit(merchant, lines.address, 100n));
  const notice = async (): Promise<bigint> => lines.events(await by(hub, "giveNotice", LINE))[0]?.args.endsAt;
  const close = (key: Wallet, last: bigint, signed = last, line = LINE) =>
    by(hub, "close", LINE, last, papers.consent(key, line, signed));
  const giveCode = ({ address }: Wallet, code: string) => bench.chain.request("hardhat_setCode", address, code);

  it("pays the merchant the highest total once, whoever brings it", async () => {
    equal(await lines.call("lineId", LINE), papers.lineId(LINE));
    for (const amount of [30n, 20n, 30n, 45n]) await collect(total(amount));
    deepEqual(await bench.gains(merchant, stranger, lines), [45n, 0n, 55n]);
  });

  it("pays no more than its own cover, and the rest of a total when more comes", async () => {
    await bench.cover(OTHER, 100n);
    await collect(total(130n));
    deepEqual(await bench.gains(merchant, lines), [100n, 100n]);
    await bench.cover(LINE, 50n);
    await collect(total(130n));
    deepEqual(await bench.gains(merchant, lines), [130n, 120n]);
  });

  it("pays a refund out of takings, which the merchant then does not get", async () => {
    await refund();
    await collect(total(30n));
    deepEqual(await bench.gains(payer, merchant, lines), [10n, 20n, 70n]);
  });

  it("pays a refund out of the merchant's account, by its signatures alone", async () => {
    await collect(total(30n));
    await repay();
    deepEqual(await bench.gains(payer, merchant, lines), [10n, 20n, 70n]);
  });

  it("pays for 90 days after notice and until the hub takes the rest, and nothing then", async () => {
    const given = Math.floor(Date.now() / 1000) + DAY;
    await bench.next(given);
    const endsAt = await notice();
    equal(endsAt, BigInt(given + 90 * DAY));
    await bench.next(endsAt - 1n);
    await refuses("LineNotEnded", by(hub, "withdraw", LINE));
    await bench.next(endsAt);
    await collect(total(30n));
    for (const _ of [1, 2]) await by(hub, "withdraw", LINE);
    await collect(total(50n));
    deepEqual(await bench.gains(hub, merchant, lines), [-30n, 30n, 0n]);
  });

  for (const [name, key] of Object.entries({ till, merchant })) {
    it(`ends at once at the total that its ${name} agrees to`, async () => {
      await refund();
      await close(key, 40n);
      await close(key, 40n);
      deepEqual(await bench.gains(hub, payer, merchant, lines), [-40n, 10n, 30n, 0n]);
    });
  }

  it("holds a hub to its signatures when it gives itself code, which cannot sign for it", async () => {
    await giveCode(hub, DISAGREES);
    await collect(total(30n));
    await giveCode(hub, AGREES);
    await refuses("GuaranteeInvalid", collect({ ...total(40n), signature: "0x" }));
    deepEqual(await bench.gains(merchant), [30n]);
  });

  it("asks a merchant that is a contract for its consent", async () => {
    await giveCode(merchant, DISAGREES);
    await refuses("ConsentInvalid", by(hub, "close", LINE, 0n, "0x"));
    await giveCode(merchant, AGREES);
    await by(hub, "close", LINE, 0n, "0x");
    deepEqual(await bench.gains(hub), [0n]);
  });

  it("takes nothing that was signed for another chain", async () => {
    await using other = await new Bench(1).start();
    await other.cover(LINE, 100n);
    const there = (name: string, ...args: unknown[]) => other.at.lines.send(hub.address, name, LINE, ...args);
    const own = other.papers.guarantee(hub, LINE, 30n);
    await refuses("GuaranteeInvalid", there("collect", total(30n)));
    await refuses("ConsentInvalid", there("refund", own, REFUND, papers.refund(till, LINE, REFUND)));
    await refuses("ConsentInvalid", there("close", 0n, papers.consent(till, LINE, 0n)));
    await there("collect", own);
  });

  const diverted = { ...REFUND, to: stranger.address };
  itRefuses(
    [lines],
    [
      ["LineInvalid", "a line without a merchant", () => bench.cover({ ...LINE, merchant: ZeroAddress }, 1n)],
      ["LineInvalid", "itself as a merchant", () => bench.cover({ ...LINE, merchant: lines.address }, 1n)],
      ["LineInvalid", "a fee of all", () => bench.cover({ ...LINE, feeBps: 10_000 }, 1n)],
      ["NotTheHub", "a stranger's cover", () => by(stranger, "cover", LINE, 1n, "0x")],
      ["NotTheHub", "notice by the merchant", () => by(merchant, "giveNotice", LINE)],
      ["NotTheHub", "a withdrawal by the merchant", () => by(merchant, "withdraw", LINE)],
      [
        "NotTheHub",
        "a total that the till alone has signed",
        () => by(till, "close", LINE, 100n, papers.consent(till, LINE, 100n)),
      ],
      ["LineEnding", "cover after notice", () => notice().then(() => bench.cover(LINE, 1n))],
      ["LineEnding", "cover after its end", () => close(till, 0n).then(() => bench.cover(LINE, 1n))],
      ["LineEnding", "a second notice", () => notice().then(notice)],
      ["LineNotEnded", "a withdrawal without notice", () => by(hub, "withdraw", LINE)],
      ["GuaranteeInvalid", "a total that another has signed", () => collect(papers.guarantee(till, LINE, 1n))],
      ["GuaranteeInvalid", "a total that was raised", () => collect({ ...total(1n), total: 2n })],
      ["GuaranteeInvalid", "a total for another payment", () => collect({ ...total(1n), payment: REFUND.id })],
      ["GuaranteeInvalid", "a total of another line", () => collect(total(1n, OTHER))],
      [
        "GuaranteeInvalid",
        "a total for another merchant",
        () => collect(total(1n), { ...LINE, merchant: stranger.address }),
      ],
      [
        "GuaranteeInvalid",
        "no signature for no hub",
        () => collect({ ...total(1n), signature: "0x" }, { ...LINE, hub: ZeroAddress }),
      ],
      [
        "GuaranteeInvalid",
        "a refund out of takings that nobody promised",
        () => refund(papers.guarantee(till, LINE, 30n)),
      ],
      [
        "ConsentInvalid",
        "a refund that the hub has signed",
        () => refund(total(30n), papers.refund(hub, LINE, REFUND)),
      ],
      ["ConsentInvalid", "a refund of another line", () => refund(total(30n), papers.refund(till, OTHER, REFUND))],
      ["ConsentInvalid", "a refund to another", () => refund(total(30n), papers.refund(till, LINE, REFUND), diverted)],
      ["ConsentInvalid", "the till's hand in the merchant's account", () => repay(papers.refund(till, LINE, REFUND))],
      ["RefundRepeated", "a refund again", () => refund().then(() => refund())],
      ["RefundRepeated", "a refund by both ways", () => refund().then(() => repay())],
      ["TakingsTooSmall", "a refund of what is collected", () => collect(total(21n)).then(() => refund())],
      ["TakingsTooSmall", "a refund beyond the cover", () => collect(total(91n)).then(() => refund(total(200n)))],
      ["ConsentInvalid", "an end that the hub alone wants", () => close(hub, 0n)],
      ["ConsentInvalid", "an end at a lower total", () => close(till, 29n, 30n)],
      ["ConsentInvalid", "the end of another line", () => close(till, 0n, 0n, OTHER)],
    ],
    ["TokenTakesFee"], // in tokens.test.ts
  );
});
