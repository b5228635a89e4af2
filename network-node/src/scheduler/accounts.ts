// The accounts with which a lab's server posts and claims the statements of its scheduler.
import { hkdfSync } from "node:crypto";
import {
  type Address,
  approve,
  approveAndStake,
  type Client,
  con,
  createClient,
  createPool,
  getAccount,
  getAllotmentOf,
  getAllowance,
  getBalance,
  listPools,
  toUnits,
  transfer,
} from "@conun/sdk";
import { signing } from "@conun/sdk/internal";
import { employ } from "@conun/sdk/internal/pools";
import { hexlify, MaxUint256, Wallet } from "ethers";
import pLimit from "p-limit";
import type { MemberFolder } from "../folder/folder.ts";
import type { OwnDeployment } from "../folder/genesis.ts";
import { ownRpcOf } from "../member/client.ts";

export interface AccountsOptions {
  readonly folder: MemberFolder;
  readonly deployment: OwnDeployment;
  /** Signs with the validator's account, which supplies the CON. */
  readonly treasury: () => Promise<Client>;
  /** The wei that a posting account must have before each step. */
  readonly postingFunds: bigint;
  readonly signal: AbortSignal;
}

const POOL_NAME = "statements";
const STAKE = con("1000");
const GAS = con("5");
const FIRST_COINS = con("0.1");

/** All keys derive from the validator's, so a backup needs no further secret. Each step is skipped once the chain shows it. */
export class SchedulerAccounts implements AsyncDisposable {
  readonly #options: AccountsOptions;
  readonly #clients = new Map<string, Promise<Client>>();
  readonly #approved = new Set<string>();
  readonly #inTurn = pLimit(1);

  constructor(options: AccountsOptions) {
    this.#options = options;
  }

  /** The operator, with its stake and a pool of its own. */
  async operator(): Promise<{ readonly operator: Client; readonly pool: number }> {
    const { deployment, signal } = this.#options;
    const { market } = deployment;
    const [owner, operator] = await Promise.all([this.#client("owner"), this.#client("operator")]);
    const [{ address }, { address: operatorAddress, signer }] = [signing(owner), signing(operator)];
    if (BigInt(await getAllotmentOf(owner, { operator: operatorAddress, market, signal })) === 0n) {
      await this.#supply(owner, STAKE + GAS);
      if ((await getAccount(owner, { owner: address, signal })).stake === 0n) {
        await approveAndStake(owner, { amount: STAKE, signal });
      }
      await employ(owner, signer, { market, units: toUnits(STAKE) }, signal);
    }
    await this.supplyGas(operator);
    const [known] = await listPools(owner, { manager: address, signal });
    const pool = known?.id ?? (await createPool(owner, { name: POOL_NAME, members: [address], signal })).pool;
    return { operator, pool };
  }

  supplyGas(client: Client): Promise<void> {
    return this.#supply(client, GAS);
  }

  async posterOf(user: string): Promise<Client> {
    const { deployment, postingFunds, signal } = this.#options;
    const poster = await this.#client(`poster ${user}`);
    await this.#supply(poster, postingFunds + GAS);
    if (this.#approved.has(user)) return poster;
    await this.#inTurn(async () => {
      const allowance = { owner: signing(poster).address, spender: deployment.market, signal };
      if ((await getAllowance(poster, allowance)) === 0n) await approve(poster, { ...allowance, amount: MaxUint256 });
    });
    this.#approved.add(user);
    return poster;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.allSettled(this.#clients.values().map(async (client) => (await client).close()));
  }

  /** Brings an account that has less than an amount to twice that. */
  #supply(client: Client, least: bigint): Promise<void> {
    const { treasury, signal } = this.#options;
    const to: Address = signing(client).address;
    return this.#inTurn(async () => {
      const balance = await getBalance(client, { address: to, signal });
      if (balance >= least) return;
      const from = await treasury();
      // With its first coins, an account can exchange CON for gas by itself.
      if ((await client.provider.getBalance(to)) === 0n) {
        await signing(from).tx.send({ to, data: "0x", value: FIRST_COINS, kind: "gas" }, { signal });
      }
      await transfer(from, { to, amount: 2n * least - balance, signal });
    });
  }

  #client(role: string): Promise<Client> {
    const { folder, deployment, signal } = this.#options;
    return this.#clients.getOrInsertComputed(role, () => {
      const key = hkdfSync("sha256", folder.keys.account, "conun/scheduler/v1", role, 32);
      const signer = new Wallet(hexlify(new Uint8Array(key)));
      const rpc = [ownRpcOf(folder)];
      return createClient({ rpc, signer, deployment, signal }).catch((error: unknown) => {
        this.#clients.delete(role);
        throw error;
      });
    });
  }
}
