import { iJobMarketAbi } from "@conun/contracts/internal";
import { streamKeyOf } from "@conun/sdk/internal/pools";
import { STATEMENT_PROGRAM } from "@conun/sdk/internal/scheduler";
import { dataSlice, Interface, toQuantity, zeroPadValue } from "ethers";
import type { Rpc } from "../consensus/rpc.ts";
import { SEAT_CHANGED } from "../consensus/seats.ts";
import type { OwnDeployment } from "../folder/genesis.ts";
import { LIMITS } from "../gateway/limits.ts";
import type { Ledger } from "./ledger.ts";
import { type AccessRecord, MARKER, recordIn, TOKEN } from "./records.ts";

export const MARKET: Interface = new Interface(iJobMarketAbi);
/** The current market and those that upgrades have replaced, in lower case. */
export const marketsOf = ({ market, previous = [] }: OwnDeployment): string[] =>
  [market, ...previous.map((one) => one.market)].map((address) => address.toLowerCase());

const topicOf = (contract: Interface, event: string): string => contract.getEvent(event)?.topicHash as string;
const [APPROVAL, TRANSFER] = [topicOf(TOKEN, "Approval"), topicOf(TOKEN, "Transfer")];
const JOB_POSTED = topicOf(MARKET, "JobPosted");
const PAYMENTS = [JOB_POSTED, topicOf(MARKET, "JobFunded"), topicOf(MARKET, "JobRefunded")];
const ROUTINE: readonly AccessRecord["kind"][] = ["account", "grant", "profile"];
/** Blocks per query once a network has users, so that a busy market's events fit in one response. */
const BUSY_BLOCKS = 500;

export interface Log {
  readonly topics: readonly [string, string, string];
  readonly data: string;
  readonly blockNumber: string;
  readonly blockTimestamp?: string;
  readonly logIndex: string;
  readonly transactionHash: string;
}
export type Ask = Rpc["ask"];

/** Whether a log is the posting of one of the scheduler's jobs. */
export const isStatementPosting = (log: Log): boolean =>
  log.topics[0] === JOB_POSTED && MARKET.parseLog(log)?.args.spec.programId === STATEMENT_PROGRAM;

const addressIn = (topic: string): string => dataSlice(topic, 12);
const inOrder = (a: Log, b: Log): number =>
  Number(a.blockNumber) - Number(b.blockNumber) || Number(a.logIndex) - Number(b.logIndex);

/**
 * Brings a ledger up to a block. Each range is fetched completely before it is applied, so a failure changes nothing.
 *
 * @returns Whether the network was closed or opened, or a user's terms changed.
 */
export async function readLedger(ledger: Ledger, ask: Ask, deployment: OwnDeployment, head: number): Promise<boolean> {
  const { state } = ledger;
  let isChanged = false;
  while (state.next <= head) {
    let last = Math.min(head, state.next + (state.users.size > 0 ? BUSY_BLOCKS : LIMITS.logBlocks) - 1);
    const logs = (address: string | string[], ...topics: unknown[]) =>
      ask<Log[]>("eth_getLogs", { address, topics, fromBlock: toQuantity(state.next), toBlock: toQuantity(last) });
    let seats = await logs(deployment.members, SEAT_CHANGED);
    const signers = [...state.validators].map((account) => zeroPadValue(account, 32));
    const senders = [...new Set([...signers, ...seats.map(({ topics }) => topics[1])])];
    let carriers = await logs(deployment.token, APPROVAL, senders, zeroPadValue(MARKER, 32));
    let payments: Log[] = [];
    let posting: Log | undefined;
    if (state.users.size === 0 && carriers[0] !== undefined) {
      // The blocks after the first record are read in shorter ranges.
      last = Number(carriers[0].blockNumber);
      [seats, carriers] = [seats.filter(upTo(last)), carriers.filter(upTo(last))];
    } else if (state.users.size > 0) {
      carriers = [...carriers, ...(await logs(deployment.token, TRANSFER, senders))];
      const accounts = new Set(state.accounts.keys());
      const all = await logs(marketsOf(deployment), PAYMENTS);
      payments = carriers.length > 0 ? all : all.filter(({ topics }) => accounts.has(addressIn(topics[2])));
      posting = all.findLast((log) => log.topics[0] === JOB_POSTED && !isStatementPosting(log));
    }

    const steps: (() => void)[] = [];
    for (const log of [...seats, ...carriers, ...payments].sort(inOrder)) {
      const [topic, first, second] = log.topics;
      const ms = await msOf(ask, log);
      if (topic === SEAT_CHANGED) {
        steps.push(() => state.validators[BigInt(log.data) === 0n ? "delete" : "add"](addressIn(first)));
      } else if (PAYMENTS.includes(topic)) {
        const { name, args } = MARKET.parseLog(log) as NonNullable<ReturnType<Interface["parseLog"]>>;
        const [payer, isNew] = [addressIn(second), name === "JobPosted"];
        const amount: bigint = isNew ? args.spec.budget : args.amount;
        const stream = isNew ? streamKeyOf(args.spec) : undefined;
        if (name === "JobRefunded") steps.push(() => ledger.refund(first, payer, amount));
        else steps.push(() => ledger.charge(first, payer, { amount, ms, isNew, stream }));
      } else {
        const { from, to, input } = await ask<Record<string, string>>("eth_getTransactionByHash", log.transactionHash);
        // A permit or a transferFrom names a validator in the event, but somebody else wrote the calldata.
        const isOwn = from?.toLowerCase() === addressIn(first) && to?.toLowerCase() === deployment.token.toLowerCase();
        const record = isOwn ? recordIn(input as string) : undefined;
        if (record === undefined) continue;
        isChanged ||= !ROUTINE.includes(record.kind);
        steps.push(() => state.validators.has(addressIn(first)) && ledger.apply(record, BigInt(log.data), ms));
      }
    }
    for (const step of steps) step();
    if (posting !== undefined) state.lastPosting = Number(posting.blockNumber);
    state.next = last + 1;
  }
  return isChanged;
}

const upTo = (block: number) => (log: Log) => Number(log.blockNumber) <= block;

/** The time of a log's block. */
export const msOf = async (ask: Ask, log: Log): Promise<number> =>
  1000 * Number(log.blockTimestamp ?? (await timeOf(ask, log.blockNumber)));

const timeOf = async (ask: Ask, block: string): Promise<string> =>
  (await ask<{ timestamp: string }>("eth_getBlockByNumber", block, false)).timestamp;
