import {
  type Address,
  approve,
  authorise,
  type Client,
  createClient,
  getAccount,
  getAllotmentOf,
  revoke,
  setMarketCap,
  signOperator,
  stake,
  toUnits,
} from "@conun/sdk";
import type { HDNodeWallet } from "ethers";
import type { Market } from "../../lib/market.ts";

/** Until then a consent holds. */
const FAR = 4_000_000_000;

/** Who owns the stake that the hub works with. */
export class Owner {
  readonly wallet: HDNodeWallet;
  readonly #client: Client;
  readonly #market: Market;
  #staked = 0n;

  private constructor(market: Market, wallet: HDNodeWallet, client: Client) {
    this.#market = market;
    this.wallet = wallet;
    this.#client = client;
  }

  static async create(market: Market): Promise<Owner> {
    const wallet = await market.account();
    const { node, deployment } = market;
    const client = await createClient({ rpc: node.url, deployment, signer: wallet, pollingMs: 100 });
    market.defer(() => client.close());
    return new Owner(market, wallet, client);
  }

  /** Stakes for one more operator, as much for jobs by votes as for those by proofs, and authorises it. */
  async employ(operator: HDNodeWallet, each: bigint): Promise<void> {
    const client = this.#client;
    const { deployment } = this.#market;
    const amount = 2n * each;
    await this.#market.give(this.wallet.address, amount);
    await approve(client, { spender: deployment.registry, amount });
    await stake(client, { amount });
    this.#staked += amount;
    for (const market of this.#scopes) {
      const consent = { signer: operator, owner: this.wallet.address as Address, deadline: FAR, market };
      const signature = await signOperator(client, consent);
      await setMarketCap(client, { capUnits: toUnits(this.#staked / 2n), market });
      const units = toUnits(each);
      await authorise(client, { operator: operator.address as Address, units, deadline: FAR, signature, market });
    }
  }

  /** Takes its stake back from an operator that owes nothing any more. */
  async dismiss(operator: Address): Promise<void> {
    for (const market of this.#scopes) {
      const allotmentId = await getAllotmentOf(this.#client, { operator, market });
      if (allotmentId !== 0) await revoke(this.#client, { allotmentId });
    }
  }

  /** Units of stake that are gone. */
  async lost(): Promise<bigint> {
    const account = await getAccount(this.#client, { owner: this.wallet.address as Address });
    return toUnits(this.#staked) - account.stake;
  }

  get #scopes(): readonly Address[] {
    const { disputeGame, market } = this.#market.deployment;
    return [market, ...(disputeGame === undefined ? [] : [disputeGame])];
  }
}
