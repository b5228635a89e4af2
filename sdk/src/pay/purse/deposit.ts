/** Deposits by signatures alone, in the forms that x402's two collectors take. */
import { X402_ADDRESSES } from "@conun/contracts";
import { AbiCoder, keccak256 } from "ethers";
import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { PayContract } from "../contract.ts";
import { allow, requireTokens, signWith } from "../hub/wallet.ts";
import { randomHex } from "../messages.ts";
import { tokenContract } from "../token.ts";
import type { PurseHead, SignedDeposit } from "./book.ts";

const VALID_SECONDS = 3_600;

const fields = (types: Record<string, string>) => Object.entries(types).map(([name, type]) => ({ name, type }));
const encode = (types: string[], values: unknown[]): Hex => AbiCoder.defaultAbiCoder().encode(types, values) as Hex;

/** @throws ConunError `BALANCE_TOO_LOW`, `WALLET_DECLINED`. */
export async function signDeposit(
  wallet: Client,
  head: PurseHead,
  amount: bigint,
  signal?: AbortSignal,
): Promise<SignedDeposit> {
  await requireTokens(wallet, head.token, amount, signal);
  // A chain that makes blocks only for transactions may be far behind the clock.
  const deadline = Math.max(await chainTime(wallet, signal), Math.floor(Date.now() / 1000)) + VALID_SECONDS;
  const sign = head.token.authorizes && head.token.version !== undefined ? byAuthorization : byPermit2;
  return { amount, deadline, ...(await sign(wallet, head, amount, deadline, signal)) };
}

async function byAuthorization(wallet: Client, head: PurseHead, value: bigint, deadline: number, signal?: AbortSignal) {
  const { name, version = "", address: verifyingContract } = head.token;
  const salt = randomHex(32);
  const nonce = keccak256(encode(["bytes32", "uint256"], [head.id, salt])) as Hex;
  const [from, to] = [head.channel.payer, X402_ADDRESSES.channelCollector3009];
  const times = { validAfter: "uint256", validBefore: "uint256" };
  const types = fields({ from: "address", to: "address", value: "uint256", ...times, nonce: "bytes32" });
  const domain = { name, version, chainId: head.chainId, verifyingContract };
  const values = { from, to, value, validAfter: 0, validBefore: deadline, nonce };
  const signature = await signWith(wallet, [domain, { ReceiveWithAuthorization: types }, values], signal);
  const data = encode(["uint256", "uint256", "uint256", "bytes"], [0, deadline, salt, signature]);
  return { by: "eip3009", nonce, data } as const;
}

async function byPermit2(wallet: Client, head: PurseHead, amount: bigint, deadline: number, signal?: AbortSignal) {
  const { permit2, channelCollectorPermit2: spender } = X402_ADDRESSES;
  const permit = await allow(wallet, head.token, { spender: permit2, value: amount, signal });
  const nonce = randomHex(32);
  const terms = { spender: "address", nonce: "uint256", deadline: "uint256" };
  const types = {
    PermitWitnessTransferFrom: fields({ permitted: "TokenPermissions", ...terms, witness: "DepositWitness" }),
    TokenPermissions: fields({ token: "address", amount: "uint256" }),
    DepositWitness: fields({ channelId: "bytes32" }),
  };
  const domain = { name: "Permit2", chainId: head.chainId, verifyingContract: permit2 };
  const permitted = { token: head.token.address, amount };
  const values = { permitted, spender, nonce, deadline, witness: { channelId: head.id } };
  const signature = await signWith(wallet, [domain, types, values], signal);
  const data = encode(["uint256", "uint256", "bytes", "bytes"], [nonce, deadline, signature, permit]);
  return { by: "permit2", nonce, data } as const;
}

/** Whether the chain has carried it out. */
export async function isDeposited(client: Client, head: PurseHead, deposit: SignedDeposit, signal?: AbortSignal) {
  const { payer, token } = head.channel;
  if (deposit.by === "eip3009") {
    return (
      (await tokenContract(client, token).read("authorizationState", [payer, deposit.nonce], { signal }))[0] === true
    );
  }
  const abi = ["function nonceBitmap(address, uint256) view returns (uint256)"];
  const nonce = BigInt(deposit.nonce);
  const permit2 = new PayContract(client, X402_ADDRESSES.permit2, abi);
  const [bits] = await permit2.read("nonceBitmap", [payer, nonce >> 8n], { signal });
  return (((bits as bigint) >> (nonce & 255n)) & 1n) === 1n;
}
