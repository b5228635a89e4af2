// Sees what workers report to mailboxes, and what they are granted.
import type { LeaseAnswer, LeaseMessage } from "../../sdk/src/mailbox/protocol.ts";
import { currentProcess, whenScheduled } from "../lib/simulation/process.ts";

export const MAILBOX_EVENTS = ["LeaseGranted", "ResultStreamed"] as const;

export interface MailboxEvent {
  readonly name: (typeof MAILBOX_EVENTS)[number];
  readonly jobId: string;
  readonly batch: number;
  readonly worker: string;
}

/** The worker whose code is running. Its process is named after it, and the number of its start. */
const currentWorker = (): string | undefined => currentProcess()?.options.name.replace(/-\d+$/, "");

export class MailboxTap {
  readonly events: MailboxEvent[] = [];
  onEvent: (event: MailboxEvent) => void = () => undefined;
  /** Called for each report of a running batch. */
  onRenewal: () => void = () => undefined;
  /** Changes a report on its way. */
  rewrite: ((message: LeaseMessage, worker: string) => LeaseMessage) | undefined;

  async pass(jobId: string, body: string, send: (body: string) => Promise<Response>): Promise<Response> {
    const worker = currentWorker();
    if (worker === undefined) return send(body);
    const original: LeaseMessage = JSON.parse(body);
    const message = this.rewrite?.(original, worker) ?? original;
    if (message.held.some(({ state }) => state === "running")) this.onRenewal();
    const response = await send(JSON.stringify(message));
    if (!response.ok) return response;
    const reply: { answer?: LeaseAnswer } = await response.json();
    if (reply.answer !== undefined) {
      for (const { batch } of message.results) this.#add({ name: "ResultStreamed", jobId, batch, worker });
      for (const batch of reply.answer.granted) this.#add({ name: "LeaseGranted", jobId, batch, worker });
    }
    // A listener may have killed the worker.
    await whenScheduled();
    return Response.json(reply);
  }

  #add(event: MailboxEvent): void {
    this.events.push(event);
    this.onEvent(event);
  }
}
