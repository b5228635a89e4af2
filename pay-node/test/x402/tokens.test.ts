import { deepEqual } from "node:assert/strict";
import { X402_ADDRESSES as X402 } from "@conun/contracts";
import { id, MaxUint256, type Wallet, ZeroAddress } from "ethers";
import { At } from "../../../test/contracts/lib/chain.ts";
import { codeOf, compile } from "../../../test/onchain/lib/compile.ts";
import { CHANNEL, hub, LINE, merchant, payer, phone, refuses, TERMS, till, useBench } from "./lib/bench.ts";

const TOKEN = "0x00000000000000000000000000000000000000dd";
/** Everybody has plenty of it, and needs no approval. */
const SOURCE = `
contract Odd {
    mapping(address => int256) moved;
    uint256 fee;
    bool declines;
    address target;
    bytes call;

    function set(uint256 fee_, bool declines_, address target_, bytes calldata call_) external {
        (fee, declines, target, call) = (fee_, declines_, target_, call_);
    }
    function balanceOf(address holder) external view returns (int256) {
        return 1000 + moved[holder];
    }
    function transfer(address to, uint256 amount) external returns (bool) {
        return transferFrom(msg.sender, to, amount);
    }
    function transferFrom(address from, address to, uint256 amount) public returns (bool) {
        moved[from] -= int256(amount);
        moved[to] += int256(amount - fee);
        (address back, bytes memory data) = (target, call);
        delete target;
        (bool ok, bytes memory why) = back.call(data);
        if (!ok) assembly { revert(add(why, 32), mload(why)) }
        return !declines;
    }
}`;

describe("a token that does not behave", () => {
  const [channel, line, terms] = [
    { ...CHANNEL, token: TOKEN },
    { ...LINE, token: TOKEN },
    { ...TERMS, token: TOKEN },
  ];
  const bench = useBench(async ({ chain }) => {
    const code = codeOf(compile({ "Odd.sol": SOURCE }, { evmVersion: "cancun" }), "Odd");
    await chain.request("hardhat_setCode", TOKEN, code);
    for (const call of [deposit(0n), authorize(0n), cover()]) await send(call);
    await send([hub, channels, "claim", [papers.claim(phone, channel, 10n)]]);
    await send([hub, escrow, "capture", terms, 10n, 0n, ZeroAddress]);
  });
  const { papers } = bench;
  const { channels, escrow, lines, exactProxy } = bench.at;
  const token = new At(bench.chain, TOKEN, [
    "function set(uint256, bool, address, bytes)",
    "function balanceOf(address) view returns (uint256)",
  ]);

  type Call = readonly [from: Wallet, contract: At, name: string, ...args: unknown[]];
  const send = ([from, contract, name, ...args]: Call) => contract.send(from.address, name, ...args);
  function deposit(nonce: bigint): Call {
    const collector = X402.channelCollectorPermit2;
    return [hub, channels, "deposit", channel, 100n, collector, papers.deposit(payer, channel, 100n, collector, nonce)];
  }
  function authorize(salt: bigint): Call {
    const [salted, collector] = [{ ...terms, salt }, X402.escrowCollectorPermit2];
    return [hub, escrow, "authorize", salted, 100n, collector, papers.payment(payer, salted, collector)];
  }
  const cover = (): Call => [hub, lines, "cover", line, 100n, "0x"];
  const guarantee = papers.guarantee(hub, line, 30n);
  const what = { id: id("a refund"), to: payer.address, amount: 10n };
  const transfer = { permitted: { token: TOKEN, amount: 10n }, nonce: 9n, deadline: MaxUint256 };
  const witness = { to: merchant.address, validAfter: 0 };
  const calls = {
    deposit: deposit(1n),
    settle: [hub, channels, "settle", merchant.address, TOKEN],
    release: [hub, channels, "refund", channel, 10n],
    authorize: authorize(1n),
    capture: [hub, escrow, "capture", terms, 10n, 0n, ZeroAddress],
    void: [hub, escrow, "void", terms],
    giveBack: [hub, escrow, "refund", terms, 10n, X402.escrowCollectorRefund, "0x"],
    cover: cover(),
    collect: [hub, lines, "collect", line, guarantee],
    refund: [hub, lines, "refund", line, guarantee, what, papers.refund(till, line, what)],
    repay: [hub, lines, "refundFromMerchant", line, what, papers.refund(merchant, line, what), "0x"],
    close: [hub, lines, "close", line, 30n, papers.consent(till, line, 30n)],
    exact: [hub, exactProxy, "settle", transfer, payer.address, witness, papers.exact(payer, transfer, witness)],
  } as const satisfies Record<string, Call>;

  it("is not let in while it takes a fee, and what is in comes out without harm to others", async () => {
    await token.send(hub.address, "set", 1n, false, ZeroAddress, "0x");
    await refuses("DepositCollectionFailed", send(calls.deposit));
    for (const call of [calls.authorize, calls.giveBack]) await refuses("TokenCollectionFailed", send(call));
    for (const call of [calls.cover, calls.repay]) await refuses("TokenTakesFee", send(call));
    for (const call of [calls.settle, calls.capture, calls.collect]) await send(call);
    const held = [channels, escrow, lines].map(
      async ({ address }) => (await token.call<bigint>("balanceOf", address)) - 1_000n,
    );
    deepEqual(await Promise.all(held), [90n, 80n, 70n]);
  });

  it("has nothing booked where it says that it did not pay", async () => {
    await token.send(hub.address, "set", 0n, true, ZeroAddress, "0x");
    for (const call of Object.values(calls)) await refuses("SafeERC20FailedOperation", send(call));
  });

  it("cannot call back into the contract that moves it", async () => {
    const all: readonly Call[] = Object.values(calls);
    for (const outer of all) {
      for (const [, contract, name, ...args] of all.filter((inner) => inner[1] === outer[1])) {
        await token.send(hub.address, "set", 0n, false, contract.address, contract.abi.encodeFunctionData(name, args));
        await refuses("ReentrancyGuardReentrantCall", send(outer));
      }
    }
  });
});
