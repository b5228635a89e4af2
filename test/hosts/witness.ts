import { request } from "../lib/node.ts";

interface Block {
  readonly number: string;
  readonly hash: string;
}

const LOOK_MS = 700;

/** Notes each block that any member has called its newest. */
export class Witness {
  readonly #urls: readonly string[];
  readonly #seen = new Set<string>();
  readonly #timer: NodeJS.Timeout;
  /** The highest that any has had. */
  height = 0;

  constructor(urls: readonly string[]) {
    this.#urls = urls;
    this.#timer = setInterval(() => void Promise.all(urls.map((_, host) => this.headOf(host))), LOOK_MS);
  }

  /** Undefined while the member does not answer. */
  async headOf(host: number): Promise<number | undefined> {
    const block = await this.#block(host, "latest").catch(() => undefined);
    if (block === undefined) return undefined;
    this.#seen.add(`${block.number} ${block.hash}`);
    this.height = Math.max(this.height, Number(block.number));
    return Number(block.number);
  }

  /** The blocks that it has seen and a member has not, all of which have to answer. */
  async undone(): Promise<string[]> {
    const lacking = [...this.#seen].flatMap((seen) =>
      this.#urls.map(async (_, host) => {
        const { number, hash } = await this.#block(host, seen.split(" ")[0] as string);
        return seen === `${number} ${hash}` ? [] : [`${seen} at host ${host}`];
      }),
    );
    return (await Promise.all(lacking)).flat();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #block(host: number, which: string): Promise<Block> {
    return request(this.#urls[host] as string, "eth_getBlockByNumber", [which, false]) as Promise<Block>;
  }
}
