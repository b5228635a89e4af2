import type { DatabaseSync } from "node:sqlite";
import { type Client, chainError, createClient, type Hex, silenceOf } from "@conun/sdk";
import type { ClientDeployment, NetworkMoney, RpcSource, TxRecord, TxStatusEvent } from "@conun/sdk/internal";
import { throughOutage } from "@conun/sdk/internal";
import type { MemberNotice } from "@conun/sdk/internal/pools";
import type { Signer } from "ethers";
import type { Logger } from "pino";
import { beginChain } from "../store/chain-mark.ts";
import { sqliteTxStore } from "../store/tx-store.ts";
import { withoutLimit } from "./outages.ts";
import { tellTransaction } from "./transaction-log.ts";

export interface ConnectParts {
  readonly rpc: RpcSource;
  readonly deployment?: ClientDeployment | undefined;
  readonly money?: NetworkMoney | undefined;
  readonly operator: Signer;
  readonly database: DatabaseSync;
  /** See {@link sqliteTxStore}. */
  readonly confirmed: () => Promise<void>;
  readonly journalFile: string;
  /** In wei. */
  readonly maxFeePerGas: bigint;
  /** Hears what becomes of transactions. */
  readonly onTransaction: (event: TxStatusEvent) => void;
  readonly log: Logger;
}

/**
 * Connects to the chain, again and again until it answers, and sees to it that the journal is about this one.
 *
 * @throws WorkerError JOURNAL_OF_OTHER_CHAIN, and what `createClient` throws but for silence.
 */
export async function connect(parts: ConnectParts, signal: AbortSignal): Promise<Client> {
  const { confirmed, database, deployment, log, maxFeePerGas, money, onTransaction, operator: signer, rpc } = parts;
  const onStatus = (event: TxStatusEvent) => {
    onTransaction(event);
    tellTransaction(event, log);
  };
  const onNotice = ({ kind, url, message }: MemberNotice) => log.warn({ member: new URL(url).origin, kind }, message);
  return throughOutage(
    async () => {
      await checkChain(parts, signal);
      const onForgotten = (record: TxRecord) => tellTransaction({ type: "forgotten", record }, log);
      const tx = { store: sqliteTxStore(database, confirmed), maxFeePerGas, onStatus, onForgotten };
      return createClient({ rpc, signer, deployment, money, tx, pool: { onNotice, headersOnly: true }, signal });
    },
    signal,
    withoutLimit(log),
  );
}

/** Before anything of the journal is taken up. */
async function checkChain(parts: ConnectParts, signal: AbortSignal): Promise<void> {
  const { database, deployment, journalFile, log, rpc } = parts;
  const reader = await createClient({ rpc, deployment, signal });
  try {
    const first = await reader.provider.getBlock(0).catch((error: unknown) => {
      if (silenceOf(error) === "pruned") return null;
      throw chainError(error, "Reading the first block");
    });
    const genesis = (first?.hash ?? undefined) as Hex | undefined;
    const aside = await beginChain(database, journalFile, { chainId: reader.chainId, genesis });
    if (aside !== undefined) log.warn({ aside }, "the local network was recreated: starting a new journal");
  } finally {
    await reader.close();
  }
}
