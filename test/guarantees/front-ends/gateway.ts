import { deployLocalPay } from "@conun/contracts/deploy";
import { PayContract } from "@conun/sdk/pay";
import { expect } from "chai";
import { Wallet } from "ethers";
import { balanceOf, x402Buyer } from "../../../pay-node/test/lib/buyer.ts";
import { post } from "../../../pay-node/test/lib/gateway.ts";
import { until } from "../../lib/until.ts";
import { LIMITS, PRIME_COUNTS } from "../kinds.ts";
import { Books } from "../lib/books.ts";
import { PATIENCE_SECONDS } from "../lib/cell.ts";
import type { Subject } from "../lib/subject.ts";

const DOLLARS = 1_000_000n;

/** The user runs the gateway, and a customer sends it the job. It sells public jobs at its own prices. */
export const gateway: Subject = {
  name: "gateway",
  hasProofs: true,
  refuses: ["private", "pool", "budget"],
  async run(user, options) {
    const { network } = user;
    const { client } = network.observer;
    const { dollar } = await network.shared("payments", () => deployLocalPay(network.rpc));
    const customer = Wallet.createRandom();
    await new PayContract(client, dollar, ["function mint(address, uint256)"]).write("mint", [
      customer.address,
      DOLLARS,
    ]);
    const server = user.conun("gateway", "--port", "0", "--stablecoin", `${dollar}=0.05`, "--output", "json");
    const { url } = JSON.parse(await server.line());

    const { fetch } = x402Buyer(customer.privateKey, network.rpc, "exact", dollar);
    // The time to answer a challenge grows with the step limit.
    const order = { program: "primes", inputs: LIMITS, steps: 100_000_000, ...options };
    const { error, results } = await (await fetch(`${url}/map`, post(order))).json();
    if (error !== undefined) {
      expect(await balanceOf(client, dollar, customer.address), "the customer's money").to.equal(DOLLARS);
      return { error: error.message };
    }
    // It answers first, and then ends its disputes.
    const books = new Books(user);
    await until("the gateway has settled", async () => (await books.money()).reserved === 0n, {
      seconds: PATIENCE_SECONDS,
    });
    return { outputs: results.map(({ output }) => output.trim()) };
  },
  expected: () => PRIME_COUNTS,
};
