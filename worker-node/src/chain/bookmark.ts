import type { Cursor } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../component.ts";
import type { Notes } from "../store/notes.ts";
import type { MarketView } from "./market-view.ts";

export const CURSOR = "cursor";
const KEEP_MS = 15_000;

export interface BookmarkParts {
  readonly notes: Pick<Notes, "get" | "set">;
  readonly market: Pick<MarketView, "resumeFrom">;
}

/** Remembers from where the chain has to be read after a restart. */
export class Bookmark extends Component<BookmarkParts> {
  #latest: Cursor | undefined;
  #keptAt = 0;

  /** Where the last process would go on; undefined: from the deployment. */
  get last(): Cursor | undefined {
    return this.parts.notes.get<Cursor>(CURSOR)?.value;
  }

  reached(cursor: Cursor): void {
    this.#latest = cursor;
  }

  /** Leaves out the blocks up to this place, in which no job was posted that concerns the worker. */
  skipTo(cursor: Cursor): void {
    this.parts.notes.set(CURSOR, cursor);
  }

  round(): void {
    if (this.#latest === undefined || steadyNow() <= this.#keptAt + KEEP_MS) return;
    this.#keptAt = steadyNow();
    const resume = this.parts.market.resumeFrom(this.#latest);
    if (resume !== undefined) this.parts.notes.set(CURSOR, resume);
  }
}
