// A hub as a process of its own, which can be killed and started again with its books.
import type { BaseWallet } from "ethers";
import type { PayChain } from "../../../test/lib/pay-chain.ts";
import { type Program, start } from "../../../test/lib/process.ts";
import type { HubSettings, HubTerms } from "./hub-main.ts";

/** What devices are told: the port differs from start to start, and {@link HubProcess.fetch} knows it. */
export const HUB_URL = "https://hub.invalid";

export class HubProcess {
  readonly #settings: HubSettings;
  #program: Program | undefined;
  #url: string | undefined;

  constructor({ node, deployment }: PayChain, { privateKey }: BaseWallet, terms: HubTerms) {
    this.#settings = { rpc: node.url, deployment, privateKey, ...terms };
  }

  readonly fetch: typeof fetch = async (url, request) => {
    if (this.#url === undefined) throw new Error("The hub is not running.");
    return fetch(String(url).replace(HUB_URL, this.#url), request);
  };

  async start(): Promise<{ url: string; pid: number }> {
    const [input, { folder }] = [JSON.stringify(this.#settings), this.#settings];
    this.#program = start("pay-node/test/crowd/hub-main.ts", [], { name: "hub", folder, input });
    this.#url = await this.#program.line();
    return { url: this.#url, pid: this.#program.pid };
  }

  /** What it has complained of since it started. */
  get log(): string {
    return this.#program?.log ?? "";
  }

  async kill(): Promise<void> {
    this.#url = undefined;
    await this.#program?.end("SIGKILL");
  }
}
