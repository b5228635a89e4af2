/** The postings that a reader knows: all of the newest blocks, and older ones as they are needed. */
import type { Client } from "../client/client.ts";
import type { PostedJob } from "../client/events/jobs.ts";
import { mapAtOnce } from "../concurrent.ts";
import { LOOK_BACK_BLOCKS, postingsIn } from "../history/postings.ts";
import type { JobId } from "../protocol/primitives.ts";
import { retriedBySalt } from "../requester/children/retry-link.ts";
import { streamKeyOf } from "../requester/track/stream-link.ts";
import type { Families } from "./families.ts";
import type { Names } from "./names.ts";
import { READS_AT_ONCE } from "./open-jobs.ts";

export class KnownPostings {
  readonly #client: Client;
  readonly #families: Families;
  /** Jobs before the known blocks whose relatives have been read. */
  readonly #searched = new Set<JobId>();
  /** All postings of the blocks from `from` to `to`, oldest first. */
  #known: { from: number; to: number; postings: PostedJob[] } | undefined;

  /** @param families Gets every posting that is read. */
  constructor(client: Client, families: Families) {
    this.#client = client;
    this.#families = families;
  }

  /** Reads the postings up to the newest block. Calls must not overlap. */
  async advance(block: number): Promise<void> {
    const start = block - LOOK_BACK_BLOCKS;
    this.#known ??= { from: start, to: start - 1, postings: [] };
    const known = this.#known;
    if (block <= known.to) return;
    const news = await postingsIn(this.#client, undefined, { fromBlock: known.to + 1, toBlock: block });
    Object.assign(known, { to: block, postings: [...known.postings, ...news] });
    await this.#add(news, undefined);
  }

  /** Gives the postings, oldest first, and then again with ever more older ones, until it has given all. */
  async *growing(
    signal: AbortSignal,
  ): AsyncGenerator<{ readonly postings: readonly PostedJob[]; readonly fromBlock: number }> {
    const known = this.#known;
    if (known === undefined) return;
    for (let span = LOOK_BACK_BLOCKS; ; span *= 2) {
      yield { postings: known.postings, fromBlock: Math.max(known.from, this.#client.deployment.block) };
      const { from } = known;
      if (from <= this.#client.deployment.block) return;
      const older = await postingsIn(this.#client, undefined, { fromBlock: from - span, toBlock: from - 1, signal });
      if (known.from === from) Object.assign(known, { from: from - span, postings: [...older, ...known.postings] });
      await this.#add(older, signal);
    }
  }

  /** Reads the postings of a job's user before the known blocks: those since the job, and the earlier ones of its stream. */
  async findRelatives({ jobId, spec, log }: PostedJob, names: Names, signal: AbortSignal): Promise<void> {
    if (this.#searched.has(jobId)) return;
    const key = streamKeyOf(spec);
    let toBlock = (this.#known?.from ?? 0) - 1;
    let fromBlock = key === undefined ? log.blockNumber : Math.min(toBlock, log.blockNumber) - LOOK_BACK_BLOCKS;
    while (Math.max(fromBlock, this.#client.deployment.block) <= toBlock) {
      const read = names
        .accountsLike(spec.requester)
        .map((account) => postingsIn(this.#client, account, { fromBlock, toBlock, signal }));
      const found = (await Promise.all(read)).flat();
      await this.#add(found, signal);
      if (key === undefined || !found.some((one) => streamKeyOf(one.spec) === key)) break;
      [fromBlock, toBlock] = [fromBlock - LOOK_BACK_BLOCKS, fromBlock - 1];
    }
    this.#searched.add(jobId);
  }

  /** A retry from the web app has another account than its job, so the tree does not link it by itself. */
  async #add(postings: readonly PostedJob[], signal: AbortSignal | undefined): Promise<void> {
    this.#families.tree.add(postings);
    const retries = postings.filter(({ spec }) => retriedBySalt(spec.salt) !== undefined);
    await mapAtOnce(READS_AT_ONCE, retries, (retry) => this.#families.kinshipOf(retry, signal));
  }
}
