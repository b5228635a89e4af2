import { randomUUID } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";
import { PROTOCOL_HEADERS, protocolMismatch } from "@conun/sdk/internal";
import {
  digestSigner,
  type GroupMember,
  type GroupOptions,
  memberDigest,
  mismatchError,
  readJson,
  SIGNATURE_HEADER,
  send,
  signerOfDigest,
  storageError,
  within,
} from "@conun/sdk/internal/storage";
import * as z from "zod/mini";
import type { Entry } from "./entries.ts";
import type { Roster } from "./roster.ts";

/** What a member says to an entry that is offered: it has it, it is fetching it, or it does not take it. */
export type Answer = "held" | "coming" | "refused";

/** What a member answers: one for each thing that was asked. */
export interface Answers<T> {
  /** Its {@link Calls.start}. */
  readonly start: string;
  readonly answers: T[];
}

const answerOf = <T>(item: z.ZodMiniType<T>) =>
  z.object({ start: z.string().check(z.maxLength(64)), answers: z.array(item) });
const ANSWERS = { compare: answerOf(z.string()), offer: answerOf(z.enum(["held", "coming", "refused"])) };

const TIME_HEADER = "x-conun-time";
/** Seconds by which the clocks of two members may differ. A request that is sent again within them changes nothing. */
const CLOCK_SECONDS = 600;
/** Milliseconds after which a member that has not answered is away. */
const ANSWER_MS = 6_000;

/** What members ask of each other, signed: `docs/design/formats.md`, section 10. */
export class Calls {
  /** Tells this start from earlier ones, after which the disk may have been another. */
  readonly start: string = randomUUID();
  readonly #roster: Roster;
  readonly #sign: NonNullable<GroupOptions["sign"]>;
  readonly #now: () => number;

  private constructor(roster: Roster, sign: NonNullable<GroupOptions["sign"]>, now: () => number) {
    this.#roster = roster;
    this.#sign = sign;
    this.#now = now;
  }

  /** Throws StorageError `STORAGE_BAD_INPUT` if the options do not sign for `self`. */
  static async open({ key, sign }: GroupOptions, roster: Roster, now: () => number): Promise<Calls> {
    const trial = memberDigest({ to: roster.self, name: "trial", time: 0, body: new Uint8Array() });
    try {
      const signer = sign ?? digestSigner(key ?? "");
      if (signerOfDigest(trial, await signer(trial)) === roster.self) return new Calls(roster, signer, now);
    } catch {
      // What was thrown may quote the key.
    }
    const hint = "Give the private key of that account as group.key, or a function group.sign that signs with it.";
    throw storageError("STORAGE_BAD_INPUT", `This validator cannot sign as ${roster.self}.`, undefined, hint);
  }

  /** A member's digests of shards; undefined if it does not answer. */
  compare(member: GroupMember, shards: readonly number[], signal: AbortSignal): Promise<string[] | undefined> {
    return this.#call(member, "compare", { start: this.start, shards }, shards.length, ANSWERS.compare, signal);
  }

  /** Asks a member to keep entries; undefined if it does not answer. */
  offer(member: GroupMember, entries: readonly Entry[], signal: AbortSignal): Promise<Answer[] | undefined> {
    return this.#call(member, "offer", { entries }, entries.length, ANSWERS.offer, signal);
  }

  /** The member that has sent a request. Throws StorageError `STORAGE_DENIED` if none has. */
  sender(name: string, headers: IncomingHttpHeaders, body: Uint8Array): GroupMember {
    const time = Number(headers[TIME_HEADER]);
    if (!(Math.abs(time - this.#now() / 1000) <= CLOCK_SECONDS)) {
      const message = `The request does not carry a time within ${CLOCK_SECONDS} s of this validator's clock.`;
      throw storageError("STORAGE_DENIED", message, undefined, "Set the clocks of both validators.");
    }
    const digest = memberDigest({ to: this.#roster.self, name, time, body });
    const member = this.#roster.find(signerOfDigest(digest, String(headers[SIGNATURE_HEADER])));
    if (member !== undefined) return member;
    const hint = "Both have to be on the list of validators, with the right account and address.";
    throw storageError(
      "STORAGE_DENIED",
      `No validator has signed this request for ${this.#roster.self}.`,
      undefined,
      hint,
    );
  }

  async #call<T>(
    member: GroupMember,
    name: string,
    request: object,
    count: number,
    schema: z.ZodMiniType<Answers<T>>,
    signal: AbortSignal,
  ): Promise<T[] | undefined> {
    const [body, time] = [Buffer.from(JSON.stringify(request)), Math.floor(this.#now() / 1000)];
    const signature = await this.#sign(memberDigest({ to: member.account, name, time, body }));
    const proof = { [TIME_HEADER]: `${time}`, [SIGNATURE_HEADER]: signature };
    const headers = { "content-type": "application/json", ...PROTOCOL_HEADERS, ...proof };
    try {
      const { start, answers } = await within(member.url, ANSWER_MS, signal, async (limited) => {
        const asked = { method: "POST", path: `v0/group/${name}`, body, headers, signal: limited } as const;
        const answer = await readJson(await send(member, asked));
        const mismatch = protocolMismatch(answer.protocol, { own: "this machine", peer: member.url });
        if (mismatch !== undefined) throw mismatchError(mismatch);
        const told = schema.safeParse(answer);
        if (told.data?.answers.length === count) return told.data;
        throw storageError("STORAGE_UNREACHABLE", `${member.url} does not answer as a validator.`, told.error);
      });
      this.#roster.answered(member, start);
      return answers;
    } catch (error) {
      signal.throwIfAborted();
      this.#roster.failed(member, error);
      return undefined;
    }
  }
}
