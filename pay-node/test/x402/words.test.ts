import { deepEqual, equal } from "node:assert/strict";
import { X402_ADDRESSES } from "@conun/contracts";
import { artifactOf } from "@conun/contracts/internal/deploy";
import { EventFragment, type Fragment, FunctionFragment, Interface, id, TypedDataEncoder } from "ethers";
import { useBench } from "./lib/bench.ts";
import { specified } from "./lib/specification.ts";

type Types = Parameters<typeof TypedDataEncoder.from>[0];

const ABIS = {
  BatchSettlement: ["batchSettlementABI"],
  AuthCaptureEscrow: ["ESCROW_ABI_WITH_ERRORS_V1_1", "ESCROW_EVENTS_ABI_V1_1", "ESCROW_VIEW_ABI"],
  ExactPermit2Proxy: ["x402ExactPermit2ProxyABI"],
  ManyCalls: ["multicall3ABI"],
  SigningDollar: ["eip3009ABI", "eip2612NoncesAbi", "erc20AllowanceAbi", "erc20TransferEventAbi"],
  ConunToken: ["eip2612NoncesAbi", "erc20AllowanceAbi", "erc20TransferEventAbi"],
};
const ADDRESSES: Readonly<Record<keyof typeof X402_ADDRESSES, string>> = {
  channels: "BATCH_SETTLEMENT_ADDRESS",
  channelCollector3009: "ERC3009_DEPOSIT_COLLECTOR_ADDRESS",
  channelCollectorPermit2: "PERMIT2_DEPOSIT_COLLECTOR_ADDRESS",
  escrow: "AUTH_CAPTURE_ESCROW_ADDRESS",
  escrowCollector3009: "EIP3009_TOKEN_COLLECTOR_ADDRESS",
  escrowCollectorPermit2: "PERMIT2_TOKEN_COLLECTOR_ADDRESS",
  escrowCollectorRefund: "OPERATOR_REFUND_COLLECTOR_ADDRESS",
  exactProxy: "x402ExactPermit2ProxyAddress",
  permit2: "PERMIT2_ADDRESS",
  multicall: "MULTICALL3_ADDRESS",
};

/** All that decides the bytes: the signature, what is indexed, and what comes back. */
function wordsOf(fragment: Fragment): string {
  const signature = `${fragment.type} ${fragment.type === "constructor" ? "" : fragment.format()}`;
  if (fragment instanceof EventFragment)
    return `${signature} ${fragment.inputs.map(({ indexed }) => indexed === true)}`;
  if (!(fragment instanceof FunctionFragment)) return signature;
  // A struct of plain values comes back as these do.
  const outputs = fragment.outputs.flatMap((output) => output.components ?? [output]);
  return `${signature} ${fragment.constant ? "view " : ""}returns ${outputs.map((output) => output.format())}`;
}

describe("our contracts say word for word what @x402/evm has", () => {
  const bench = useBench();

  for (const [contract, names] of Object.entries(ABIS)) {
    it(`in each function, event and error of ${contract}`, () => {
      const ours = new Interface(artifactOf(contract).abi).fragments.map(wordsOf);
      const items = names.flatMap((name) => specified<object[]>(name));
      const theirs = new Interface(items).fragments.map(wordsOf);
      equal(theirs.length, items.length);
      deepEqual(
        theirs.filter((words) => !ours.includes(words)),
        [],
      );
    });
  }

  it("in their addresses", () => {
    const theirs = Object.entries(ADDRESSES).map(([key, name]) => [key, specified(name)]);
    deepEqual({ ...X402_ADDRESSES }, Object.fromEntries(theirs));
  });

  it("in the types that are signed, and in their constants", async () => {
    const { channels, channelCollectorPermit2: collector, escrow, exactProxy } = bench.at;
    const typeOf = (types: string, struct: string) => TypedDataEncoder.from(specified<Types>(types)).encodeType(struct);
    const witnessOf = (types: string) => typeOf(types, "PermitWitnessTransferFrom").replace(/^.*?deadline,/, "");
    for (const [contract, getter, theirs] of [
      [channels, "CHANNEL_CONFIG_TYPEHASH", specified("CHANNEL_CONFIG_TYPEHASH")],
      [channels, "VOUCHER_TYPEHASH", id(typeOf("voucherTypes", "Voucher"))],
      [channels, "REFUND_TYPEHASH", id(typeOf("refundTypes", "Refund"))],
      [channels, "CLAIM_BATCH_TYPEHASH", id(typeOf("claimBatchTypes", "ClaimBatch"))],
      [channels, "CLAIM_ENTRY_TYPEHASH", id(typeOf("claimBatchTypes", "ClaimEntry"))],
      [channels, "MIN_WITHDRAW_DELAY", BigInt(specified<number>("MIN_WITHDRAW_DELAY"))],
      [channels, "MAX_WITHDRAW_DELAY", BigInt(specified<number>("MAX_WITHDRAW_DELAY"))],
      [collector, "DEPOSIT_WITNESS_TYPEHASH", id(typeOf("batchPermit2WitnessTypes", "DepositWitness"))],
      [collector, "DEPOSIT_WITNESS_TYPE_STRING", witnessOf("batchPermit2WitnessTypes")],
      [escrow, "PAYMENT_INFO_TYPEHASH", specified("PAYMENT_INFO_TYPEHASH")],
      [exactProxy, "WITNESS_TYPEHASH", id(typeOf("permit2WitnessTypes", "Witness"))],
      [exactProxy, "WITNESS_TYPE_STRING", witnessOf("permit2WitnessTypes")],
      [exactProxy, "PERMIT2", specified("PERMIT2_ADDRESS")],
    ] as const) {
      equal(await contract.call(getter), theirs, getter);
    }
  });
});
