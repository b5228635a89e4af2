import { fetchWithCredentials } from "@conun/sdk/internal";
import { z } from "zod";

/** A stranger's text, short, and without anything that a terminal would obey. */
export const plainText = (text: string, most = 64): string =>
  text.slice(0, most).replace(/[\p{C}\p{Zl}\p{Zp}]+/gu, " ");

const text = (most?: number) => z.string().transform((value) => plainText(value, most));
const whole = z.int().nonnegative();

const schema = z.object({
  name: text(),
  country: text(2),
  account: text(),
  /** A validator that sends none is still read, so that the alert can name it. */
  protocol: z.optional(whole),
  isMember: z.boolean(),
  block: whole,
  /** Seconds since 1970: of the newest block, and by its machine's clock. */
  blockTime: whole,
  time: whole,
  isCatchingUp: z.boolean(),
  /** How many other members it is connected to, and their accounts. */
  peers: whole,
  connected: z.array(text()),
  /** Versions of the engines that run. */
  engines: z.object({ geth: text(), cometbft: text() }).partial(),
  alerts: z.array(z.object({ kind: text(), text: text(400) })),
});

/** How a member is, by its own word: what it answers at `/status`. */
export type Status = z.output<typeof schema>;

/** Above the hashes of the fullest block. */
const MOST_BYTES = 2 ** 19;
const PATIENCE_MS = 5_000;

/** What a member answers, as JSON; undefined if that is nothing, too much or too late. */
export async function askMember(url: string, signal: AbortSignal, question?: object): Promise<unknown> {
  try {
    const response = await fetchWithCredentials(url, {
      ...(question && { method: "POST", body: JSON.stringify(question) }),
      redirect: "error",
      signal: AbortSignal.any([signal, AbortSignal.timeout(PATIENCE_MS)]),
    });
    let all = Buffer.alloc(0);
    for await (const part of response.body ?? []) {
      all = Buffer.concat([all, part]);
      if (all.length > MOST_BYTES) return undefined;
    }
    return JSON.parse(String(all));
  } catch {
    signal.throwIfAborted();
    return undefined;
  }
}

/** How a member is; undefined unless that very member answers at its address. */
export async function askStatus(
  { url, account }: { readonly url: string; readonly account: string },
  signal: AbortSignal,
): Promise<Status | undefined> {
  const { data } = schema.safeParse(await askMember(`${url}/status`, signal));
  return data?.account.toLowerCase() === account.toLowerCase() ? data : undefined;
}
