import { deepEqual, equal } from "node:assert/strict";
import { type Address, batchSettlementAbi, X402_ADDRESSES as X402 } from "@conun/contracts";
import { authCaptureEscrowAbi } from "@conun/contracts/internal";
import { getPayToken, PayContract, tokenContract } from "@conun/sdk/pay";
import { decodePaymentRequiredHeader } from "@x402/core/http";
import { MaxUint256, ZeroAddress } from "ethers";
import { erc20Abi, type Hex } from "viem";
import { itWithAnvil } from "../../../test/lib/chosen-node.ts";
import { type Means, openPayChain, type PayChain } from "../../../test/lib/pay-chain.ts";
import { type Offer, openStack, type Stack, URL } from "./lib/stack.ts";

const COINS = 10n ** 18n;
const ESCROW = {
  ...{ captureDeadlineSeconds: 2 * 86_400, refundDeadlineSeconds: 3 * 86_400 },
  ...{ feeRecipient: ZeroAddress, minFeeBps: 0, maxFeeBps: 0 },
};

describe("x402's own client, server and facilitator, on our contracts", function () {
  this.timeout(180_000);
  let chain: PayChain;
  let stack: Stack;
  before(async () => {
    chain = await openPayChain();
    stack = await openStack(chain);
  });
  after(() => chain?.close());

  type Money = "con" | "dollars";

  /** A new seller that asks for 100, and a new buyer that has 1,000. */
  async function meet(money: Money, scheme: Offer["scheme"], more: object = {}, means: Means = {}, seconds?: number) {
    const { client, address, wallet } = await chain.account({ [money]: 1_000n, ...means });
    const { address: asset, name, version } = await getPayToken(client, money === "con" ? undefined : chain.dollar);
    const extra = { name, version, assetTransferMethod: money === "con" ? "permit2" : "eip3009", ...more };
    const seller = await stack.seller({ scheme, asset, amount: 100n, extra, ...(seconds && { seconds }) });
    const buyer = stack.buyer(wallet.privateKey);
    const token = tokenContract(client, asset);
    const held = async (owner: Address): Promise<bigint> => (await token.read("balanceOf", [owner]))[0];
    return {
      ...{ seller, buyer, client, token },
      /** "paid", or why not. */
      async buy(work?: Parameters<typeof seller.fetch>[0]): Promise<string> {
        const { ok, status, headers } = await buyer.buy(seller.fetch(work));
        const asked = headers.get("PAYMENT-REQUIRED");
        if (asked !== null) return `${decodePaymentRequiredHeader(asked).error}`;
        return ok ? "paid" : `${status} ${atob(headers.get("PAYMENT-RESPONSE") ?? "")}`.trim();
      },
      /** Of buyer and seller. */
      balances: () => Promise.all([address, seller.address].map(held)),
    };
  }

  async function pass(seconds: number): Promise<void> {
    await chain.node.request("evm_increaseTime", seconds);
    await chain.node.request("evm_mine");
  }

  for (const money of ["con", "dollars"] as const) {
    it(`batch-settlement: deposit without coins, vouchers, claim, settle and refunds (${money})`, async () => {
      const { seller, buyer, buy, balances } = await meet(money, "batch-settlement");
      deepEqual([await buy(), await buy(), await buy({ costs: 40n })], ["paid", "paid", "paid"]);
      deepEqual(await balances(), [500n, 0n]);
      await seller.channels.claimAndSettle();
      deepEqual(await balances(), [500n, 240n]);
      equal(await buy(), "paid");
      await buyer.channels.refund(URL, { amount: "60", fetch: seller.fetch() });
      deepEqual(await balances(), [560n, 240n]);
      await seller.channels.refund();
      await seller.channels.settle();
      deepEqual(await balances(), [660n, 340n]);
    });

    it(`exact: a payment without coins, and none without money (${money})`, async () => {
      const { buy, balances } = await meet(money, "exact", {}, { [money]: 150n });
      equal(await buy(), "paid");
      equal(await buy(), money === "con" ? "permit2_insufficient_balance" : "invalid_exact_evm_insufficient_balance");
      deepEqual(await balances(), [50n, 100n]);
    });

    /** The scheme has no permits: for CON the buyer approves Permit2 itself. */
    async function meetAtEscrow(extra: object) {
      const met = await meet(money, "auth-capture", { ...ESCROW, ...extra }, money === "con" ? { coins: COINS } : {});
      if (money === "con") await met.token.write("approve", [X402.permit2, MaxUint256]);
      return met;
    }

    it(`auth-capture: authorize, capture a part, and void where the work fails (${money})`, async () => {
      const { buy, balances } = await meetAtEscrow({});
      deepEqual([await buy({ costs: 70n }), await buy({ fails: true })], ["paid", "500"]);
      deepEqual(await balances(), [930n, 70n]);
    });

    it(`auth-capture: charge with a fee, and refund (${money})`, async () => {
      const fee = { feeRecipient: chain.deployment.timelock, minFeeBps: 500, maxFeeBps: 500 };
      const { seller, token, buy, balances } = await meetAtEscrow({ paymentFlow: "authorization", ...fee });
      equal(await buy(), "paid");
      deepEqual(await balances(), [900n, 95n]);
      const approval = { abi: erc20Abi, functionName: "approve", args: [X402.escrowCollectorRefund, 30n] } as const;
      const hash = await stack.sender.writeContract({ address: token.address, ...approval });
      await stack.sender.waitForTransactionReceipt({ hash });
      const [charged] = await seller.escrow.listAuthorizedPayments();
      const refund = await seller.escrow.refund(charged?.paymentInfoHash as Hex, { amount: "30" });
      equal(refund.errorReason, undefined);
      deepEqual(await balances(), [930n, 95n]);
    });
  }

  it("auth-capture: capture later, in parts, and void the rest", async () => {
    const { seller, buy, balances } = await meet("dollars", "auth-capture", { ...ESCROW, captureMode: "deferred" });
    equal(await buy(), "paid");
    deepEqual(await balances(), [900n, 0n]);
    const hash = (await seller.escrow.listAuthorizedPayments())[0]?.paymentInfoHash as Hex;
    for (const amount of ["10", "20"]) await seller.escrow.capture(hash, { amount });
    await seller.escrow.voidPayment(hash);
    deepEqual(await balances(), [970n, 30n]);
  });

  itWithAnvil("batch-settlement: a withdrawal in the middle, during which the seller claims", async () => {
    const { seller, client, buy, balances } = await meet("con", "batch-settlement", {}, { coins: COINS });
    equal(await buy(), "paid");
    const config = (await seller.channels.getClaimableVouchers())[0]?.voucher.channel;
    const channels = new PayContract(client, X402.channels, batchSettlementAbi);
    await channels.write("initiateWithdraw", [config, 500n]);
    await seller.channels.claimAndSettle();
    await pass(900);
    await channels.write("finalizeWithdraw", [config]);
    deepEqual(await balances(), [900n, 100n]);
  });

  itWithAnvil("auth-capture: the buyer reclaims what the seller has not captured in time", async () => {
    const soon = { ...ESCROW, captureMode: "deferred", captureDeadlineSeconds: 7_200 };
    const { seller, client, buy, balances } = await meet("dollars", "auth-capture", soon, { coins: COINS }, 3_600);
    equal(await buy(), "paid");
    const [held] = await seller.escrow.listAuthorizedPayments();
    await pass(7_200);
    equal((await seller.escrow.capture(held?.paymentInfoHash as Hex)).success, false);
    await new PayContract(client, X402.escrow, authCaptureEscrowAbi).write("reclaim", [held?.paymentInfo]);
    deepEqual(await balances(), [1_000n, 0n]);
  });
});
