import type { Conun } from "@conun/sdk";
import { Closed, connection } from "./connection.ts";

export { account, Closed } from "./connection.ts";

// What the reader changes in the browser's wallet counts at once, from the first page on. A wallet that does not answer now
// is asked again before it signs.
if (connection.value?.kind === "browser") import("./browser.ts").then(({ resume }) => resume()).catch(() => undefined);

/**
 * The SDK on the network that is looked at, signing with the reader's account. Asks which wallet first if there is none.
 * What it signs belongs into {@link approve}, which says in words what that is.
 *
 * @throws Closed if the reader closes the question.
 */
export async function signer(): Promise<Conun> {
  const { connected } = await import("./connected.ts");
  return connected();
}

/** What an action gives; undefined where the reader closed its dialog, which is no failure. */
export async function unlessClosed<T>(action: Promise<T>): Promise<T | undefined> {
  try {
    return await action;
  } catch (error) {
    if (error instanceof Closed) return undefined;
    throw error;
  }
}
