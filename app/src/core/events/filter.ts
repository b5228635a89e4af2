import { KIND_NAMES, type Kind } from "./kinds.ts";

/** Which events somebody wants to see. */
export interface EventFilter {
  readonly kind?: Kind | undefined;
  /** Only events of these names, in place of a kind. */
  readonly names?: readonly string[] | undefined;
  /** An address or a job that they are about, in small letters. */
  readonly about?: string | undefined;
  /** Unix seconds: not before, and before. */
  readonly from?: number | undefined;
  readonly until?: number | undefined;
}

const ADDRESS = /^0x[0-9a-f]{40}$/;
const JOB = /^0x[0-9a-f]{64}$/;
const DAY = /^\d{4}-\d{2}-\d{2}$/;

export const isAddress = (text: string): boolean => ADDRESS.test(text.toLowerCase());

/** What somebody typed to look for, as filters take it; undefined if it is neither an address nor a job. */
export function aboutOf(text: string): string | undefined {
  const wanted = text.trim().toLowerCase();
  return ADDRESS.test(wanted) || JOB.test(wanted) ? wanted : undefined;
}

/** The first second of a day as the reader's calendar has it, or of one some days later; undefined if it is no day. */
function startOf(day: string | null, later = 0): number | undefined {
  if (day === null || !DAY.test(day)) return undefined;
  const date = new Date(`${day}T00:00:00`);
  date.setDate(date.getDate() + later);
  return Number.isNaN(date.getTime()) ? undefined : date.getTime() / 1000;
}

/** What a page's address asks for; whatever makes no sense in it is left out. */
export const filterOf = (query: URLSearchParams): EventFilter => ({
  kind: KIND_NAMES.find((one) => one === query.get("kind")),
  about: aboutOf(query.get("about") ?? ""),
  from: startOf(query.get("from")),
  until: startOf(query.get("until"), 1),
});
