import { type Address, createClient, type Hex } from "@conun/sdk";
import { donate, registerProject, setMember } from "@conun/sdk/economy";
import { encodeCall } from "@conun/sdk/internal/economy";
import { JsonRpcProvider } from "ethers";
import type { LocalMarket } from "../../../cli/src/local/market.ts";

const YEAR = 31_536_000;

/** An approved research project that has money, and for which one account may post jobs. */
export async function approvedProject(market: LocalMarket, member: Address, amount: bigint): Promise<Hex> {
  const { chain, deployment } = market;
  const { research = "", timelock = "" } = deployment;
  await using closing = new AsyncDisposableStack();
  const founder = await createClient({ rpc: chain.rpc, deployment, signer: market.account(0) });
  closing.defer(() => founder.close());
  const { id } = await registerProject(founder, { about: "How proteins fold" });
  await setMember(founder, { id, requester: member, member: true });
  // In the place of a vote, which takes its time.
  const node = new JsonRpcProvider(chain.rpc, chain.chainId, { staticNetwork: true });
  closing.defer(() => node.destroy());
  const until = ((await node.getBlock("latest"))?.timestamp ?? 0) + YEAR;
  await node.send("anvil_impersonateAccount", [timelock]);
  await node.send("anvil_setBalance", [timelock, "0xde0b6b3a7640000"]);
  const governor = await node.getSigner(timelock);
  await (
    await governor.sendTransaction({ to: research, data: encodeCall("research", "approve", { id, until }) })
  ).wait();
  await donate(founder, { id, amount });
  return id;
}
