let isAsked = false;

/**
 * Asks the browser to spare what this page keeps in it: else it may clear that when it needs room, and Safari does after
 * seven days without a visit. It may say no, so the texts say what to do about it.
 */
export function askForPersistence(): void {
  if (isAsked) return; // Firefox asks its user
  isAsked = true;
  // Pages without encryption have no `navigator.storage`.
  void globalThis.navigator?.storage?.persist?.().catch(() => false);
}
