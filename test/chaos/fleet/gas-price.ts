import type { Market } from "../../lib/market.ts";
import { PRICES } from "../prices.ts";

const GWEI = 10 ** 9;
const BLOCK_MS = 1000;

/** What the chain asks for gas: it would fall to nothing where blocks are empty. */
export class GasPrice {
  /** Times as much as usual. */
  factor = 1;
  readonly #timer: NodeJS.Timeout;

  constructor(market: Market) {
    const set = () => {
      const wei = `0x${(PRICES.gasGwei * GWEI * this.factor).toString(16)}`;
      market.request("anvil_setNextBlockBaseFeePerGas", wei).catch(() => undefined); // the next block comes soon
    };
    this.#timer = setInterval(set, BLOCK_MS / 2);
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}
