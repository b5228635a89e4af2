// Payments that were signed beforehand, sent over connections that stay open: `fetch` would cost more than the hub does.
import { Agent, request } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";

const CONNECTIONS = 64;

export class Load implements Disposable {
  readonly #agent = new Agent({ keepAlive: true, maxSockets: CONNECTIONS });
  readonly #url: URL;

  constructor(hub: string) {
    this.#url = new URL("/payments", hub);
  }

  /** As fast as the hub answers. @returns Payments a second. */
  async flood(bodies: readonly string[]): Promise<number> {
    const [began, left] = [performance.now(), bodies.values()];
    const sendAll = async (): Promise<void> => {
      for (const body of left) await this.#send(body);
    };
    await Promise.all(Array.from({ length: CONNECTIONS }, sendAll));
    return (1000 * bodies.length) / (performance.now() - began);
  }

  /** By the clock, whatever has been answered. @returns Milliseconds for each, from when it was due. */
  async pace(bodies: readonly string[], perSecond: number): Promise<number[]> {
    const began = performance.now();
    const answers: Promise<number>[] = [];
    for (const [i, body] of bodies.entries()) {
      const due = began + (1000 * i) / perSecond;
      while (performance.now() < due) await sleep(1);
      const answer = this.#send(body).then(() => performance.now() - due);
      answer.catch(() => undefined);
      answers.push(answer);
    }
    return Promise.all(answers);
  }

  [Symbol.dispose](): void {
    this.#agent.destroy();
  }

  #send(body: string): Promise<void> {
    return new Promise((resolve, reject) => {
      const asked = request(this.#url, { method: "POST", agent: this.#agent }, (response) => {
        let text = "";
        response.on("data", (piece) => (text += piece));
        response.on("end", () => (text.startsWith('{"guarantee"') ? resolve() : reject(new Error(text))));
      });
      asked.on("error", reject).end(body);
    });
  }
}
