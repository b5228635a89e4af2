// Finds the blocks that lists of jobs can skip: docs/design/scheduler.md, "Statements".
import { readFileSync } from "node:fs";
import { deserialize, serialize } from "node:v8";
import { writePrivate } from "@conun/sdk/internal/node";
import { type BlockSpan, isJobEvent } from "@conun/sdk/internal/scheduler";
import { toQuantity } from "ethers";
import { type Ask, isStatementPosting, type Log } from "../access/read-ledger.ts";
import { LIMITS } from "../gateway/limits.ts";

interface Span {
  readonly first: number;
  last: number;
  /** The number of its events of statement jobs. */
  events: number;
}

interface State {
  /** The spans that have ended, oldest first. */
  readonly ended: Span[];
  /** It ends at the last block that was read. */
  current: Span;
  /** The newest statement jobs, oldest first. The events of a forgotten one only end a span. */
  readonly jobs: Set<string>;
}

export const STATEMENT_SPANS_FILE = "statement-spans.bin";
/** The span with the fewest events makes room for a further one. */
const MAX_SPANS = 128;
const MAX_JOBS = 10_000;
const SAVE_BLOCKS = 1_000;

const spanAfter = (block: number): Span => ({ first: block + 1, last: block, events: 0 });

/** Follows the chain for the spans of blocks in which no job but statement jobs has an event. */
export class StatementSpans {
  readonly #file: string;
  readonly #ask: Ask;
  readonly #state: State;
  #reading: Promise<void> | undefined;
  #savedAt: number;
  /** Blocks per query. It shrinks after a failure, because a busy market's events may not fit in one response. */
  #blocks: number = LIMITS.logBlocks;

  constructor(file: string, ask: Ask) {
    this.#file = file;
    this.#ask = ask;
    try {
      this.#state = deserialize(readFileSync(file));
    } catch {
      // Missing or damaged: the chain is read from its start.
      this.#state = { ended: [], current: spanAfter(-1), jobs: new Set() };
    }
    this.#savedAt = this.#state.current.last;
  }

  /** Oldest first. */
  get spans(): BlockSpan[] {
    const { ended, current } = this.#state;
    return [...ended, current].filter(({ events }) => events > 0).map(({ first, last }) => [first, last]);
  }

  /** Reads up to a final block. After a failure, the next call resumes. */
  sync(markets: readonly string[], head: number): Promise<void> {
    this.#reading ??= this.#catchUp(markets, head).finally(() => {
      this.#reading = undefined;
    });
    return this.#reading;
  }

  async #catchUp(markets: readonly string[], head: number): Promise<void> {
    const state = this.#state;
    while (state.current.last < head) {
      const blocks = this.#blocks;
      const last = Math.min(head, state.current.last + blocks);
      const range = { fromBlock: toQuantity(state.current.last + 1), toBlock: toQuantity(last) };
      this.#blocks = Math.ceil(blocks / 2);
      const logs = await this.#ask<Log[]>("eth_getLogs", { address: markets, ...range });
      this.#blocks = Math.min(LIMITS.logBlocks, 2 * blocks);
      for (const log of logs) if (isJobEvent(log.topics[0])) this.#note(log);
      state.current.last = last;
    }
    if (state.current.last - this.#savedAt < SAVE_BLOCKS) return;
    this.#savedAt = state.current.last;
    await writePrivate(this.#file, serialize(state), true);
  }

  #note(log: Log): void {
    const { ended, current, jobs } = this.#state;
    const [, jobId] = log.topics;
    const block = Number(log.blockNumber);
    if (isStatementPosting(log)) jobs.add(jobId);
    if (jobs.size > MAX_JOBS) jobs.delete(jobs.values().next().value as string);
    if (block < current.first) return;
    if (jobs.has(jobId)) {
      current.events++;
      return;
    }
    if (current.events > 0 && block > current.first) ended.push({ ...current, last: block - 1 });
    this.#state.current = spanAfter(block);
    if (ended.length <= MAX_SPANS) return;
    const counts = ended.map(({ events }) => events);
    ended.splice(counts.indexOf(Math.min(...counts)), 1);
  }
}
