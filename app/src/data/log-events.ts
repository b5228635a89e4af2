import { events, type Happening } from "@conun/sdk/history";
import type { EventFilter } from "../core/events/filter.ts";
import { KINDS } from "../core/events/kinds.ts";
import { ask } from "./history.ts";

/**
 * The newest events that a filter lets through, the newest first.
 *
 * @param before Only what came before this event: the last one of the answer before leads to the next.
 */
export const newestEvents = (
  { kind, ...filter }: EventFilter,
  first: number,
  signal: AbortSignal,
  before?: Happening,
): Promise<readonly Happening[]> => ask(events({ names: kind && KINDS[kind], ...filter, first, before }), signal);
