import { getBytes } from "ethers";
import { networkError } from "../errors.ts";
import type { Logger } from "../log.ts";
import type { Application, SeatChange } from "./abci.ts";
import type { ChainClock } from "./clock.ts";
import type { Execution } from "./execution.ts";
import { type Head, headOf } from "./head.ts";
import { decodeProposal, encodeProposal, hasLogs, type Payload, type Proposal } from "./payload.ts";
import { SEAT_CHANGED, type SeatLog, seatChanges } from "./seats.ts";
import { isWakeFor } from "./waker.ts";

export interface ApplicationOptions {
  /** Hash of block 0. */
  readonly origin: string;
  readonly head: Head;
  /** Address of the contract `Members`. */
  readonly members: string;
  /** Called before this member builds a block; says who is paid for it. */
  readonly prepare: () => Promise<string>;
  readonly onBlock: (head: Head, transactions: number) => void;
}

interface Modules {
  readonly execution: Execution;
  readonly clock: ChainClock;
  readonly logger: Logger;
}

/** geth accepts 8 MiB (EIP-7934), and would close its connection on a far larger proposal. */
const MAX_PROPOSAL_BYTES = 10 * 2 ** 20;

/** Has CometBFT decide on blocks that geth builds and executes. Block `n` of the one is block `n` of the other. */
export class ChainApplication implements Application {
  readonly appHash: Uint8Array;
  readonly #options: ApplicationOptions;
  readonly #modules: Modules;
  #head: Head;
  /** The proposal that geth executed last, as it came. */
  #executed: Uint8Array | undefined;
  #decided: Payload | undefined;

  constructor(options: ApplicationOptions, modules: Modules) {
    this.appHash = getBytes(options.origin);
    this.#options = options;
    this.#modules = modules;
    this.#head = options.head;
  }

  height(): number {
    return this.#head.number;
  }

  wants(transaction: Uint8Array): boolean {
    return isWakeFor(transaction, this.#head.number + 1);
  }

  async propose(): Promise<Uint8Array> {
    const { execution, clock } = this.#modules;
    const maker = await this.#options.prepare();
    await new Promise((resolve) => setTimeout(resolve, clock.wait() * 1000));
    return encodeProposal(await execution.build(this.#head, clock.propose(), maker));
  }

  async judge(block: Uint8Array): Promise<boolean> {
    const fault = await this.#faultOf(block);
    if (fault === undefined) this.#executed = block;
    else this.#modules.logger.warn("a proposed block was refused", { block: this.#head.number + 1, fault });
    return fault === undefined;
  }

  async finalize(block: Uint8Array): Promise<readonly SeatChange[]> {
    const { execution } = this.#modules;
    const proposal = decodeProposal(block, this.#head);
    const isExecuted = this.#executed !== undefined && Buffer.compare(this.#executed, block) === 0;
    const fault = isExecuted ? undefined : await execution.execute(proposal);
    if (fault !== undefined) {
      throw networkError("ENGINE_FAILED", `geth refuses block ${this.#head.number + 1}, which is decided: ${fault}`);
    }
    const { payload } = proposal;
    this.#decided = payload;
    if (!hasLogs(payload)) return [];
    // By events, not by a call: after a crash geth knows blocks whose state it has lost.
    const filter = { blockHash: payload.blockHash, address: this.#options.members, topics: [SEAT_CHANGED] };
    const readLogs = (): Promise<SeatLog[]> => execution.rpc.ask("eth_getLogs", filter);
    const logs = await readLogs().catch(async () => {
      // geth accepts a block before it has written it. It answers a repeated payload only after that write.
      await execution.execute(proposal);
      return readLogs();
    });
    return seatChanges(logs);
  }

  async commit(): Promise<void> {
    const payload = this.#decided as Payload;
    await this.#modules.execution.finalize(payload.blockHash);
    // Several blocks follow one with transactions in any case (see Waker), so a busy chain needs no notices.
    await this.#modules.execution.watchPool(payload.transactions.length === 0);
    this.#head = headOf({
      ...payload,
      hash: payload.blockHash,
      number: payload.blockNumber,
      miner: payload.feeRecipient,
    });
    this.#executed = undefined;
    this.#modules.clock.advance(this.#head.time, payload.transactions.length === 0);
    this.#options.onBlock(this.#head, payload.transactions.length);
  }

  async #faultOf(block: Uint8Array): Promise<string | undefined> {
    if (block.length > MAX_PROPOSAL_BYTES) return `it has more than ${MAX_PROPOSAL_BYTES} bytes`;
    let proposal: Proposal;
    try {
      proposal = decodeProposal(block, this.#head);
    } catch {
      return "it cannot be read";
    }
    // Only a vote, not a rule of validity: a block with blobs that was decided all the same is executed.
    if (proposal.blobHashes.length > 0) return "it has blob transactions";
    const time = Number(proposal.payload.timestamp);
    if (!this.#modules.clock.accepts(time)) return `its time, ${time}, does not fit this machine's clock`;
    return this.#modules.execution.execute(proposal);
  }
}
