import { Signature } from "ethers";
import { chainError } from "../../errors/revert.ts";
import type { Hex } from "../../protocol/primitives.ts";
import type { Client } from "../client.ts";
import { readContract } from "../read.ts";
import { signing, type Written, writeContract } from "../write.ts";
import type { ReadParameters, WriteParameters } from "./parameters.ts";
import { type Bound, bindActions } from "./roles.ts";

/**
 * Lets a contract take CON from the client's account.
 * @throws ConunError `SIGNER_MISSING`, `GAS_TOO_LOW`, `CHAIN_UNAVAILABLE`.
 * @example await approve(client, { spender: client.deployment.market, amount: con("5") });
 */
export function approve(client: Client, parameters: WriteParameters<"spender" | "amount">): Promise<Written<"token">> {
  const { spender, amount: value } = parameters;
  return writeContract(client, "token", "approve", { spender, value }, parameters);
}

/**
 * Sends CON from the client's account.
 * @throws ConunError ContractError `ERC20InsufficientBalance`.
 * @example await transfer(client, { to, amount: con("1.5") });
 */
export function transfer(client: Client, parameters: WriteParameters<"to" | "amount">): Promise<Written<"token">> {
  const { to, amount: value } = parameters;
  return writeContract(client, "token", "transfer", { to, value }, parameters);
}

/**
 * Wei of an owner's CON that a spender may take.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const wei = await getAllowance(client, { owner, spender: client.deployment.market });
 */
export function getAllowance(client: Client, parameters: ReadParameters<"owner" | "spender">): Promise<bigint> {
  return readContract(client, "token", "allowance", parameters, parameters);
}

/**
 * Wei of CON that an account holds.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const wei = await getBalance(client, { address });
 */
export function getBalance(client: Client, parameters: ReadParameters<"address">): Promise<bigint> {
  return readContract(client, "token", "balanceOf", { account: parameters.address }, parameters);
}

/** What {@link signPermit} gives: a signature in the parts that contracts take. */
export interface SignPermitReturn {
  readonly deadline: number;
  readonly v: number;
  readonly r: Hex;
  readonly s: Hex;
}

const HOUR = 3_600;

/**
 * Signs a permit (EIP-2612) for CON of the client's account.
 * @throws ConunError `SIGNER_MISSING`, `WALLET_DECLINED`, `CHAIN_UNAVAILABLE`.
 * @example const { deadline, v, r, s } = await signPermit(client, { spender: client.deployment.market, amount });
 */
export async function signPermit(
  client: Client,
  parameters: ReadParameters<"spender" | "amount", "deadline"> & {
    /** The permit's number; the account's next one if left out. */
    readonly nonce?: bigint | undefined;
  },
): Promise<SignPermitReturn> {
  const { address: owner, signer } = signing(client);
  const { spender, amount: value } = parameters;
  try {
    const [domain, nonce, block] = await Promise.all([
      readContract(client, "token", "eip712Domain", [], parameters),
      parameters.nonce ?? readContract(client, "token", "nonces", [owner], parameters),
      client.provider.getBlock("latest"),
    ]);
    const deadline = parameters.deadline ?? (block?.timestamp ?? Math.floor(Date.now() / 1000)) + HOUR;
    const signature = Signature.from(
      await signer.signTypedData(
        {
          name: domain.name,
          version: domain.version,
          chainId: client.chainId,
          verifyingContract: client.deployment.token,
        },
        PERMIT_TYPES,
        { owner, spender, value, nonce, deadline },
      ),
    );
    return { deadline, v: signature.v, r: signature.r as Hex, s: signature.s as Hex };
  } catch (error) {
    throw chainError(error, "Signing the permit");
  }
}

const PERMIT_TYPES = {
  Permit: [
    { name: "owner", type: "address" },
    { name: "spender", type: "address" },
    { name: "value", type: "uint256" },
    { name: "nonce", type: "uint256" },
    { name: "deadline", type: "uint256" },
  ],
};

const actions = { approve, getAllowance, getBalance, signPermit, transfer };

/** All actions of the token with the client filled in. Importing single actions keeps a bundle smaller. */
export function tokenActions(client: Client): Bound<typeof actions> {
  return bindActions(client, actions);
}
