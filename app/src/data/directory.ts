import { getDirectory } from "@conun/sdk/internal/pools";
import { namesIn } from "../core/directory.ts";
import { chainClient } from "./client.ts";
import { accountNames, networks } from "./network.ts";

const EVERY_MS = 10_000;

/** Keeps the names of a closed network's users and machines current, and closes every page once the invitation ends. */
export async function watchDirectory(signal: AbortSignal): Promise<void> {
  signal.addEventListener("abort", () => {
    accountNames.value = new Map();
  });
  while (!signal.aborted) {
    try {
      if (!document.hidden || accountNames.peek().size === 0) {
        const directory = await getDirectory(await chainClient(), { signal });
        if (directory !== undefined) accountNames.value = namesIn(directory);
      }
    } catch (error) {
      // Pages report other failures themselves, and the known names stay.
      const { code, message } = error as Error & { readonly code?: string };
      if (code === "INVITATION_REFUSED") networks.value = { state: "missing", reason: message, isClosed: true };
    }
    await new Promise((resolve) => setTimeout(resolve, EVERY_MS));
  }
}
