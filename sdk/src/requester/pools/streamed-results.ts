/** Hands out a trusted lab's results before the chain has them, and compares the two afterwards. */
import { toHex } from "@conun/vm";
import { decodeBase64 } from "ethers";
import { eitherSignal, sleep } from "../../abort.ts";
import { signerOfMessage } from "../../files/protocol.ts";
import { fetchStreamed } from "../../mailbox/http.ts";
import { LEASE_SECONDS, resultMessage, type SignedResult } from "../../mailbox/protocol.ts";
import { getPoolWorkers, type PoolWorker } from "../../pools/workers.ts";
import { UNDECRYPTABLE } from "../../private/spec.ts";
import { untouched } from "../../protocol/batch.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import { type Address, type ResultRoot, sameAddress } from "../../protocol/primitives.ts";
import { bundleTree, decodeOutputsBundle } from "../../storage/codec/outputs-bundle.ts";
import { isCutOff } from "../local/short-run.ts";
import { bytesOf, type Candidate, type TaskResult, taskResults } from "../track/outputs.ts";
import type { PoolJob } from "./job.ts";

/** Of results that wait for the chain's record. Beyond it, further ones are not streamed. */
const WAITING_BYTES = 64 * 2 ** 20;
/** Results that arrive in quick succession share a request. */
const PAUSE_MS = 100;

interface Received {
  readonly member: Address;
  readonly root: ResultRoot;
  /** As signed: those of a private job are encrypted. */
  readonly published: readonly TaskResult[];
  readonly results: readonly TaskResult[];
}

/** Two runs of a container differ in their time, which is no reason to hand out a task again. */
const endedAlike = (a: TaskResult, b: TaskResult): boolean =>
  a.kind === b.kind &&
  a.code === b.code &&
  a.output.length === b.output.length &&
  (a.output === b.output || a.output.every((byte, at) => byte === b.output[at]));

export class StreamedResults {
  /** By task, the member whose streamed result is not what the chain records. */
  readonly replaced: Map<number, Address> = new Map();
  readonly #pool: PoolJob;
  readonly #waiting = new Map<bigint, Received>();
  /** The batches that were handed out, from either source. */
  readonly #seen = new Set<bigint>();
  readonly #complete = new AbortController();
  #bytes = 0;

  constructor(pool: PoolJob) {
    this.#pool = pool;
  }

  /** About how many tasks have a result, from either source. */
  get arrived(): number {
    return this.#seen.size * this.#pool.job.spec.batchSize;
  }

  /** Aborts when the last missing result is streamed. */
  get complete(): AbortSignal {
    return this.#complete.signal;
  }

  /** Spares the download of what has been streamed. */
  readonly known = ({ batch, root }: Candidate): readonly TaskResult[] | undefined => {
    const received = this.#waiting.get(batch.batch);
    return received?.root === root ? received.published : undefined;
  };

  /** Each result from the source that has it first. A task comes again only if the chain records another outcome. */
  async *merge(
    read: (signal: AbortSignal) => AsyncGenerator<TaskResult, void, undefined>,
    given: AbortSignal | undefined,
  ): AsyncGenerator<TaskResult, void, undefined> {
    const over = new AbortController();
    const signal = eitherSignal(over, given);
    const recorded = read(signal);
    const streamed = this.#receive(signal);
    const fromChain = () => recorded.next().then((next) => ({ next }));
    const fromMailbox = () => streamed.next().then(({ value }) => ({ value }));
    let chain = fromChain();
    let mailbox = fromMailbox();
    try {
      for (;;) {
        const first = await Promise.race([chain, mailbox]);
        if ("value" in first) {
          yield* this.#admit(first.value);
          mailbox = fromMailbox();
        } else if (first.next.done) return;
        else {
          if (this.#isNews(first.next.value)) yield first.next.value;
          chain = fromChain();
        }
      }
    } finally {
      over.abort();
      // It may still wait for the backups, which its caller ends only after this.
      recorded.return().catch(() => undefined);
    }
  }

  #admit(received: Received): readonly TaskResult[] {
    const { batch } = received.results[0] as TaskResult;
    if (this.#seen.has(batch) || this.#bytes > WAITING_BYTES) return [];
    this.#seen.add(batch);
    if (this.arrived >= this.#pool.job.spec.taskCount) this.#complete.abort();
    this.#waiting.set(batch, received);
    this.#bytes += bytesOf(received.published);
    // The reader may change or transfer what it gets.
    return received.results.map((result) => ({ ...result, output: result.output.slice() }));
  }

  #isNews(result: TaskResult): boolean {
    const { batch, index } = result;
    this.#seen.add(batch);
    const received = this.#waiting.get(batch);
    if (received === undefined) return true;
    const position = index % this.#pool.job.spec.batchSize;
    if (position === received.results.length - 1) {
      this.#waiting.delete(batch);
      this.#bytes -= bytesOf(received.published);
    }
    if (endedAlike(result, received.results[position] as TaskResult)) return false;
    if (result.root !== received.root) this.replaced.set(index, received.member);
    return true;
  }

  /** Ends only with the signal's reason. Whatever fails here comes from the chain instead. */
  async *#receive(signal: AbortSignal): AsyncGenerator<Received, never, undefined> {
    const { job } = this.#pool;
    let workers: readonly PoolWorker[] | undefined;
    for (let cursor = 0; ; await sleep(PAUSE_MS, signal)) {
      try {
        workers ??= await getPoolWorkers(job.client, { pool: decodeExtension(job.spec).pool, signal });
        const page = await fetchStreamed(job, cursor, signal);
        cursor = page.cursor;
        for (const result of page.results) {
          const received = await this.#verify(result, workers, signal).catch(() => undefined);
          if (received !== undefined) yield received;
        }
      } catch {
        await sleep(1000 * LEASE_SECONDS.renewal, signal);
      }
    }
  }

  async #verify(
    signed: SignedResult,
    workers: readonly PoolWorker[],
    signal: AbortSignal,
  ): Promise<Received | undefined> {
    const { job, decrypt } = this.#pool;
    const batch = untouched(job.spec, BigInt(signed.batch));
    const bundle = decodeOutputsBundle(decodeBase64(signed.bundle));
    const isWhole = bundle.firstTask === Number(batch.firstTask) && bundle.results.length === batch.count;
    if (!isWhole || this.#seen.has(batch.batch)) return undefined;
    const root = toHex(bundleTree(bundle).root) as ResultRoot;
    const signer = signerOfMessage(resultMessage(job.id, signed.batch, root), signed.signature);
    const member = workers.find(({ operator }) => sameAddress(operator, signer))?.owner;
    const candidate = { batch, root, final: false };
    const published = taskResults(candidate, bundle.results);
    const results = await decrypt(candidate, published, signal);
    // The checks hold such results back anyway.
    const isHeld = results.some((result) => isCutOff(result) || result.trap === UNDECRYPTABLE);
    return member === undefined || isHeld ? undefined : { member, root, published, results };
  }
}
