import { toQuantity } from "ethers";
import { CODES, type Refused, refused } from "./calls.ts";
import type { DiskBudget } from "./disk-budget.ts";
import { post } from "./forward.ts";
import { readBody } from "./http.ts";
import { LIMITS } from "./limits.ts";
import { Scheduler } from "./scheduler.ts";
import type { Queued, Step } from "./steps.ts";
import type { Terms } from "./transaction-terms.ts";
import { LimitError, type Usage } from "./usage.ts";

/** One request to the public port. */
export interface Caller {
  readonly usage: Usage;
  /** Whether it has gone away, or has waited too long. */
  readonly isOver: () => boolean;
}

interface Answer {
  readonly result?: string;
}

const TOO_LARGE = `the response size is limited to ${LIMITS.answerBytes} bytes`;
const UNDERPRICED = `transaction underpriced: the storage allowance at the lowest tip is used up; offer a tip of ${LIMITS.storageTip} wei, or wait`;
const NO_VALIDATOR = "transactions are temporarily unavailable here: this node is not a validator";

/** Values of a JSON array, without its brackets. */
export const itemsOf = (values: readonly unknown[]): Buffer => Buffer.from(JSON.stringify(values).slice(1, -1));

const refuseAll = (calls: readonly Queued[], code: number, message: string): Buffer =>
  itemsOf(calls.map(({ id }) => refused(id, code, message)));

/** Runs clients' calls on geth, each in its turn. */
export class GethCalls {
  readonly #url: string;
  readonly #disk: DiskBudget;
  readonly #isValidator: () => boolean;
  /** Apart, so that transactions and receipts never wait for simulations and searches. */
  readonly #simple = new Scheduler(LIMITS.simpleCalls);
  readonly #costly = new Scheduler(LIMITS.costlyCalls);

  constructor(url: string, disk: DiskBudget, isValidator: () => boolean) {
    this.#url = url;
    this.#disk = disk;
    this.#isValidator = isValidator;
  }

  /** @returns For each step, its responses as items of a JSON array. @throws If geth gives no valid response in time. */
  async answer(steps: readonly Step[], { usage, isOver }: Caller): Promise<Buffer[]> {
    const answers: Buffer[] = [];
    let room: number = LIMITS.answerBytes;
    for (const { kind, calls } of steps) {
      const run = async (): Promise<Buffer | undefined> => {
        if (isOver()) throw new LimitError(`the calls did not get their turn within ${LIMITS.seconds} seconds`);
        if (kind === "send") return this.#send(calls, usage);
        if (kind === "price") return this.#price(calls, usage);
        return room === 0 ? undefined : this.#ask(calls, room, usage);
      };
      try {
        const items = await (kind === "costly" ? this.#costly : this.#simple).run(usage.client, run);
        room = items === undefined ? 0 : Math.max(0, room - items.length);
        answers.push(items ?? refuseAll(calls, CODES.limit, TOO_LARGE));
      } catch (error) {
        if (!(error instanceof LimitError)) throw error;
        answers.push(refuseAll(calls, CODES.limit, error.message));
      }
    }
    return answers;
  }

  /** Undefined if the response is too large. It is not aborted when the client leaves: geth might go on working unseen. */
  async #ask(calls: readonly Queued[], mostBytes: number, usage?: Usage): Promise<Buffer | undefined> {
    const answer = await post(this.#url, `[${calls.map(({ json }) => json).join()}]`, LIMITS.callSeconds);
    try {
      if (answer.statusCode !== 200) throw new Error(`HTTP status ${answer.statusCode}`);
      const body = await readBody(answer, mostBytes, usage);
      if (body !== undefined && body[0] !== "[".charCodeAt(0)) throw new Error("the response is not a batch");
      return body?.subarray(1, body.lastIndexOf("]"));
    } finally {
      if (!answer.readableEnded) answer.destroy();
    }
  }

  /** For calls whose responses are about as small as they are. geth answers a batch in its order. */
  async #askParsed(calls: readonly Queued[]): Promise<Answer[]> {
    return calls.length === 0 ? [] : JSON.parse(`[${await this.#ask(calls, LIMITS.answerBytes)}]`);
  }

  async #send(calls: readonly Queued[], { client }: Usage): Promise<Buffer> {
    // Only validators are geth's peers, so a transaction would never leave this node.
    if (!this.#isValidator()) return refuseAll(calls, CODES.down, NO_VALIDATOR);
    const admitted: { readonly call: Queued; readonly done: (hash: string | undefined) => void }[] = [];
    const underpriced: Refused[] = [];
    for (const call of calls) {
      const done = this.#disk.admit(client, call.terms as Terms);
      if (done === undefined) underpriced.push(refused(call.id, CODES.rejected, UNDERPRICED));
      else admitted.push({ call, done });
    }
    const answers = await this.#askParsed(admitted.map(({ call }) => call));
    for (const [index, { done }] of admitted.entries()) done(answers[index]?.result);
    return itemsOf([...answers, ...underpriced]);
  }

  /** Adds the storage tip where it is due, so that clients pay it without knowing of it. */
  async #price(calls: readonly Queued[], { client }: Usage): Promise<Buffer> {
    const answers = await this.#askParsed(calls);
    const tip = this.#disk.quote(client) ?? 0n;
    return itemsOf(answers.map((one) => (one.result ? { ...one, result: toQuantity(BigInt(one.result) + tip) } : one)));
  }
}
