/**
 * Sets a key as the newest of a map, and forgets the oldest beyond `max`. Code that runs only on Node uses `lru-cache`,
 * which is too large for the browser's bundles.
 */
export function setBounded<K, V>(map: Map<K, V>, key: K, value: V, max: number): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > max) map.delete(map.keys().next().value as K);
}
