import { deepEqual } from "node:assert/strict";
import { X402_ADDRESSES } from "@conun/contracts";
import { MaxUint256, type Wallet, ZeroAddress, ZeroHash } from "ethers";
import type { Transfer } from "../../../test/lib/pay-papers.ts";
import { Bench, DOLLAR, hub, itRefuses, merchant, payer, refuses, stranger, useBench } from "./lib/bench.ts";

const TRANSFER: Transfer = { permitted: { token: DOLLAR, amount: 10n }, nonce: 257n, deadline: MaxUint256 };
const WITNESS = { to: merchant.address, validAfter: 0 };

describe("single transfers by signature", () => {
  const bench = useBench((one) => one.at.dollar.send(payer.address, "approve", X402_ADDRESSES.permit2, 100n));
  const { papers } = bench;
  const { permit2, exactProxy, multicall, dollar } = bench.at;
  const take = (amount: bigint, transfer = TRANSFER, { from = hub as Wallet, on = permit2 } = {}) => {
    const signature = papers.transfer(payer, transfer, hub.address);
    return on.send(from.address, "permitTransferFrom", transfer, [merchant.address, amount], payer.address, signature);
  };
  const settle = (witness = WITNESS, transfer = TRANSFER, owner: string = payer.address) =>
    exactProxy.send(stranger.address, "settle", transfer, owner, witness, papers.exact(payer, transfer, WITNESS));

  it("move as much as is asked of what was signed for, once for each nonce", async () => {
    await take(7n);
    for (const nonce of [1n, 256n, 258n]) await take(1n, { ...TRANSFER, nonce });
    await settle(WITNESS, { ...TRANSFER, nonce: 0n });
    deepEqual(await bench.gains(payer, merchant), [-20n, 20n]);
  });

  it("move the dollar by a signature in one piece", async () => {
    const signed = { from: payer.address, to: merchant.address, value: 5n };
    const when = { validAfter: 0, validBefore: MaxUint256, nonce: ZeroHash };
    const send = (signature: string) =>
      dollar.send(
        stranger.address,
        "transferWithAuthorization(address,address,uint256,uint256,uint256,bytes32,bytes)",
        ...Object.values({ ...signed, ...when, signature }),
      );
    const signature = papers.authorization(payer, { ...signed, ...when });
    await refuses("ECDSAInvalidSignature", send(`${signature}00`));
    await send(signature);
    deepEqual(await bench.gains(payer, merchant), [-5n, 5n]);
  });

  it("are of no use on another chain", async () => {
    await using other = await new Bench(1).start();
    await refuses("InvalidSigner", take(1n, TRANSFER, { on: other.at.permit2 }));
  });

  it("are read about by many calls at once, some of which may fail", async () => {
    const asked = [DOLLAR, true, dollar.abi.encodeFunctionData("decimals")];
    const answers = await multicall.call<[boolean, string][]>("aggregate3", [asked, [DOLLAR, true, "0x"]]);
    deepEqual(
      answers.map(([success, data]) => [success, Number(data)]),
      [
        [true, 6],
        [false, Number.NaN],
      ],
    );
  });

  const approval = { value: 11n, deadline: 0, r: ZeroHash, s: ZeroHash, v: 27 };
  itRefuses(
    [permit2, exactProxy, multicall],
    [
      ["SignatureExpired", "a signature whose time is over", () => take(1n, { ...TRANSFER, deadline: 1 })],
      ["InvalidAmount", "more than was signed for", () => take(11n)],
      ["InvalidNonce", "a signature again", () => take(1n).then(() => take(1n))],
      [
        "InvalidNonce",
        "a signature that was taken back",
        () => permit2.send(payer.address, "invalidateUnorderedNonces", 1n, 0b10n).then(() => take(1n)),
      ],
      ["InvalidSigner", "another spender", () => take(1n, TRANSFER, { from: stranger })],
      ["InvalidSigner", "another receiver", () => settle({ ...WITNESS, to: stranger.address })],
      ["InvalidSigner", "another payer", () => settle(WITNESS, TRANSFER, hub.address)],
      ["InvalidNonce", "an exact payment again", () => settle().then(() => settle())],
      [
        "InvalidAmount",
        "a payment of nothing",
        () => settle(WITNESS, { ...TRANSFER, permitted: { token: DOLLAR, amount: 0n } }),
      ],
      ["InvalidOwner", "a payment by nobody", () => settle(WITNESS, TRANSFER, ZeroAddress)],
      ["InvalidDestination", "a payment to nobody", () => settle({ ...WITNESS, to: ZeroAddress })],
      ["PaymentTooEarly", "a payment before its time", () => settle({ ...WITNESS, validAfter: 2 ** 40 })],
      [
        "Permit2612AmountMismatch",
        "a permit for more",
        () => exactProxy.send(stranger.address, "settleWithPermit", approval, TRANSFER, payer.address, WITNESS, "0x"),
      ],
      ["CallFailed", "many calls of which none may fail", () => multicall.call("tryAggregate", true, [[DOLLAR, "0x"]])],
    ],
    ["InvalidPermit2Address"], // never raised
  );
});
