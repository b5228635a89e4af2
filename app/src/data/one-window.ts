/**
 * Does something in one window of the browser at a time; the others wait until it is closed.
 *
 * @param lock Names what is done.
 * @param take Whether it is taken from a window that does it: its reader is here now.
 * @param work Goes on as long as its signal lets it.
 * @param wait Called when another window does it.
 */
export async function inOneWindow(
  lock: string,
  take: boolean,
  work: (over: AbortSignal) => Promise<void>,
  wait: () => void,
  signal: AbortSignal,
): Promise<void> {
  // Pages that came over plain http have no such locks.
  const locks = (navigator as { readonly locks?: LockManager }).locks;
  if (locks === undefined) return work(signal);
  for (let steal = take; !signal.aborted; steal = false) {
    const lost = new AbortController();
    const { held = [] } = await locks.query();
    if (!steal && held.some(({ name }) => name === lock)) wait();
    try {
      const over = AbortSignal.any([signal, lost.signal]);
      return await locks.request(lock, steal ? { steal } : { signal }, () => work(over));
    } catch (error) {
      const isTaken = error instanceof DOMException && error.name === "AbortError" && !signal.aborted;
      if (!isTaken) throw error;
      lost.abort();
    }
  }
}
