import { hash } from "node:crypto";
import type { GroupMember } from "@conun/sdk/internal/storage";

/** Content is placed by shards, not one by one: two members compare all that they share by one digest for each. */
const CONTENT_SHARDS = 1024;
/** Behind those stand the shards of the job book, which every member has whole. */
const JOB_SHARDS = 16;
export const SHARDS: readonly number[] = Array.from({ length: CONTENT_SHARDS + JOB_SHARDS }, (_, shard) => shard);

/** 48 bits that look like chance. */
export const scoreOf = (text: string): number => Number.parseInt(hash("sha256", text).slice(0, 12), 16);

export const shardOfContent = (cid: string): number => scoreOf(cid) % CONTENT_SHARDS;
export const shardOfJob = (jobId: string): number => CONTENT_SHARDS + (scoreOf(jobId) % JOB_SHARDS);

/** Who keeps what, for one list of members. */
export class Placement {
  readonly members: readonly GroupMember[];
  /** Copies of content. */
  readonly copies: number;
  readonly #rankings = new Map<number, readonly GroupMember[]>();

  /** @param members With their accounts in lower case. */
  constructor(members: readonly GroupMember[], copies: number) {
    this.members = members;
    this.copies = Math.max(1, Math.min(copies, members.length));
  }

  wanted(shard: number): number {
    return shard < CONTENT_SHARDS ? this.copies : Math.max(1, this.members.length);
  }

  /**
   * All members in the order in which they are asked to keep a shard (rendezvous hashing). Two members stand in the same order
   * whoever else is one: so one that comes or goes moves only its own share.
   */
  ranking(shard: number): readonly GroupMember[] {
    const ranking =
      this.#rankings.get(shard) ??
      this.members
        .map((member) => ({ member, score: scoreOf(`${member.account} ${shard}`) }))
        .sort((a, b) => b.score - a.score)
        .map(({ member }) => member);
    this.#rankings.set(shard, ranking);
    return ranking;
  }
}
