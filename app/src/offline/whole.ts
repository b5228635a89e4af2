/** Has all of the app's files kept on this device. Resolves once they are; never, where the browser keeps none. */
export async function keepWhole(): Promise<void> {
  // Pages without encryption have no service worker.
  const registration = await (navigator.serviceWorker?.ready ?? new Promise<never>(() => undefined));
  const kept = (worker: ServiceWorker | null): Promise<unknown> | undefined => {
    if (worker === null) return undefined;
    const { port1, port2 } = new MessageChannel();
    worker.postMessage("keep", [port2]);
    return new Promise((resolve) => {
      port1.onmessage = resolve;
    });
  };
  // One that waits is the one that the next start has.
  await Promise.all([registration.active, registration.waiting].map(kept));
}
