import { Transaction } from "ethers";
import { Refusal, type Rpc } from "../consensus/rpc.ts";
import type { Genesis } from "../folder/genesis.ts";

/** Brings the transactions of the genesis into the first blocks. Nobody else can send before: nobody else has coins. */
export class FirstBlocks {
  readonly #genesis: Genesis;
  #isOver = false;

  constructor(genesis: Genesis) {
    this.#genesis = genesis;
  }

  /** Whether all of them are mined. */
  async isOver(rpc: Rpc): Promise<boolean> {
    return (await this.#rest(rpc)).length === 0;
  }

  /** Hands geth as many as fill half a block, so that fees do not rise. @returns Whether there were any. */
  async feed(rpc: Rpc): Promise<boolean> {
    const rest = await this.#rest(rpc);
    let room = BigInt(this.#genesis.execution.gasLimit) / 2n;
    for (const transaction of rest) {
      room -= Transaction.from(transaction).gasLimit;
      if (room < 0n) break;
      await rpc.ask("eth_sendRawTransaction", transaction).catch((error: unknown) => {
        if (!(error instanceof Refusal && /already known|nonce too low/.test(error.message))) throw error;
      });
    }
    return rest.length > 0;
  }

  async #rest(rpc: Rpc): Promise<readonly string[]> {
    if (this.#isOver) return [];
    const { deployment, transactions } = this.#genesis;
    const mined = Number(await rpc.ask<string>("eth_getTransactionCount", deployment.deployer, "latest"));
    this.#isOver = mined >= transactions.length;
    return transactions.slice(mined);
  }
}
