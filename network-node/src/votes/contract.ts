// The contract `Members`, as nodes and commands speak to it.
import { membersAbi } from "@conun/contracts";
import { type Address, type Client, ConunError, chainError, type Hex, type TxReceipt } from "@conun/sdk";
import { Interface, type Result } from "ethers";
import type { Rpc } from "../consensus/rpc.ts";
import { networkError } from "../errors.ts";
import { fromStruct, type MemberStruct, type Seat } from "../folder/seat.ts";
import type { Motion } from "./motion.ts";

export const MEMBERS: Interface = new Interface(membersAbi);

/** How a motion stands. */
export interface Tally {
  readonly id: Hex;
  readonly voters: readonly Address[];
  /** Votes that it still needs. */
  readonly missing: number;
}

export interface Invitation {
  readonly account: Address;
  /** Whose seat it takes; zero for a new one. */
  readonly replaces: Address;
  /** Its last second. */
  readonly until: number;
}

/** Not an estimate: which vote or answer decides, and so does all the work, is known only in the block. */
const GAS = 8_000_000n;

const LIST = "`conun network members` shows how things stand.";
const REFUSALS: Readonly<Record<string, (value: unknown) => readonly [what: string, hint: string]>> = {
  AlreadyInvited: (account) => [
    `${account} is invited already.`,
    "It joins the validator set when its node has caught up.",
  ],
  AlreadyLeaving: (account) => [`${account} is to leave already.`, LIST],
  AlreadyMember: (account) => [`${account} is a validator already.`, LIST],
  KeyUnfit: () => ["Another validator has this key for blocks.", "Make a new folder with `conun network join`."],
  LastMember: () => ["The last validator cannot leave.", "Add another one first, or just stop the node."],
  MotionOver: () => ["The motion has just ended without this vote.", LIST],
  MotionUnfit: () => ["That account cannot be a validator.", "Take the one that `conun network join` has printed."],
  NameTaken: () => ["Another validator has this name.", "Choose another `name` in member.toml, and start again."],
  NotInvited: (account) => [`${account} is not invited.`, "Ask the validators to vote again."],
  NotMember: (account) => [`${account} is not a validator.`, LIST],
  ProfileUnfit: () => ["An address has characters beyond ASCII.", "Correct `url` in member.toml, and start again."],
  SeatsFull: (seats) => [`All ${seats} validator slots are taken.`, "Replace a validator, or remove one first."],
};

/** Throws what the contract has refused as `MEMBERS_REFUSED`, with the error's name as `refusal` in its details. */
function explain(cause: unknown): never {
  const error = chainError(cause, "Asking the validators' contract");
  const data = error instanceof ConunError ? String(error.details.data ?? "") : "";
  const refusal = /^0x[\da-f]{8}/.test(data) ? MEMBERS.parseError(data) : null;
  const words = refusal && REFUSALS[refusal.name]?.(refusal.args.toArray()[0]);
  if (!refusal || !words) throw error;
  throw networkError("MEMBERS_REFUSED", words[0], { hint: words[1], cause, details: { refusal: refusal.name } });
}

/** Reads the contract at the newest block. */
export class MembersView {
  readonly #call: (data: string) => Promise<string>;

  static byRpc(rpc: Rpc, to: Address): MembersView {
    return new MembersView((data) => rpc.ask<string>("eth_call", { to, data }, "latest"));
  }

  static byClient({ provider }: Client, to: Address): MembersView {
    return new MembersView((data) => provider.call({ to, data }).catch(explain));
  }

  private constructor(call: (data: string) => Promise<string>) {
    this.#call = call;
  }

  async seats(): Promise<Seat[]> {
    return Array.from(await this.#read<MemberStruct[]>("members"), fromStruct);
  }

  /** @throws NetworkError `MEMBERS_REFUSED` for a motion that cannot be made. */
  async tallyOf(motion: Motion): Promise<Tally> {
    const { id, voters, missing } = await this.#read<Result>("tallyOf", motion);
    return { id, voters: [...voters], missing: Number(missing) };
  }

  async invitationOf(account: Address): Promise<Invitation | undefined> {
    const { replaces, until } = await this.#read<Result>("invitationOf", account);
    return until === 0n ? undefined : { account, replaces, until: Number(until) };
  }

  isLeaving(account: Address): Promise<boolean> {
    return this.#read("isLeaving", account);
  }

  isCalled(account: Address): Promise<boolean> {
    return this.#read("isCalled", account);
  }

  async #read<T>(name: string, ...args: readonly unknown[]): Promise<T> {
    return MEMBERS.decodeFunctionResult(name, await this.#call(MEMBERS.encodeFunctionData(name, args)))[0];
  }
}

/** A function of the contract with its arguments. */
export type MembersCall = readonly [name: "vote" | "withdraw" | "takeSeat" | "attend" | "publish", ...args: unknown[]];

/** Calls the contract at `to` in a transaction of a client that signs, and waits for its block. */
export function sendToMembers(client: Client, to: Address, call: MembersCall, signal: AbortSignal): Promise<TxReceipt> {
  const [kind, ...args] = call;
  const data = MEMBERS.encodeFunctionData(kind, args) as Hex;
  return (client.tx as NonNullable<Client["tx"]>).send({ to, data, kind }, { gasLimit: GAS, signal }).catch(explain);
}

/** Whether a vote was the one by which its motion has passed. */
export const hasPassed = ({ logs }: TxReceipt): boolean =>
  logs.some(({ topics }) => topics[0] === MEMBERS.getEvent("MotionPassed")?.topicHash);
