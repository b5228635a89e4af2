import type { Client } from "@conun/sdk";
import {
  closingMessage,
  type JobParties,
  type LeaseAnswer,
  type LeaseMessage,
  loadParties,
  type NetworkLookup,
  type SignedMessage,
  type SignedResult,
  signerOfMessage,
  ticketMessage,
} from "@conun/sdk/internal/pools";
import { storageError, within } from "@conun/sdk/internal/storage";
import { BusyError } from "../gate.ts";
import type { CheckpointCopies } from "./checkpoint-copies.ts";
import { GRACE_SECONDS, LeaseBook, type Leased } from "./lease-book.ts";
import { Queue } from "./queue.ts";

/** Mailboxes at a time, and the seconds without a report after which one is forgotten. */
const MAILBOXES = { most: 4_096, idleSeconds: 120 } as const;
/** For how long a pool's list of operators admits those on it, and refuses the others. */
const OPERATORS_SECONDS = { admits: 60, refuses: 2 } as const;
const CHAIN_TIMEOUT_MS = 10_000;

type Ticket = NonNullable<LeaseMessage["ticket"]>;

interface Mailbox extends JobParties {
  readonly book: LeaseBook;
  /** Each operator's latest, so that a signature is verified only once. */
  readonly tickets: Map<string, Ticket>;
}

export const jsonBytes = (text: string): number => Buffer.byteLength(JSON.stringify(text));
const seconds = (): number => performance.now() / 1000;

/** The mailboxes of a service. Only the workers of a job's pool can open one or write to it. */
export class Mailboxes {
  readonly results: Queue<SignedResult> = new Queue(({ bundle }) => bundle.length);
  /** The inboxes of task streams. Their readers verify the senders, so a queue of their own keeps junk from displacing results. */
  readonly messages: Queue<SignedMessage> = new Queue(({ text }) => jsonBytes(text));
  readonly copies: CheckpointCopies;
  readonly #chain: Pick<NetworkLookup, "client">;
  readonly #isClosedNetwork: () => boolean;
  readonly #opensAt = seconds() + GRACE_SECONDS;
  readonly #boxes = new Map<string, Mailbox>();
  readonly #pools = new Map<number, { readonly at: number; readonly operators: Promise<Set<string>> }>();

  constructor(chain: Pick<NetworkLookup, "client">, isClosedNetwork: () => boolean, copies: CheckpointCopies) {
    this.copies = copies;
    this.#chain = chain;
    this.#isClosedNetwork = isClosedNetwork;
  }

  get isOffered(): boolean {
    return this.#isClosedNetwork();
  }

  /** Whether workers may hold leases that they have not reported since the service started. */
  get isStarting(): boolean {
    return seconds() < this.#opensAt;
  }

  /** @param operator In lower case. */
  hasWorker(jobId: string, operator: string): boolean {
    return this.#boxes.get(jobId)?.tickets.has(operator) === true;
  }

  leased(jobId: string): Leased {
    return this.#boxes.get(jobId)?.book.leased(seconds()) ?? { batches: {}, finished: [] };
  }

  /** @throws StorageError `STORAGE_DENIED` */
  announceClosing(jobId: string, signature: string): void {
    const box = this.#boxes.get(jobId);
    if (box === undefined) return;
    if (signerOfMessage(closingMessage(jobId), signature) !== box.requester) {
      throw storageError("STORAGE_DENIED", "Only its requester can close a job.", undefined, "Sign with that account.");
    }
    box.book.announceClosing(seconds());
  }

  /** @throws StorageError `STORAGE_DENIED`; others if the chain does not answer, or there are too many mailboxes. */
  async exchange(jobId: string, ticket: Ticket, message: LeaseMessage, signal: AbortSignal): Promise<LeaseAnswer> {
    const known = this.#boxes.get(jobId);
    const isSame = ({ nonce, signature }: Ticket): boolean => nonce === ticket.nonce && signature === ticket.signature;
    const admitted = [...(known?.tickets ?? [])].find(([, one]) => isSame(one))?.[0];
    const operator = admitted ?? signerOfMessage(ticketMessage(jobId, ticket.nonce), ticket.signature);
    if (operator === undefined) throw notAMember();
    const parties = await this.#partiesOf(jobId, message.postedBlock);
    if (admitted === undefined && !(await this.#isInPool(parties.pool, operator))) throw notAMember();
    // A worker that has stopped waiting may have sent a newer report.
    signal.throwIfAborted();
    const box = this.#boxes.get(jobId) ?? this.#open(jobId, parties);
    box.tickets.set(operator, ticket);
    const { won, ...answer } = box.book.exchange(operator, message, seconds());
    const first = new Set(won);
    for (const result of message.results) if (first.delete(result.batch)) this.results.add(jobId, result);
    return { ...answer, ...(this.copies.has(box.requester) && { hasCheckpoints: true }) };
  }

  /**
   * @param posting The job's block or, if a lab's scheduler has the job, its requester.
   * @returns The job's requester, if the operator is in its pool. Throws as {@link exchange}.
   */
  async admit(jobId: string, posting: number | string, operator: string | undefined): Promise<string> {
    if (operator === undefined) throw notAMember();
    const { pool, requester } =
      typeof posting === "number"
        ? await this.#partiesOf(jobId, posting)
        : { pool: await this.#ask((chain, ...to) => chain.scheduledPool(...to)), requester: posting };
    if (!(await this.#isInPool(pool, operator))) throw notAMember();
    return requester;
  }

  async #partiesOf(jobId: string, postedBlock: number): Promise<JobParties> {
    return this.#boxes.get(jobId) ?? this.#ask((chain, ...to) => chain.partiesOf(...to, jobId, postedBlock));
  }

  #open(jobId: string, { requester, pool }: JobParties): Mailbox {
    const forgotten = seconds() - MAILBOXES.idleSeconds;
    for (const [id, { book }] of this.#boxes) if (book.heardAt < forgotten) this.#boxes.delete(id);
    if (this.#boxes.size >= MAILBOXES.most) throw new BusyError(503);
    const box = { requester, pool, book: new LeaseBook(this.#opensAt), tickets: new Map<string, Ticket>() };
    this.#boxes.set(jobId, box);
    return box;
  }

  async #isInPool(pool: number, operator: string): Promise<boolean> {
    const { admits, refuses } = OPERATORS_SECONDS;
    return (await this.#operators(pool, admits)).has(operator) || (await this.#operators(pool, refuses)).has(operator);
  }

  #operators(pool: number, maxAge: number): Promise<Set<string>> {
    const known = this.#pools.get(pool);
    if (known !== undefined && seconds() < known.at + maxAge) return known.operators;
    const operators = this.#ask((chain, ...to) => chain.operatorsOf(...to, pool));
    this.#pools.set(pool, { at: seconds(), operators });
    operators.catch(() => this.#pools.delete(pool));
    return operators;
  }

  #ask<T>(
    question: (chain: Awaited<ReturnType<typeof loadParties>>, client: Client, signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    return within("The chain", CHAIN_TIMEOUT_MS, undefined, async (signal) =>
      question(await loadParties(), await this.#chain.client(signal), signal),
    );
  }
}

function notAMember(): Error {
  const hint = "Sign the ticket with the key of an operator that has published its profile.";
  return storageError(
    "STORAGE_DENIED",
    "Only the workers of a job's pool get leases and store checkpoints.",
    undefined,
    hint,
  );
}
