type Values = Readonly<Record<string, unknown>>;

/** Keys that stored files may have, and that the worker ignores. */
const REMOVED_KEYS = [
  ["cost", "gas_reserve"],
  ["cost", "risk"],
  ["watch", "cores"],
  ["watch", "sample"],
  ["work", "max_events_per_second"],
  ["work", "replay_share"],
] as const;

/** A copy of a configuration without the removed keys, and the dotted names of those that it had. */
export function withoutRemovedKeys(given: Values): { readonly values: Values; readonly removed: string[] } {
  const values = { ...given };
  const removed: string[] = [];
  for (const [section, key] of REMOVED_KEYS) {
    const table = values[section];
    if (typeof table !== "object" || table === null || !(key in table)) continue;
    values[section] = Object.fromEntries(Object.entries(table).filter(([name]) => name !== key));
    removed.push(`${section}.${key}`);
  }
  return { values, removed };
}
