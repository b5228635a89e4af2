import type { Happening } from "./happening.ts";

/** Whose stake an event is about, where it names only the number that the owner gave a part of it to. */
const allotmentOf = ({ values }: Happening): string | undefined => {
  const { allotmentId, owner } = values as { readonly allotmentId?: unknown; readonly owner?: unknown };
  return allotmentId === undefined || owner !== undefined ? undefined : String(allotmentId);
};

/** Numbers whose owners have to be known to tell these events. */
export const unknownOwners = (events: readonly Happening[]): ReadonlySet<string> =>
  new Set(events.map(allotmentOf).filter((number) => number !== undefined));

/** Owners by these numbers, as a chain's own log tells them. */
export function ownersIn(events: readonly Happening[]): ReadonlyMap<string, string> {
  const owners = new Map<string, string>();
  for (const { values } of events) {
    const { allotmentId, owner } = values as { readonly allotmentId?: unknown; readonly owner?: unknown };
    if (allotmentId !== undefined && typeof owner === "string") owners.set(String(allotmentId), owner.toLowerCase());
  }
  return owners;
}

/** The events with their owners, as far as these are known. */
export const withOwners = (events: readonly Happening[], owners: ReadonlyMap<string, string>): readonly Happening[] =>
  events.map((event) => {
    const owner = owners.get(allotmentOf(event) ?? "");
    return owner === undefined ? event : { ...event, values: { ...event.values, owner } };
  });
