import { X402_ADDRESSES } from "@conun/contracts";
import { payAddressesOf } from "@conun/contracts/internal";
import { type Address, type Client, CON, formatCon, getBalance } from "@conun/sdk";
import type { AllowanceGrant } from "@conun/sdk/internal";
import { MAX_MACHINES, min, protocolMismatch, threadHoursFigure, threadHoursText } from "@conun/sdk/internal";
import { accountStatement, JOIN_METHOD, MACHINE_GAS_CON, PROFILE_METHOD, STOP_METHOD } from "@conun/sdk/internal/pools";
import { ALLOWANCE_METHOD } from "@conun/sdk/protocol";
import { type FunctionFragment, keccak256, Transaction, toQuantity } from "ethers";
import pLimit, { type LimitFunction } from "p-limit";
import { z } from "zod";
import { type Call, CODES, Refusal } from "../gateway/calls.ts";
import type { Access, Standing } from "./access.ts";
import { advanceFor, jobAllowance } from "./advance.ts";
import { denied } from "./denied.ts";
import { stopRecordOf } from "./job-stop.ts";
import { totalOf, type User } from "./ledger.ts";
import { joinMachine, profileRecordOf } from "./machine-join.ts";
import { periodOf, renewalText } from "./periods.ts";
import { MARKET, marketsOf } from "./read-ledger.ts";
import { type AccessRecord, PEER_ID, sendRecord } from "./records.ts";
import { signerOf } from "./signer.ts";

/** Wei for gas and challenge bonds: in one grant, in one period, and with the stake of a worker or of a machine. */
const GAS = { grant: CON, period: 10n * CON, worker: 2n * CON, machine: BigInt(MACHINE_GAS_CON + 2) * CON } as const;
/** Accounts, followers and stops that a validator records for one user in an hour; it pays their gas. */
const RECORDS = { count: 200, ms: 3_600_000 } as const;
/** Milliseconds in which an admitted transaction reaches geth. */
const ARRIVAL_MS = 45_000;
/** A validator that could not pay so many advances keeps its CON for jobs that need it. */
const ADVANCES_KEPT = 100n;
const SET_CODE_TYPE = 4;

const allowanceParams = z.tuple([
  z.object({
    account: z.string().regex(/^0x[\da-f]{40}$/i),
    purpose: z.enum(["job", "stake", "gas"]),
    amount: z.string().regex(/^0x[\da-f]{1,24}$/i),
    dryRun: z.boolean().optional(),
    signature: z.string().optional(),
  }),
]);
const followParams = z.tuple([z.string().regex(PEER_ID)]);

/** A payment that was admitted here, and is not in the ledger yet. */
interface Reservation {
  readonly from: string;
  readonly nonce: number;
  readonly hash: string;
  readonly amount: bigint;
  readonly at: number;
}

interface Pending {
  readonly inTurn: LimitFunction;
  reservations: Reservation[];
  recordedAt: number[];
}

const ONLY_WORK = "An invitation for machines can only run workers.";

export const raising = (option: string): string =>
  `The network's administrator can raise it with \`conun network quota NAME ${option}\`.`;

/** Enforces users' compute quotas on the transactions that enter here, and sends them the CON that the quotas allow. */
export class ComputeQuota {
  readonly #access: Access;
  readonly #client: () => Promise<Client>;
  readonly #pending = new Map<string, Pending>();

  /** @param client Signs with the validator's account. */
  constructor(access: Access, client: () => Promise<Client>) {
    this.#access = access;
    this.#client = client;
  }

  /**
   * Admits a signed transaction. Only those that pay for jobs count against a quota.
   *
   * @param protocol The request's protocol header.
   * @throws Refusal
   */
  async admit(raw: unknown, caller: Standing, protocol: unknown): Promise<void> {
    const access = this.#access;
    if (!access.isClosed) return;
    const tx = parsed(raw);
    const to = tx.to?.toLowerCase();
    const call = marketsOf(access.deployment).includes(to ?? "") ? marketCallOf(tx.data) : undefined;
    if (caller.user !== undefined) await this.#requireAllowed(caller.user, tx, call?.name);
    if (call?.name.startsWith("claim")) requireSameProtocol(protocol);
    if (call?.amount === undefined) return;
    const from = senderOf(tx);
    // A validator's relay posts the segments of long runs from their users' accounts.
    const user = caller.user ?? access.ledger.state.accounts.get(from);
    if (user === undefined) return;
    if (user.machines !== undefined) throw denied(ONLY_WORK);
    const [amount, { nonce }, hash] = [call.amount, tx, keccak256(raw as string)];
    await this.#inTurn(user, async (pending) => {
      // It may have come through another validator, and be counted already.
      if ((await access.ask("eth_getTransactionByHash", hash)) !== null) return;
      await this.#requireRoom(user, pending, amount, (other) => other.from !== from || other.nonce !== nonce);
      await this.#bind(user, pending, from);
      pending.reservations = pending.reservations.filter((other) => other.hash !== hash);
      pending.reservations.push({ from, nonce, hash, amount, at: access.now() });
    });
  }

  /** Has an account's jobs count against a user from now on. @throws Refusal */
  bind(user: User, account: string): Promise<void> {
    return this.#inTurn(user, (pending) => this.#bind(user, pending, account.toLowerCase()));
  }

  /** Answers the methods for which this validator sends records. Without a user, as on an open network, they do nothing. @throws Refusal */
  async answer({ method, params }: Call, { user, machine }: Standing, protocol: unknown): Promise<object> {
    if (user === undefined) return {};
    if (method === ALLOWANCE_METHOD) {
      const [request] = allowanceParams.safeParse(params).data ?? [];
      if (request === undefined) throw new Refusal(CODES.params, "an allowance has account, purpose and amount");
      if (request.purpose === "job") requireSameProtocol(protocol);
      const isForWork = request.purpose !== "job" && machine !== undefined;
      if (user.machines !== undefined && !isForWork) throw denied(`${ONLY_WORK} Use \`conun-worker join\`.`);
      if (request.signature !== undefined && !request.dryRun)
        await this.#bindSigner(user, request.account, request.signature);
      return this.#inTurn(user, (pending) => this.#grant(user, pending, request, machine?.owner));
    }
    if (method === JOIN_METHOD) {
      if (machine !== undefined) throw denied("This is one machine's own secret. Join with the invitation.");
      return this.#inTurn(user, (pending) =>
        joinMachine(this.#access, { user, params }, (record) => this.#record(pending, record)),
      );
    }
    if (method === PROFILE_METHOD) {
      if (machine === undefined) throw denied("Only a machine that has joined the network has a profile there.");
      await this.#inTurn(user, async (pending) => {
        const record = profileRecordOf(machine, params);
        if (record !== undefined) await this.#record(pending, record);
      });
      return {};
    }
    if (user.machines !== undefined) throw denied(ONLY_WORK);
    if (method === STOP_METHOD) {
      await this.#inTurn(user, async (pending) =>
        this.#record(pending, await stopRecordOf(this.#access, await this.#client(), user, params)),
      );
      return {};
    }
    const [peer] = followParams.safeParse(params).data ?? [];
    if (peer === undefined) throw new Refusal(CODES.params, "a node id has 40 hexadecimal digits");
    await this.#inTurn(user, (pending) => this.#follow(user, pending, peer));
    return {};
  }

  async #bindSigner(user: User, account: string, signature: string): Promise<void> {
    const signer = signerOf(accountStatement(this.#access.deployment.chainId, user.name), signature);
    if (signer !== account.toLowerCase()) throw new Refusal(CODES.params, "invalid signature");
    await this.bind(user, account);
  }

  #inTurn<T>({ name }: User, work: (pending: Pending) => Promise<T>): Promise<T> {
    const pending = this.#pending.get(name) ?? { inTurn: pLimit(1), reservations: [], recordedAt: [] };
    this.#pending.set(name, pending);
    return pending.inTurn(async () => {
      if (!(await this.#access.sync())) throw new Error("the chain is not available");
      return work(pending);
    });
  }

  async #requireAllowed(user: User, tx: Transaction, marketCall: string | undefined): Promise<void> {
    if (marketCall?.startsWith("claim")) this.#requireRoomForOutputs(user);
    if (user.compute === null) return;
    // Other code could post jobs that are not seen here.
    const isPlain =
      tx.to !== null &&
      ((await this.#isOwn(tx.to)) || (await this.#access.ask("eth_getCode", tx.to, "latest")) === "0x");
    if (!isPlain || tx.type === SET_CODE_TYPE) {
      throw denied("An invitation with a compute quota can use only the network's own contracts.");
    }
  }

  /** A worker that cannot upload its outputs loses stake, so it is stopped before it claims. */
  #requireRoomForOutputs({ name, stake, outputs, per }: User): void {
    if (stake === null) throw denied("This invitation does not allow workers.");
    const period = periodOf(per, this.#access.now());
    if (outputs == null || this.#access.uploads.totalOf(name, period).outputBytes < outputs) return;
    throw denied(
      `The output quota of ${outputs} bytes per ${per} is used up. ${renewalText(period)} ${raising("--output-quota")}`,
    );
  }

  /** Whether an address is one of the network's own contracts. */
  async #isOwn(to: string): Promise<boolean> {
    const { deployment, ask } = this.#access;
    // It makes any call for anybody.
    const { multicall: _, ...x402 } = X402_ADDRESSES;
    const tables = [
      deployment,
      deployment.vaults ?? {},
      ...(deployment.previous ?? []),
      payAddressesOf(deployment),
      x402,
    ];
    const is = (address: unknown): boolean => String(address).toLowerCase() === to.toLowerCase();
    if (tables.flatMap(Object.values).some(is)) return true;
    // Only a market knows its pools; one of version 1 has none.
    const data = MARKET.encodeFunctionData("pools");
    const asking = marketsOf(deployment).map((market) =>
      ask<string>("eth_call", { to: market, data }, "latest").catch(() => ""),
    );
    return (await Promise.all(asking)).some((word) => is(`0x${word.slice(-40)}`));
  }

  /** @returns What is left of the compute quota before that amount; undefined if there is none. */
  async #requireRoom(
    user: User,
    pending: Pending,
    amount: bigint,
    counts = (_: Reservation) => true,
  ): Promise<bigint | undefined> {
    const { ask, ledger, now } = this.#access;
    const period = periodOf(user.per, now());
    // Read together, so that a payment is either in the total or still reserved.
    const [block, spent] = [toQuantity(ledger.state.next - 1), this.#access.computeUsedBy(user, period)];
    const open = new Map<string, bigint>();
    for (const one of pending.reservations) {
      const isMined = Number(await ask("eth_getTransactionCount", one.from, block)) > one.nonce;
      const isLost = now() - one.at > ARRIVAL_MS && (await ask("eth_getTransactionByHash", one.hash)) === null;
      // Of several with one nonce, only one can be mined.
      const key = `${one.from} ${one.nonce}`;
      if (isMined || isLost) pending.reservations = pending.reservations.filter((other) => other !== one);
      else if (counts(one) && one.amount > (open.get(key) ?? 0n)) open.set(key, one.amount);
    }
    if (user.compute === null) return undefined;
    const used = [...open.values()].reduce((sum, reserved) => sum + reserved, spent);
    const left = used < BigInt(user.compute) ? BigInt(user.compute) - used : 0n;
    if (amount <= left) return left;
    const quota = BigInt(user.compute);
    const [needed, rest, all] =
      ledger.state.pool === undefined
        ? [`${formatCon(amount)} CON`, formatCon(left), `${formatCon(quota)} CON`]
        : [threadHoursText(amount, "ceil"), threadHoursFigure(left, "floor"), threadHoursText(quota)];
    throw denied(
      `This needs ${needed}, but ${rest} of the compute quota of ${all} per ${user.per} are left. ${renewalText(period)} ${raising("--compute")}`,
    );
  }

  /** @param owner Of the machine that asks. */
  async #grant(
    user: User,
    pending: Pending,
    request: z.output<typeof allowanceParams>[0],
    owner: string | undefined,
  ): Promise<AllowanceGrant> {
    const { account, purpose } = request;
    const [client, period] = [await this.#client(), periodOf(user.per, this.#access.now())];
    const balance = await getBalance(client, { address: account as Address });
    const machine = this.#access.ledger.state.machines.get(owner ?? "");
    const drawn = purpose === "stake" ? (machine?.staked ?? totalOf(user, purpose)) : totalOf(user, purpose, period);
    let amount = GAS.grant;
    let advance = 0n;
    let limit = GAS.period * BigInt(user.machines ?? 1);
    if (purpose === "job") {
      const left = await this.#requireRoom(user, pending, BigInt(request.amount));
      if (left === undefined || user.compute === null) return {};
      const quota = BigInt(user.compute);
      [amount, limit] = [BigInt(request.amount) - balance, jobAllowance(user, quota, period)];
      const fundable = drawn < limit ? balance + limit - drawn : balance;
      if (amount <= 0n) return { available: toQuantity(min(left, fundable)) };
      const totals = { sent: drawn + amount, used: quota - left + BigInt(request.amount) };
      if (this.#access.ledger.state.pool !== undefined) advance = advanceFor(quota, totals);
    } else if (purpose === "stake") {
      if (user.stake === null) throw denied("This invitation does not allow workers.");
      const gas = machine === undefined ? GAS.worker : GAS.machine;
      amount = BigInt(request.amount) + gas - balance;
      limit = BigInt(user.stake) + gas;
    }
    if (amount <= 0n) return {};
    if (drawn + amount > limit) {
      const renewal = purpose === "stake" ? "" : ` ${renewalText(period)}`;
      throw denied(
        `${formatCon(drawn)} CON of the invitation's ${purpose} allowance of ${formatCon(limit)} CON were sent already, and ${formatCon(amount)} more are needed.${renewal}`,
      );
    }
    if (request.dryRun) return { wouldSend: true };
    const own = await getBalance(client, { address: client.address as Address });
    if (own < amount + ADVANCES_KEPT * advance) advance = 0n;
    if (own < amount) {
      // With this code, clients ask the next validator.
      throw new Refusal(CODES.down, "allowances are temporarily unavailable: this validator's account is out of CON");
    }
    const { hash } = await sendRecord(
      client,
      { kind: "grant", name: user.name, purpose, owner, advance: String(advance) },
      { transfer: [account, amount + advance] },
    );
    return { hash };
  }

  /** A follower cannot be exchanged, because every validator restarts its chain to drop the old one. */
  async #follow({ name, follower }: User, pending: Pending, peer: string): Promise<void> {
    if (follower === peer) return;
    if (follower !== undefined) {
      throw denied(
        `Another node has joined with this invitation. Ask for a new one: conun network invite ${name} --replace`,
      );
    }
    await this.#record(pending, { kind: "follower", name, peer });
  }

  async #bind(user: User, pending: Pending, account: string): Promise<void> {
    if (user.machines !== undefined) throw denied(ONLY_WORK);
    if (this.#access.ledger.state.accounts.get(account) === user) return;
    await this.#record(pending, { kind: "account", name: user.name, account });
  }

  async #record(pending: Pending, record: AccessRecord): Promise<void> {
    const now = this.#access.now();
    pending.recordedAt = pending.recordedAt.filter((at) => now - at < RECORDS.ms);
    const isOfMachine = record.kind === "machine" || record.kind === "profile";
    // Each machine joins, and then records its profile.
    const most = RECORDS.count + (isOfMachine ? 2 * MAX_MACHINES : 0);
    if (pending.recordedAt.length >= most) {
      const ofUser = record.kind === "stop" ? `stop ${most} jobs` : `use ${most} new accounts`;
      throw denied(`An invitation can ${isOfMachine ? `change its machines ${most} times` : ofUser} an hour.`);
    }
    pending.recordedAt.push(now);
    await sendRecord(await this.#client(), record);
  }
}

/** Only claims and jobs' budgets are checked, so a program of any release can commit, reveal, defend and withdraw. */
function requireSameProtocol(protocol: unknown): void {
  const mismatch = protocolMismatch(protocol, { own: "the validator", peer: "this machine" });
  if (mismatch !== undefined) throw denied(mismatch);
}

function parsed(raw: unknown): Transaction {
  try {
    return Transaction.from(typeof raw === "string" ? raw : "");
  } catch {
    throw new Refusal(CODES.params, "invalid transaction");
  }
}

function senderOf(tx: Transaction): string {
  try {
    return (tx.from as string).toLowerCase();
  } catch {
    throw new Refusal(CODES.params, "invalid sender");
  }
}

/** By selector. ethers would hash every function's signature for each search. */
const MARKET_FUNCTIONS = new Map<string, FunctionFragment>();
MARKET.forEachFunction((one) => MARKET_FUNCTIONS.set(one.selector, one));

/** The market's function that calldata names, and the wei that it adds to a job's budget. */
function marketCallOf(data: string): { name: string; amount?: bigint } | undefined {
  const called = MARKET_FUNCTIONS.get(data.slice(0, 10).toLowerCase());
  if (called === undefined) return undefined;
  const { name } = called;
  if (!/^(post|fund$)/.test(name)) return { name };
  try {
    const args = MARKET.decodeFunctionData(called, data);
    return { name, amount: name === "fund" ? args[1] : args[0].budget };
  } catch {
    throw new Refusal(CODES.params, `invalid transaction: malformed arguments of ${name}`);
  }
}
