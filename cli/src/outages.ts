import { runOperation } from "@conun/sdk/internal";
import type { Context } from "./globals.ts";

/** The commands that have announced an outage, by their configuration. Both the SDK and the job's screen may notice one. */
const waiting = new WeakSet<Context["config"]>();

/** Announces each outage once, as a warning, which Python and Snakemake pass on. */
export const outageNotes = ({ config, out }: Context): { onWait(message: string): void; onEnd(): void } => ({
  onWait(message) {
    if (!waiting.has(config)) out.note(`warning: ${message}`);
    waiting.add(config);
  },
  onEnd() {
    if (waiting.delete(config)) out.note("The network is responding again.");
  },
});

/** Makes every request of a command wait for the end of an outage. Other commands report an outage at once. */
export const survivingOutages =
  <Given extends unknown[], T>(command: (context: Context, ...given: Given) => Promise<T>) =>
  (context: Context, ...given: Given): Promise<T> =>
    runOperation({ signal: context.signal, listener: outageNotes(context) }, () => command(context, ...given));
