/** Signed messages between the parties of a channel. The storage service only passes them on, and may lose them. */
import { id as hashText, type Signer, sha256 } from "ethers";
import * as z from "zod/mini";
import { sleep } from "../abort.ts";
import { backoffDelay } from "../backoff.ts";
import { signerOfMessage } from "../files/protocol.ts";
import { askMailbox, type MailboxJob } from "./http.ts";
import { LONG_POLL_MS, type SignedMessage } from "./protocol.ts";

const RETRY_MS = { first: 250, longest: 10_000 } as const;

const pageSchema = z.object({
  messages: z.array(z.object({ number: z.int(), text: z.string(), signature: z.string() })),
  cursor: z.int(),
});

export interface ChannelPlace {
  readonly channel: string;
  /** Of one of the stream's jobs, whose first storage service has the inboxes. */
  readonly hint: string;
  readonly signer: Signer;
  readonly address: string;
}

export interface Received<T> {
  /** In lower case. */
  readonly sender: string;
  readonly number: number;
  readonly message: T;
}

const statement = (inbox: string, number: number, text: string): string =>
  `CONUN message 1 ${inbox} ${number} ${sha256(new TextEncoder().encode(text))}`;

const inboxOf = ({ channel, hint }: Pick<ChannelPlace, "channel" | "hint">, address: string): MailboxJob => ({
  id: hashText(`${channel} ${address.toLowerCase()}`),
  hint,
});

/** Whether a party waits for the channel's messages. @throws StorageError */
export async function isListening(party: Omit<ChannelPlace, "signer">, signal?: AbortSignal): Promise<boolean> {
  const schema = z.object({ hasReader: z.boolean() });
  return (await askMailbox(inboxOf(party, party.address), { path: "inbox", signal }, schema)).hasReader;
}

export class ChannelLink {
  readonly #place: ChannelPlace;
  /** By sender, so that a repeated message is ignored. */
  readonly #newest = new Map<string, number>();
  /** Starts from the time, so that numbers also rise across a restart. */
  #number = 1_000 * Date.now();

  constructor(place: ChannelPlace) {
    this.#place = place;
  }

  nextNumber(): number {
    return ++this.#number;
  }

  /** Send one message at a time to each party: one that is overtaken is ignored. @throws StorageError */
  async send(to: string, number: number, message: object, signal?: AbortSignal): Promise<void> {
    const inbox = inboxOf(this.#place, to);
    const text = JSON.stringify(message);
    const signature = await this.#place.signer.signMessage(statement(inbox.id, number, text));
    await askMailbox(inbox, { path: "messages", body: { number, text, signature }, signal }, z.object({}));
  }

  /** The valid messages of accepted senders, until the signal aborts. It never throws. */
  async *receive<T>(
    schema: z.ZodMiniType<T>,
    accepts: (sender: string) => boolean,
    signal: AbortSignal,
  ): AsyncGenerator<Received<T>, void, undefined> {
    const inbox = inboxOf(this.#place, this.#place.address);
    for (let cursor = 0, failures = 0; !signal.aborted;) {
      const request = { path: `messages?after=${cursor}`, waitMs: LONG_POLL_MS, signal };
      const page = await askMailbox(inbox, request, pageSchema).catch(() => undefined);
      if (page === undefined) {
        await sleep(backoffDelay(failures++, RETRY_MS.first, RETRY_MS.longest), signal).catch(() => undefined);
        continue;
      }
      [cursor, failures] = [page.cursor, 0];
      for (const signed of page.messages) {
        const { number, text, signature } = signed;
        const sender = signerOfMessage(statement(inbox.id, number, text), signature);
        if (sender === undefined || !accepts(sender) || number <= (this.#newest.get(sender) ?? 0)) continue;
        this.#newest.set(sender, number);
        const message = contentOf(signed, schema);
        if (message !== undefined && !signal.aborted) yield { sender, number, message };
      }
    }
  }
}

function contentOf<T>({ text }: SignedMessage, schema: z.ZodMiniType<T>): T | undefined {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
