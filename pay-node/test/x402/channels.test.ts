import { deepEqual, equal } from "node:assert/strict";
import { X402_ADDRESSES } from "@conun/contracts";
import { id, type Wallet, ZeroAddress, ZeroHash } from "ethers";
import type { Channel, Claim } from "../../../test/lib/pay-papers.ts";
import {
  Bench,
  CHANNEL,
  DAY,
  DOLLAR,
  hub,
  itRefuses,
  merchant,
  payer,
  phone,
  refuses,
  stranger,
  useBench,
} from "./lib/bench.ts";

const { channelCollector3009: BY_3009, channelCollectorPermit2: BY_PERMIT2, permit2: PERMIT2 } = X402_ADDRESSES;
const OTHER: Channel = { ...CHANNEL, salt: id("other") };

describe("a channel that holds 100", () => {
  const bench = useBench((one) => one.deposit(CHANNEL, 100n));
  const { papers } = bench;
  const { channels, channelCollector3009, channelCollectorPermit2 } = bench.at;
  const by = (key: Wallet, name: string, ...args: unknown[]) => channels.send(key.address, name, ...args);
  const voucher = (total: bigint, channel = CHANNEL) => papers.claim(phone, channel, total);
  const claim = (...rows: Claim[]) => by(hub, "claim", rows);
  const settle = () => by(stranger, "settle", merchant.address, DOLLAR);
  const withdraw = async (amount: bigint): Promise<bigint> =>
    channels.events(await by(phone, "initiateWithdraw", CHANNEL, amount))[0]?.args.finalizeAfter;
  const pending = async () => (await channels.call<bigint[]>("pendingWithdrawals", papers.channelId(CHANNEL)))[0];
  const release = (key: Wallet, amount: bigint, nonce: bigint, signed = CHANNEL) =>
    by(stranger, "refundWithSignature", CHANNEL, amount, nonce, papers.release(key, signed, amount, nonce));
  const bring = (channel: Channel, amount: bigint, collector: string, data: string) =>
    by(stranger, "deposit", channel, amount, collector, data);
  const permitted = (amount: bigint, approved = amount) =>
    papers.deposit(payer, CHANNEL, amount, BY_PERMIT2, 0n, papers.permit(payer, PERMIT2, approved));

  it("pays the highest total once, however often and in whatever order totals come", async () => {
    await claim(voucher(30n), voucher(20n), voucher(30n));
    await claim({ ...voucher(50n), totalClaimed: 40n });
    await settle();
    await claim(voucher(30n));
    deepEqual(channels.events(await settle()), []);
    deepEqual(await bench.gains(payer, merchant, channels), [-100n, 40n, 60n]);
  });

  it("lets the receiver claim during a withdrawal, and gives the payer the rest when the delay is over", async () => {
    const due = await withdraw(100n);
    await claim(voucher(30n));
    await bench.next(due - 1n);
    await refuses("WithdrawDelayNotElapsed", by(payer, "finalizeWithdraw", CHANNEL));
    await bench.next(due);
    await by(payer, "finalizeWithdraw", CHANNEL);
    await refuses("ClaimExceedsBalance", claim(voucher(31n)));
    await settle();
    deepEqual(await bench.gains(payer, phone, merchant, channels), [-30n, 0n, 30n, 0n]);
  });

  it("takes refunds off a withdrawal that waits, and closes when nothing is left", async () => {
    await withdraw(50n);
    await by(merchant, "refund", CHANNEL, 20n);
    equal(await pending(), 30n);
    const events = channels.events(await release(hub, 1_000n, 1n));
    deepEqual(
      events.map(({ name }) => name),
      ["Refunded", "ChannelClosed"],
    );
    equal(await pending(), 0n);
    deepEqual(await bench.gains(payer), [0n]);
  });

  it("uses a refund's signature up where there was nothing to give, so that it cannot empty the next deposit", async () => {
    await claim(voucher(100n));
    await release(hub, 50n, 0n);
    await bench.deposit(CHANNEL, 50n, 1n);
    await refuses("InvalidRefundNonce", release(hub, 50n, 0n));
  });

  it("takes the payer's own vouchers where the channel names no key for them", async () => {
    const own = { ...CHANNEL, payerAuthorizer: ZeroAddress };
    await bench.deposit(own, 10n);
    await refuses("InvalidSignature", claim(voucher(10n, own)));
    await claim(papers.claim(payer, own, 10n));
    await settle();
    deepEqual(await bench.gains(merchant), [10n]);
  });

  it("takes a deposit whose permit somebody else has brought first", async () => {
    const { dollar } = bench.at;
    const permit = papers.permit(payer, PERMIT2, 10n);
    const selector = dollar.abi.getFunction("permit")?.selector as string;
    const owners = [payer.address, PERMIT2].map((address) => address.slice(2).padStart(64, "0")).join("");
    const data = selector + owners + permit.slice(2);
    await bench.chain.request("eth_sendTransaction", { from: stranger.address, to: DOLLAR, data });
    await bring(CHANNEL, 10n, BY_PERMIT2, permitted(10n));
    deepEqual(await bench.gains(channels), [110n]);
  });

  it("takes nothing that was signed for another chain", async () => {
    await using other = await new Bench(1).start();
    await other.deposit(CHANNEL, 100n);
    const there = (name: string, ...args: unknown[]) => other.at.channels.send(hub.address, name, ...args);
    await refuses("InvalidSignature", there("claim", [voucher(10n)]));
    await refuses(
      "InvalidSignature",
      there("refundWithSignature", CHANNEL, 1n, 0n, papers.release(hub, CHANNEL, 1n, 0n)),
    );
    await refuses("InvalidSigner", there("deposit", CHANNEL, 10n, BY_PERMIT2, permitted(10n)));
    const data = papers.deposit(payer, CHANNEL, 10n, BY_3009, 1n);
    await refuses("ERC3009InvalidSignature", there("deposit", CHANNEL, 10n, BY_3009, data));
    await there("claim", [other.papers.claim(phone, CHANNEL, 10n)]);
  });

  const mixed = [voucher(1n), voucher(1n, { ...CHANNEL, receiverAuthorizer: stranger.address })];
  itRefuses(
    [channels, channelCollector3009, channelCollectorPermit2],
    [
      ...(["payer", "receiver", "receiverAuthorizer", "token"] as const).map(
        (field) =>
          [
            "InvalidChannel",
            `a channel without ${field}`,
            () => bench.deposit({ ...CHANNEL, [field]: ZeroAddress }, 1n),
          ] as const,
      ),
      ["WithdrawDelayOutOfRange", "a short delay", () => bench.deposit({ ...CHANNEL, withdrawDelay: 899 }, 1n)],
      ["WithdrawDelayOutOfRange", "a long delay", () => bench.deposit({ ...CHANNEL, withdrawDelay: 30 * DAY + 1 }, 1n)],
      ["ZeroDeposit", "a deposit of nothing", () => bench.deposit(CHANNEL, 0n)],
      ["DepositOverflow", "more than it can count", () => bench.deposit(CHANNEL, 2n ** 128n - 100n)],
      ["InvalidCollector", "a deposit without a collector", () => bring(CHANNEL, 1n, ZeroAddress, "0x")],
      [
        "DepositCollectionFailed",
        "a collector that brings nothing",
        () =>
          bench.chain
            .request("hardhat_setCode", phone.address, "0x00")
            .then(() => bring(CHANNEL, 1n, phone.address, "0x")),
      ],
      ["ERC3009UsedAuthorization", "a deposit by EIP-3009 again", () => bench.deposit(CHANNEL, 100n)],
      [
        "ERC3009InvalidSignature",
        "a deposit by EIP-3009 into another channel",
        () => bring(OTHER, 10n, BY_3009, papers.deposit(payer, CHANNEL, 10n, BY_3009)),
      ],
      [
        "InvalidNonce",
        "a deposit by Permit2 again",
        () =>
          bring(CHANNEL, 10n, BY_PERMIT2, permitted(10n)).then(() => bring(CHANNEL, 10n, BY_PERMIT2, permitted(10n))),
      ],
      [
        "InvalidSigner",
        "a deposit by Permit2 into another channel",
        () => bring(OTHER, 10n, BY_PERMIT2, permitted(10n)),
      ],
      ["Permit2612AmountMismatch", "a permit for more", () => bring(CHANNEL, 10n, BY_PERMIT2, permitted(10n, 11n))],
      ...Object.entries({ "EIP-3009": channelCollector3009, Permit2: channelCollectorPermit2 }).map(
        ([name, collector]) =>
          [
            "Onlyx402BatchSettlement",
            `a stranger at the collector for ${name}`,
            () => collector.send(stranger.address, "collect", payer.address, DOLLAR, 1n, ZeroHash, "0x"),
          ] as const,
      ),
      ["EmptyBatch", "no claims", () => claim()],
      ["EmptyBatch", "no claims with a signature", () => by(stranger, "claimWithSignature", [], "0x")],
      ["NotAuthorizedToClaim", "a stranger's claim", () => by(stranger, "claim", [voucher(1n)])],
      ["NotAuthorizedToClaim", "another receiver's channel among claims", () => claim(...mixed)],
      [
        "NotReceiverAuthorizer",
        "the same with a signature",
        () => by(stranger, "claimWithSignature", mixed, papers.batch(hub, mixed)),
      ],
      [
        "InvalidSignature",
        "other claims than were signed",
        () => by(stranger, "claimWithSignature", [voucher(2n)], papers.batch(hub, [voucher(1n)])),
      ],
      ["ClaimExceedsCeiling", "more than a voucher says", () => claim({ ...voucher(10n), totalClaimed: 11n })],
      ["ClaimExceedsBalance", "more than there is", () => claim(voucher(101n))],
      ["InvalidSignature", "a voucher of another key", () => claim(papers.claim(payer, CHANNEL, 1n))],
      [
        "InvalidSignature",
        "a voucher that was raised",
        () => claim({ ...voucher(2n), signature: voucher(1n).signature }),
      ],
      [
        "InvalidSignature",
        "a voucher of another channel",
        () => claim({ ...voucher(1n), signature: voucher(1n, OTHER).signature }),
      ],
      [
        "ECDSAInvalidSignatureLength",
        "a voucher without a signature",
        () => claim({ ...voucher(1n), signature: "0x" }),
      ],
      ["InvalidChannel", "a withdrawal by the receiver", () => by(hub, "initiateWithdraw", CHANNEL, 1n)],
      ["NothingToWithdraw", "a withdrawal of nothing", () => withdraw(0n)],
      [
        "WithdrawAmountExceedsAvailable",
        "a withdrawal of what is claimed",
        () => claim(voucher(1n)).then(() => withdraw(100n)),
      ],
      ["WithdrawalAlreadyPending", "a second withdrawal", () => withdraw(1n).then(() => withdraw(1n))],
      ["WithdrawalNotPending", "the end of no withdrawal", () => by(payer, "finalizeWithdraw", CHANNEL)],
      [
        "WithdrawDelayNotElapsed",
        "its end at once",
        () => withdraw(1n).then(() => by(payer, "finalizeWithdraw", CHANNEL)),
      ],
      ["NotAuthorizedToFinalizeWithdraw", "its end by a stranger", () => by(stranger, "finalizeWithdraw", CHANNEL)],
      ["NotAuthorizedToRefund", "a refund by the payer", () => by(payer, "refund", CHANNEL, 1n)],
      ["ZeroRefund", "a refund of nothing", () => by(hub, "refund", CHANNEL, 0n)],
      ["InvalidRefundNonce", "a signed refund again", () => release(hub, 1n, 0n).then(() => release(hub, 1n, 0n))],
      ["InvalidSignature", "a refund that the payer signed", () => release(payer, 1n, 0n)],
      ["InvalidSignature", "a refund of another channel", () => release(hub, 1n, 0n, OTHER)],
    ],
  );
});
