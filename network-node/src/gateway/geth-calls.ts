import { toQuantity } from "ethers";
import { type Call, CODES, type Refused, refused } from "./calls.ts";
import type { DiskBudget } from "./disk-budget.ts";
import { post } from "./forward.ts";
import { readBody } from "./http.ts";
import { LIMITS } from "./limits.ts";
import { LogRanges } from "./log-ranges.ts";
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

interface Answer<T> {
  readonly result?: T;
}

const TOO_LARGE = `the response size is limited to ${LIMITS.answerBytes} bytes`;
const TOO_SLOW = `a log query is limited to ${LIMITS.seconds} seconds: narrow its block range`;
const UNDERPRICED = `transaction underpriced: the storage allowance at the lowest tip is used up; offer a tip of ${LIMITS.storageTip} wei, or wait`;
const NO_VALIDATOR = "transactions are temporarily unavailable here: this node is not a validator";

const RESULT = '"result":[';

/** Values of a JSON array, without its brackets. */
export const itemsOf = (values: readonly unknown[]): Buffer => Buffer.from(JSON.stringify(values).slice(1, -1));

/** JSON texts between brackets, separated by commas. */
export const joined = (open: string, items: readonly Buffer[], close: string): Buffer =>
  Buffer.concat([
    Buffer.from(open),
    ...items.flatMap((item, index) => (index === 0 ? [item] : [Buffer.from(","), item])),
    Buffer.from(close),
  ]);

const queued = (method: string, ...params: readonly unknown[]): Queued => ({
  id: 0,
  json: JSON.stringify({ jsonrpc: "2.0", id: 0, method, params }),
});

function inTurn<T>(scheduler: Scheduler, { usage, isOver }: Caller, work: () => Promise<T>): Promise<T> {
  return scheduler.run(usage.client, () => {
    if (isOver()) throw new LimitError(`the calls did not get their turn within ${LIMITS.seconds} seconds`);
    return work();
  });
}

const refuseAll = (calls: readonly Queued[], code: number, message: string): Buffer =>
  itemsOf(calls.map(({ id }) => refused(id, code, message)));

/** Runs clients' calls on geth, each in its turn. */
export class GethCalls {
  readonly #url: string;
  readonly #disk: DiskBudget;
  readonly #isValidator: () => boolean;
  /** Apart, so that transactions and receipts never wait for simulations and searches. */
  readonly #simple: Scheduler;
  readonly #costly: Scheduler;
  readonly #ranges = new LogRanges();

  constructor(url: string, disk: DiskBudget, isValidator: () => boolean, speedup: () => number) {
    this.#simple = new Scheduler(LIMITS.simpleCalls, speedup);
    this.#costly = new Scheduler(LIMITS.costlyCalls, speedup);
    this.#url = url;
    this.#disk = disk;
    this.#isValidator = isValidator;
  }

  /** @returns For each step, its responses as items of a JSON array. @throws If geth gives no valid response in time. */
  async answer(steps: readonly Step[], caller: Caller): Promise<Buffer[]> {
    const answers: Buffer[] = [];
    let room: number = LIMITS.answerBytes;
    for (const step of steps) {
      try {
        const items = await this.#run(step, room, caller);
        room = items === undefined ? 0 : Math.max(0, room - items.length);
        answers.push(items ?? refuseAll(step.calls, CODES.limit, TOO_LARGE));
      } catch (error) {
        if (!(error instanceof LimitError)) throw error;
        answers.push(refuseAll(step.calls, CODES.limit, error.message));
      }
    }
    return answers;
  }

  /** Undefined if the response has more than `room` bytes. */
  async #run({ kind, calls }: Step, room: number, caller: Caller): Promise<Buffer | undefined> {
    const { usage } = caller;
    if (kind === "send") return inTurn(this.#simple, caller, () => this.#send(calls, usage));
    if (kind === "price") return inTurn(this.#simple, caller, () => this.#price(calls, usage));
    if (room === 0) return undefined;
    const [{ blocks }] = calls as [Queued];
    const cuts = blocks ? await this.#ranges.cuts(blocks, (first, count) => this.#gasShares(first, count, caller)) : [];
    if (cuts.length > 0) return this.#logsInRanges(calls[0] as Queued, cuts, room, caller);
    return inTurn(kind === "costly" ? this.#costly : this.#simple, caller, () => this.#ask(calls, room, usage));
  }

  async #gasShares(first: number, count: number, caller: Caller): Promise<readonly number[]> {
    const call = queued("eth_feeHistory", toQuantity(count), toQuantity(first + count - 1), []);
    const [answer] = await inTurn(this.#costly, caller, () => this.#askParsed<{ gasUsedRatio: number[] }>([call]));
    if (answer?.result?.gasUsedRatio.length !== count) throw new Error("geth does not report the gas of its blocks");
    return answer.result.gasUsedRatio;
  }

  /** Joins the results as text: parsing megabytes would hold up the consensus. */
  async #logsInRanges(
    call: Queued,
    cuts: readonly number[],
    room: number,
    caller: Caller,
  ): Promise<Buffer | undefined> {
    const lists: Buffer[] = [];
    for (let index = 0; index <= cuts.length; index++) {
      if (index > 0 && caller.isOver()) return refuseAll([call], CODES.limit, TOO_SLOW);
      const [first, next] = [cuts[index - 1], cuts[index]];
      const range = { ...(first && { fromBlock: toQuantity(first) }), ...(next && { toBlock: toQuantity(next - 1) }) };
      const answer = await inTurn(this.#costly, caller, () => {
        const [filter] = (JSON.parse(call.json) as Call).params;
        return this.#ask([queued("eth_getLogs", { ...Object(filter), ...range })], room, caller.usage);
      });
      if (answer === undefined) return undefined;
      const start = answer.subarray(0, 64).indexOf(RESULT);
      if (start < 0) return itemsOf([{ ...JSON.parse(answer.toString()), id: call.id }]);
      const list = answer.subarray(start + RESULT.length, answer.lastIndexOf("]"));
      room -= list.length;
      if (list.length > 0) lists.push(list);
    }
    return joined(`{"jsonrpc":"2.0","id":${JSON.stringify(call.id)},${RESULT}`, lists, "]}");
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

  /** For calls whose responses are small. geth answers a batch in its order. */
  async #askParsed<T = string>(calls: readonly Queued[]): Promise<Answer<T>[]> {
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
