import { createStore, getMany, setMany } from "idb-keyval";
import type { Draft } from "../../core/new-draft.ts";
import type { StoredJob } from "./messages.ts";

/** A job that was stored and perhaps posted, when nobody has seen yet that it stands on the chain. */
export interface Sending extends StoredJob {
  readonly network: string;
}

/** What this browser keeps, so that a closed page loses nothing. */
export interface Kept {
  readonly draft: Draft | undefined;
  /** Under which the draft is posted: once, however often it is tried. */
  readonly key: string | undefined;
  readonly sending: Sending | undefined;
}

/** Each part of a draft has a place of its own: some are large, and mostly others change. */
const PARTS = ["title", "program", "data", "inputs", "settings", "columns", "project", "preset"] as const;
const store = createStore("conun-new", "draft");

/** Nothing where the browser keeps nothing, as in some private windows. */
export async function readKept(): Promise<Kept> {
  const [key, sending, ...values] = await getMany(["key", "sending", ...PARTS], store).catch(() => []);
  const parts = Object.fromEntries(PARTS.map((part, at) => [part, values[at]]));
  return { key, sending, draft: parts.program === undefined ? undefined : (parts as unknown as Draft) };
}

/** What is too large for the browser is not kept: it still can be posted. */
const write = (entries: [string, unknown][]): Promise<void> => setMany(entries, store).catch(() => undefined);

/** Keeps what of a draft is not as it was. */
export function keepDraft(draft: Draft, before: Draft | undefined): Promise<void> {
  return write(PARTS.filter((part) => draft[part] !== before?.[part]).map((part) => [part, draft[part]]));
}

export const keep = (kept: Partial<Omit<Kept, "draft">>): Promise<void> => write(Object.entries(kept));
