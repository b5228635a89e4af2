import { sleep } from "../../abort.ts";
import { getAssignment } from "../../client/actions/market/batches.ts";
import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import type { WriteOptions } from "../../client/write.ts";
import { paymentWithRoom } from "../../dispute/actions/bonds.ts";
import { collectDemand, demandChunk, getDemandStatus, timeoutDemand } from "../../dispute/actions/demands.ts";
import { type Demand, demandId } from "../../dispute/demand/demand.ts";
import { checkAnswer, type RevealedRoot, type ShownChunk } from "../../dispute/demand/demand-check.ts";
import { takeBackRest } from "../../dispute/demand/rest.ts";
import { getDisputeEvents } from "../../dispute/events.ts";
import { isContractError } from "../../errors/contracts.ts";
import { failure } from "../../errors/failure.ts";
import type { DemandKind } from "../../protocol/dispute.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Hex, type JobId, NOBODY } from "../../protocol/primitives.ts";
import { unlessDone } from "./late.ts";

/** Which bytes to have shown, and by whom. */
export interface ChunkOptions extends Pick<WriteOptions, "signal" | "maxFeePerGas"> {
  readonly batch: bigint;
  readonly slot: number;
  /** What the chunk is of; a task's output if left out. */
  readonly kind?: DemandKind | undefined;
  /** Position in the batch; zero for code, and then left out. */
  readonly position?: bigint | undefined;
  /** Number of the chunk of 4096 bytes; zero if left out. */
  readonly index?: number | undefined;
  /** Has the last word before anything is paid: wei of the chain's own coin for the answer, at most. What it throws ends the call. */
  readonly confirm?: ((payment: bigint) => Promise<void>) | undefined;
  /** Told while an answer is waited for: unix seconds until which it has to come. */
  readonly onWait?: ((until: number) => void) | undefined;
}

/** What a data request came to. */
export type RequestedData =
  | ShownChunk
  /** It was not shown, or the result was refuted for something else; what was paid for it came back. */
  | { readonly kind: "refuted" }
  /** Its resolver is disabled: nobody has to show anything any more, and what was paid came back. */
  | { readonly kind: "void" };

/**
 * Has the holder of a revealed result show a chunk, and waits for it. What was requested before, by anybody, is not paid
 * for again: its answer is read, or waited for.
 */
export async function requestData(
  client: Client,
  { jobId, spec }: { readonly jobId: JobId; readonly spec: JobSpec },
  { kind = "output", index = 0, confirm, onWait, ...options }: ChunkOptions,
): Promise<RequestedData> {
  // Whoever writes JavaScript may give numbers.
  const [batch, position] = [BigInt(options.batch), BigInt(options.position ?? 0)];
  const { slot, signal, maxFeePerGas } = options;
  const { resolver } = spec;
  if (resolver === NOBODY) throw invalid(`Job ${jobId} is a quorum job: it has no data requests.`);
  const held = await getAssignment(client, { jobId, batch, slot, signal });
  const asked: Demand = { jobId, batch, slot, turn: held.turn, kind, position, index };
  const write = { resolver, signal, maxFeePerGas };
  const id = demandId(client.chainId, resolver, asked);
  const isPaid = (await getDemandStatus(client, { id, resolver, signal })).state === "none";
  if (isPaid) {
    if (held.status !== "revealed") throw invalid(`Slot ${slot} of batch ${batch} holds no revealed result.`);
    const payment = await paymentWithRoom(client, write);
    await confirm?.(payment);
    await unlessDone(client, signal, {
      send: () => demandChunk(client, { ...asked, spec, payment, ...write }),
      isDone: async () => (await getDemandStatus(client, { id, resolver, signal })).state !== "none",
    });
  }
  const revealed = { root: held.commitmentOrRoot, totalSteps: held.steps };
  for (let told = false; ; told = true) {
    const { state, until } = await getDemandStatus(client, { id, resolver, signal });
    if (state !== "open") {
      const found = await endOf(client, asked, { id, spec, ...revealed }, signal);
      if (found !== undefined) {
        if (isPaid) await takeBackRest(client, write);
        return found;
      }
    }
    if (!told) onWait?.(until);
    if (state === "open" && (await chainTime(client, signal)) > until) {
      const isEnded = async () => (await getDemandStatus(client, { id, resolver, signal })).state !== "open";
      const ending = unlessDone(client, signal, {
        send: () => timeoutDemand(client, { asked, spec, ...write }),
        isDone: isEnded,
      });
      await ending.catch(async (error: unknown) => {
        // What was refuted otherwise is left to take back what was paid.
        if (!isContractError(error, "AssignmentNotRevealed", "TurnMismatch")) throw error;
        await unlessDone(client, signal, {
          send: () => collectDemand(client, { asked, ...write }),
          isDone: isEnded,
        });
      });
    }
    await sleep(Math.max(50, client.pollingMs), signal);
  }
}

const invalid = (message: string): Error => failure("ARGUMENT_INVALID", message);

/** What was shown, or how it ended without; undefined while a node does not know it yet. */
async function endOf(
  client: Client,
  asked: Demand,
  { id, spec, ...revealed }: RevealedRoot & { readonly id: Hex; readonly spec: JobSpec },
  signal: AbortSignal | undefined,
): Promise<RequestedData | undefined> {
  const names = ["ChunkShown", "DemandEnded"] as const;
  for await (const { events } of getDisputeEvents(client, { resolver: spec.resolver, id, names, signal })) {
    for (const event of events) {
      if (event.name === "ChunkShown") return checkAnswer(asked, spec, revealed, event.shown);
      if (event.name === "DemandEnded") return { kind: event.ending === "cancelled" ? "void" : "refuted" };
    }
  }
  return undefined;
}
