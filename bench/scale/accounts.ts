// Accounts of a run, each with keys of its own.
import { randomBytes } from "node:crypto";
import { type Address, approve, type Client, con, createClient, toUnits, transfer } from "@conun/sdk";
import { deposit, employ } from "@conun/worker-node/internal/cli";
import { hexlify, Wallet } from "ethers";
import type { Network } from "./network.ts";

const STAKE = con("1000");
const GAS = con("0.05");
/** What `stake setup` gives. It also pays the bonds of challenges. */
const OPERATOR_GAS = con("1");
const NEVER = new AbortController().signal;

/** A new account with some CON, and gas. */
export async function fundedAccount(funder: Client, amount: bigint, gas: bigint = GAS): Promise<Wallet> {
  const wallet = new Wallet(hexlify(randomBytes(32)));
  const to = wallet.address as Address;
  await Promise.all([
    funder.tx?.send({ to, data: "0x", value: gas, kind: "gas" }),
    amount > 0n && transfer(funder, { to, amount }),
  ]);
  return wallet;
}

/** An operator whose owner has staked for it, and for no other, and lets it spend `payouts` on public nodes. */
export async function stakedOperator(
  { rpc, deployment }: Network,
  funder: Client,
  { stake = STAKE, payouts = 0n }: { readonly stake?: bigint; readonly payouts?: bigint } = {},
): Promise<Wallet> {
  const [owner, operator] = await Promise.all([
    fundedAccount(funder, stake + payouts),
    fundedAccount(funder, 0n, OPERATOR_GAS),
  ]);
  const client = await createClient({ rpc, deployment, signer: owner });
  try {
    await deposit(client, stake, NEVER);
    await employ(client, operator, { market: deployment.disputeGame as Address, units: toUnits(stake) }, NEVER);
    if (payouts > 0n) await approve(client, { spender: operator.address as Address, amount: payouts });
    return operator;
  } finally {
    await client.close();
  }
}
