import { deepEqual } from "node:assert/strict";
import { X402_ADDRESSES } from "@conun/contracts";
import { type Wallet, ZeroAddress } from "ethers";
import type { Terms } from "../../../test/lib/pay-papers.ts";
import { Bench, hub, itRefuses, merchant, payer, refuses, stranger, TERMS, till, useBench } from "./lib/bench.ts";

const {
  escrowCollector3009: BY_3009,
  escrowCollectorPermit2: BY_PERMIT2,
  escrowCollectorRefund: BACK,
} = X402_ADDRESSES;
const OTHER: Terms = { ...TERMS, salt: 1n };

describe("an escrow that holds 80 of a payment of at most 100", () => {
  const bench = useBench(async (one) => {
    await one.authorize(TERMS, 80n);
    await one.at.dollar.send(hub.address, "approve", BACK, 1_000n);
    await one.at.dollar.send(payer.address, "approve", X402_ADDRESSES.permit2, 1_000n);
  });
  const { papers } = bench;
  const { escrow, escrowCollector3009, escrowCollectorPermit2, escrowCollectorRefund } = bench.at;
  const by = (key: Wallet, name: string, ...args: unknown[]) => escrow.send(key.address, name, ...args);
  const capture = (amount: bigint, fee = 0n, to: string = ZeroAddress) => by(hub, "capture", TERMS, amount, fee, to);
  const refund = (amount: bigint, collector: string = BACK) => by(hub, "refund", TERMS, amount, collector, "0x");
  const open = (changed: Partial<Terms>, amount = 1n) => bench.authorize({ ...OTHER, ...changed }, amount);
  const charge = (terms: Terms, fee: bigint, to: string) =>
    by(hub, "charge", terms, 50n, BY_PERMIT2, papers.payment(payer, terms, BY_PERMIT2), fee, to);
  const at = async (time: number, act: () => Promise<unknown>) => bench.next(time).then(act);

  it("has given back what was not needed, and pays parts, fees, refunds and the rest to the unit", async () => {
    deepEqual(await bench.gains(payer, escrow, escrowCollector3009), [-80n, 80n, 0n]);
    await capture(30n, 3n, till.address);
    await capture(20n);
    await refund(45n);
    await by(hub, "void", TERMS);
    deepEqual(await bench.gains(payer, merchant, till, hub, escrow), [-5n, 47n, 3n, -45n, 0n]);
  });

  it("charges at once, and leaves what it holds for others alone", async () => {
    await charge(OTHER, 5n, till.address);
    await refuses("InsufficientAuthorization", by(hub, "capture", OTHER, 1n, 0n, ZeroAddress));
    await refuses("ZeroAuthorization", by(hub, "void", OTHER));
    deepEqual(await bench.gains(payer, merchant, till, escrow), [-130n, 45n, 5n, 80n]);
  });

  it("is the operator's until a second, and the payer's from that second on", async () => {
    await at(TERMS.authorizationExpiry - 1, () => capture(10n));
    await at(TERMS.authorizationExpiry, () => by(payer, "reclaim", TERMS));
    deepEqual(await bench.gains(payer, merchant, escrow), [-10n, 10n, 0n]);
  });

  it("takes nothing that was signed for another chain", async () => {
    await using other = await new Bench(1).start();
    const there = (collector: string) =>
      other.at.escrow.send(hub.address, "authorize", TERMS, 1n, collector, papers.payment(payer, TERMS, collector));
    await refuses("ERC3009InvalidSignature", there(BY_3009));
    await refuses("InvalidSigner", there(BY_PERMIT2));
    await other.authorize(TERMS, 1n);
  });

  const diverted = (collector: string) =>
    by(hub, "authorize", { ...OTHER, receiver: hub.address }, 1n, collector, papers.payment(payer, OTHER, collector));
  const collectors = {
    "EIP-3009": escrowCollector3009,
    Permit2: escrowCollectorPermit2,
    refunds: escrowCollectorRefund,
  };
  itRefuses(
    [escrow, ...Object.values(collectors)],
    [
      ["InvalidSender", "a stranger's authorization", () => by(stranger, "authorize", OTHER, 1n, BY_3009, "0x")],
      ["InvalidSender", "a stranger's charge", () => by(stranger, "charge", OTHER, 1n, BY_3009, "0x", 0n, ZeroAddress)],
      ["InvalidSender", "a capture by the receiver", () => by(merchant, "capture", TERMS, 1n, 0n, ZeroAddress)],
      ["InvalidSender", "a void by the payer", () => by(payer, "void", TERMS)],
      ["InvalidSender", "a refund by the payer", () => by(payer, "refund", TERMS, 1n, BACK, "0x")],
      ["InvalidSender", "a reclaim by the operator", () => by(hub, "reclaim", TERMS)],
      ["ZeroAmount", "a payment of nothing", () => open({}, 0n)],
      ["AmountOverflow", "more than it can count", () => capture(2n ** 120n)],
      ["ExceedsMaxAmount", "more than was signed for", () => open({}, 101n)],
      ["AfterPreApprovalExpiry", "a signature whose time is over", () => at(TERMS.preApprovalExpiry, () => open({}))],
      [
        "InvalidExpiries",
        "captures that end too soon",
        () => open({ authorizationExpiry: TERMS.preApprovalExpiry - 1 }),
      ],
      ["InvalidExpiries", "refunds that end too soon", () => open({ refundExpiry: TERMS.authorizationExpiry - 1 })],
      ["FeeBpsOverflow", "a fee of more than all", () => open({ maxFeeBps: 10_001 })],
      ["InvalidFeeBpsRange", "a least fee above the most", () => open({ minFeeBps: 1_001 })],
      [
        "PaymentAlreadyCollected",
        "a payment again",
        () => by(hub, "void", TERMS).then(() => bench.authorize(TERMS, 1n)),
      ],
      ["ERC3009InvalidSignature", "a signature by EIP-3009 for other terms", () => diverted(BY_3009)],
      ["InvalidSigner", "a signature by Permit2 for other terms", () => diverted(BY_PERMIT2)],
      ["InvalidCollectorForOperation", "a payment by the operator", () => by(hub, "authorize", OTHER, 1n, BACK, "0x")],
      [
        "InvalidCollectorForOperation",
        "a refund by the payer's signature",
        () => capture(1n).then(() => refund(1n, BY_3009)),
      ],
      [
        "TokenCollectionFailed",
        "a collector that brings nothing",
        async () => {
          await bench.chain.request("hardhat_setCode", till.address, "0x60205ff3"); // answers zero to everything
          await by(hub, "authorize", OTHER, 1n, till.address, "0x");
        },
      ],
      ["InsufficientAuthorization", "a capture of more than is held", () => capture(40n).then(() => capture(41n))],
      ["AfterAuthorizationExpiry", "a late capture", () => at(TERMS.authorizationExpiry, () => capture(1n))],
      ["FeeAmountOutOfRange", "a higher fee", () => capture(50n, 6n, till.address)],
      ["FeeAmountOutOfRange", "a lower fee", () => charge({ ...OTHER, minFeeBps: 400 }, 1n, till.address)],
      ["ZeroFeeReceiver", "a fee for nobody", () => capture(50n, 1n)],
      [
        "InvalidFeeReceiver",
        "a fee for another",
        () => charge({ ...OTHER, feeReceiver: till.address }, 1n, hub.address),
      ],
      ["ZeroAuthorization", "a second void", () => by(hub, "void", TERMS).then(() => by(hub, "void", TERMS))],
      [
        "BeforeAuthorizationExpiry",
        "an early reclaim",
        () => at(TERMS.authorizationExpiry - 1, () => by(payer, "reclaim", TERMS)),
      ],
      [
        "RefundExceedsCapture",
        "refunds of more than was captured",
        () =>
          capture(10n)
            .then(() => refund(6n))
            .then(() => refund(5n)),
      ],
      ["AfterRefundExpiry", "a late refund", () => capture(1n).then(() => at(TERMS.refundExpiry, () => refund(1n)))],
      ...Object.entries(collectors).map(
        ([name, collector]) =>
          [
            "OnlyAuthCaptureEscrow",
            `a stranger at the collector for ${name}`,
            () => collector.send(stranger.address, "collectTokens", TERMS, stranger.address, 1n, "0x"),
          ] as const,
      ),
    ],
    ["FeeBpsOutOfRange"], // never raised
  );
});
