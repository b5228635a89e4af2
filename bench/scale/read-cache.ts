// Hours of polling are most of a simulation's CPU time. The chain changes once a second, so each read needs only one answer.
import { setTimeout as sleep } from "node:timers/promises";
import type { JsonRpcApiProvider } from "ethers";
import { connectRpc } from "../../sdk/src/rpc/provider.ts";

const READS =
  /^eth_(blockNumber|call|gasPrice|maxPriorityFeePerGas|get(Balance|Block.*|Code|Logs|TransactionReceipt))$/;

/** Shares the answers of a development chain among the clients of this process, until the next block. */
export class ReadCache {
  readonly #url: string;
  readonly #answers = new Map<string, Promise<unknown>>();
  #nextStep: Promise<void> | undefined;

  constructor(url: string) {
    this.#url = url;
  }

  clear(): void {
    this.#answers.clear();
  }

  async connect(): Promise<JsonRpcApiProvider> {
    const provider = (await connectRpc(this.#url, {}, true)).provider as JsonRpcApiProvider;
    const send = provider.send.bind(provider);
    const getLogs = provider.getLogs.bind(provider);
    provider.getLogs = async (filter) => [...(await this.#shared(JSON.stringify(filter), () => getLogs(filter)))];
    provider.send = (method, params) => {
      const key = method + JSON.stringify(params);
      const ask = () => send(method, params);
      return READS.test(method) && !key.includes('"pending"') ? this.#shared(key, ask) : ask();
    };
    return provider;
  }

  /** A known answer takes one step of the virtual clock too. */
  #shared<Answer>(key: string, ask: () => Promise<Answer>): Promise<Answer> {
    const known = this.#answers.get(key) as Promise<Answer> | undefined;
    if (known === undefined) {
      const answer = ask();
      this.#answers.set(key, answer);
      return answer;
    }
    this.#nextStep ??= sleep(0).then(() => {
      this.#nextStep = undefined;
    });
    return this.#nextStep.then(() => known);
  }
}
