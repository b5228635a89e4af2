import type { RpcPool } from "@conun/sdk";
import { backoffDelay, steadyNow } from "@conun/sdk/internal";
import { Component } from "../component.ts";
import { type Head, HeadLine } from "./head-line.ts";

/** Milliseconds before an address is tried again: doubled each time that it gives no subscription. */
const AGAIN_MS = { first: 1_000, most: 60_000 } as const;

/** The last subscription at an address. */
interface Tried {
  readonly line: HeadLine;
  /** When it was asked for, in steady time, and how many before it came to nothing. */
  readonly since: number;
  readonly failures: number;
  /** The last block that it told of as one to read. */
  unread: number;
}

interface HeadFeedParts {
  readonly pool: Pick<RpcPool, "health"> | undefined;
  /** Whether members make the chain. Two of them are heard then: one alone could keep a block back. */
  readonly isOwn: boolean;
  /** Says whether a block without transactions can be left unread. */
  readonly passes: (head: Head) => boolean;
  readonly onNews: () => void;
  readonly signal: AbortSignal;
}

/** Has nodes tell of their new blocks, so that nobody has to ask while nothing happens. What they tell is only a reason to look. */
export class HeadFeed extends Component<HeadFeedParts> {
  readonly #lines = new Map<string, Tried>();
  #newsAt = Number.NEGATIVE_INFINITY;

  constructor(parts: HeadFeedParts) {
    super(parts);
    parts.signal.addEventListener("abort", () => {
      for (const { line } of this.#lines.values()) line.close();
    });
  }

  /**
   * Milliseconds for which nothing has happened; zero where that is not known. Subscribes where that is missing.
   *
   * @param read The newest block that was read.
   */
  quietMs(read: number): number {
    const { isOwn, pool, signal } = this.parts;
    const believed = (pool?.health() ?? []).filter(({ lied }) => lied === undefined);
    if (signal.aborted || believed.length === 0) return 0;
    const now = steadyNow();
    for (const [url, { line }] of this.#lines) {
      if (believed.some((one) => one.url === url)) continue;
      line.close();
      this.#lines.delete(url);
    }
    const wanted = Math.min(isOwn ? 2 : 1, believed.length);
    const standing = [...this.#lines.values()].filter(({ line }) => !line.isOver);
    const free = believed.filter(({ ok, url }) => ok && now >= againAt(this.#lines.get(url)));
    for (const { url } of free.slice(0, Math.max(0, wanted - standing.length))) this.#open(url);
    const telling = standing.filter(({ line, unread }) => line.wasOpen && unread <= read);
    return telling.length < Math.max(wanted, standing.length) ? 0 : now - this.#newsAt;
  }

  #open(url: string): void {
    const { isOwn, onNews, passes } = this.parts;
    const hear = (head: Head | undefined): void => {
      if (head?.isEmpty && passes(head)) return;
      if (head !== undefined) one.unread = head.block;
      this.#newsAt = steadyNow();
      onNews();
    };
    const failures = failuresOf(this.#lines.get(url));
    const one = { failures, line: new HeadLine(url, !isOwn, hear), since: steadyNow(), unread: 0 };
    this.#lines.set(url, one);
  }
}

const failuresOf = (last: Tried | undefined): number =>
  last === undefined || last.line.wasOpen ? 0 : last.failures + 1;

function againAt(last: Tried | undefined): number {
  if (last === undefined) return 0;
  return last.line.isOver ? last.since + backoffDelay(failuresOf(last), AGAIN_MS.first, AGAIN_MS.most) : Infinity;
}
