import { sleep } from "../../abort.ts";
import { getAssignment } from "../../client/actions/market/batches.ts";
import type { Client } from "../../client/client.ts";
import { EventReader } from "../../client/events/reader.ts";
import { contractEvents } from "../../client/events/source.ts";
import { readContract } from "../../client/read.ts";
import { chainTime } from "../../client/time.ts";
import { signing, type WriteOptions } from "../../client/write.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { gasPriceOf, paymentWithRoom } from "../../dispute/actions/bonds.ts";
import type { Called } from "../../dispute/actions/call.ts";
import {
  cancelDemand,
  closeDemand,
  collectDemand,
  demandChunk,
  demandChunks,
  timeoutDemand,
} from "../../dispute/actions/demands.ts";
import { resolverGas } from "../../dispute/actions/gas.ts";
import { spareIndex } from "../../dispute/demand/demand.ts";
import { takeBackRest } from "../../dispute/demand/rest.ts";
import { type Run, ShownOutputs } from "../../dispute/demand/shown-outputs.ts";
import { resolverAt } from "../../dispute/events.ts";
import { demandGasOf } from "../../dispute/game/cost.ts";
import { isContractError } from "../../errors/contracts.ts";
import { failure } from "../../errors/failure.ts";
import { sum } from "../../protocol/amounts.ts";
import { current } from "../../protocol/batch.ts";
import type { AssignmentRef } from "../../protocol/dispute.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { StorageError } from "../../storage/errors.ts";
import type { Storages } from "../../storage/storages.ts";
import { fetchResults } from "./fetch-results.ts";
import { isUnexplained } from "./late.ts";
import { type Candidate, candidatesOf, Places, type TaskResult, taskResults } from "./outputs.ts";

/** How much having outputs shown may cost. */
export interface RequestOutputsOptions extends Pick<WriteOptions, "signal" | "maxFeePerGas"> {
  /** Wei of the chain's own coin that answers and own transactions may take in all. */
  readonly maxCoins: bigint;
  /** Told when the number of chunks that wait for their answer changes; the last one is due at `until`, unix seconds. */
  readonly onWait?: ((open: number, until: number) => void) | undefined;
}

/** Why the outputs of a batch were not shown. */
export type Unshown =
  /** Its result is refuted, for that or otherwise: it is not paid, and others compute the batch. */
  | "refuted"
  /** Its window was over before they were asked for, or nobody judges it any more. */
  | "late"
  /** `maxCoins` does not reach. */
  | "coins";

/** What asking for all outputs that no storage serves came to. */
export interface RequestedOutputs {
  /** Of all batches that have a result: from storage, or from the chain. */
  readonly results: readonly TaskResult[];
  readonly unshown: readonly { readonly batch: bigint; readonly reason: Unshown }[];
  /** Wei of the chain's own coin that it took at most. */
  readonly spent: bigint;
}

/** A result that no storage serves. */
interface Lacking {
  readonly candidate: Candidate;
  readonly ref: AssignmentRef;
  readonly shown: ShownOutputs;
  /** Why not all is shown, unless it is too late. */
  reason?: Unshown | undefined;
  /** Its window is over. */
  isLate?: true;
  /** It was seen not to stand any more, or to have no judge. */
  isOver?: true;
}

/** A transaction that asks for so many chunks. */
interface Ask {
  readonly chunks: number;
  readonly send: (payment: bigint) => Promise<Called>;
}

/** Chunks in one transaction: some four million gas. */
const RUN_CHUNKS = 128;
const AT_ONCE = 16;

/** Others were quicker, or time went by: the next look at the chain tells what holds now. */
const OVERTAKEN = [
  ...["DemandMade", "DemandsFull", "DemandExpired", "DemandStateWrong", "DemandRuns", "DemandNotRefuted"],
  ...["AssignmentNotRevealed", "TurnMismatch", "ResolverVoid", "BondTooSmall"],
] as const;

/**
 * Has all outputs of a job's results shown on the chain that no storage serves, and waits for them. It keeps nothing: what
 * was shown before, to anybody, is read and not paid for again.
 */
export async function requestOutputs(
  client: Client,
  state: JobState,
  storages: Storages,
  options: RequestOutputsOptions,
): Promise<RequestedOutputs> {
  const { jobId, spec } = state;
  const { signal } = options;
  if (spec.resolver === NOBODY) {
    throw failure("ARGUMENT_INVALID", `Job ${jobId} is a quorum job: it has no data requests.`);
  }
  const places = new Places(state.timeline);
  const results: TaskResult[] = [];
  const lacking: Lacking[] = [];
  await mapAtOnce(AT_ONCE, candidatesOf(state, false), async (candidate) => {
    const hints = places.of(candidate.batch.batch, candidate.root);
    try {
      results.push(...(await fetchResults(spec, candidate, hints, storages, signal)));
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      lacking.push(lackingOf(client, state, candidate));
    }
  });
  lacking.sort((a, b) => Number(a.ref.batch - b.ref.batch));
  const spent = lacking.length === 0 ? 0n : await new Asking(client, state, lacking, options).run();
  for (const { candidate, shown } of lacking) results.push(...taskResults(candidate, shown.results ?? []));
  const unshown = lacking
    .filter(({ shown }) => shown.results === undefined)
    .map(({ ref, reason = "late" }) => ({ batch: ref.batch, reason }));
  return { results: results.sort((a, b) => a.index - b.index), unshown, spent };
}

function lackingOf(client: Client, { jobId, spec }: JobState, candidate: Candidate): Lacking {
  const { batch, root } = candidate;
  const holder = current(batch).find(({ resultRoot, status }) => resultRoot === root && status !== "refuted");
  const { slot = 0, turn = 0, totalSteps = 0n } = holder ?? {};
  const ref = { jobId, batch: batch.batch, slot, turn };
  return { candidate, ref, shown: new ShownOutputs({ ...ref, spec, root, totalSteps }, signing(client).address) };
}

/** Asks for the first chunk of every output at once, and for all the rest of each as soon as an answer tells its length. */
class Asking {
  readonly #client: Client;
  readonly #state: JobState;
  readonly #lacking: readonly Lacking[];
  readonly #options: RequestOutputsOptions;
  /** Wei that were put down, and that transactions took. */
  #out = 0n;
  /** Ids of the data requests that were made here. */
  readonly #made = new Set<string>();

  constructor(client: Client, state: JobState, lacking: readonly Lacking[], options: RequestOutputsOptions) {
    this.#client = client;
    this.#state = state;
    this.#lacking = lacking;
    this.#options = options;
  }

  /** @returns Wei that it took. */
  async run(): Promise<bigint> {
    const client = this.#client;
    const { signal, onWait } = this.#options;
    const source = contractEvents(client, resolverAt(this.#state.spec.resolver));
    const reader = new EventReader(client, source, { fromBlock: this.#state.postedBlock });
    let going = this.#lacking;
    for (let told = 0; going.length > 0;) {
      // Read before the events: what was overdue at that time is so whatever they tell.
      const now = await chainTime(client, signal);
      for await (const { events, rewoundTo } of reader.read(signal)) {
        for (const { shown } of this.#lacking) {
          if (rewoundTo !== undefined) shown.rewind(rewoundTo);
          for (const event of events) shown.take(event);
        }
      }
      const next: Lacking[] = [];
      for (const one of going) if (await this.#goOn(one, now)) next.push(one);
      going = next;
      const open = going.flatMap(({ shown }) => shown.requests).filter(({ state }) => state === "open");
      if (open.length !== told && open.length > 0) {
        onWait?.(
          open.length,
          open.reduce((last, { until }) => Math.max(last, until), 0),
        );
      }
      told = open.length;
      if (going.length > 0) await sleep(Math.max(50, client.pollingMs), signal);
    }
    await takeBackRest(client, this.#write);
    return this.#spent;
  }

  get #write() {
    const { signal, maxFeePerGas } = this.#options;
    const { spec } = this.#state;
    return { spec, resolver: spec.resolver, signal, maxFeePerGas };
  }

  /** What answers left of their payments is ours again. */
  get #spent(): bigint {
    const ended = this.#lacking.flatMap(({ shown }) => shown.requests).filter(({ state }) => state !== "open");
    return this.#out - sum(ended.filter(({ id }) => this.#made.has(id)).map(({ payment, paid }) => payment - paid));
  }

  /** Does what can be done about a result now; false when nothing is left to wait for. */
  async #goOn(one: Lacking, now: number): Promise<boolean> {
    const [client, write] = [this.#client, this.#write];
    const { ref, shown } = one;
    const { resolver, signal } = write;
    const { status, turn } = await getAssignment(client, { ...ref, signal });
    const isVoid = (await readContract(client, "market", "resolverStatus", [resolver], { signal })) === "void";
    const open = shown.requests.filter(({ state }) => state === "open");
    const stands = status === "revealed" && turn === ref.turn;
    if (!stands || isVoid) {
      // Its last answers may have come since the events were read.
      const isNews = one.isOver === undefined;
      one.isOver = true;
      one.reason = status === "refuted" || turn !== ref.turn ? "refuted" : "late";
      if (isNews) return true;
      const end = isVoid ? cancelDemand : collectDemand;
      const own = open.filter(({ own }) => own);
      await mapAtOnce(AT_ONCE, own, ({ demand: asked }) => this.#send(one, () => end(client, { ...write, asked })));
      if (!stands) await this.#close(one);
      return false;
    }
    const asked = open.find(({ until }) => now > until)?.demand;
    if (asked !== undefined) {
      await this.#send(one, () => timeoutDemand(client, { ...write, asked }));
      return true;
    }
    const asks = this.#asks(one, now);
    const made = asks.length > 0 && (await this.#ask(one, asks));
    if (made || (open.length > 0 && shown.results === undefined)) return true;
    await this.#close(one);
    return false;
  }

  /** What can be asked for now. */
  #asks({ ref, shown, isLate }: Lacking, now: number): Ask[] {
    const [client, write] = [this.#client, this.#write];
    const own = shown.requests.filter(({ own }) => own);
    const isWaiting = own.some(({ state }) => state === "open");
    const answered = own.filter(({ state, until }) => (state === "shown" || state === "held") && now < until);
    // One that is held serves after the window too.
    const from = (answered.findLast(({ state }) => state === "held") ?? (isLate ? undefined : answered.at(-1)))?.demand;
    const taken = new Set(
      shown.requests.filter(({ demand }) => demand.index === 0).map(({ demand }) => demand.position),
    );
    const single = (position: bigint, index: number): Ask => {
      const chunk = { ...write, kind: "output", position, index } as const;
      const send = (payment: bigint) => demandChunk(client, { ...ref, ...chunk, payment });
      return { chunks: 1, send };
    };
    // Where somebody else has asked, only an own data request gives the right to go on after the window.
    const firsts = shown.unknown.map((position) => ({ position, first: taken.has(position) ? spareIndex() : 0 }));
    const runs = shown.unasked(RUN_CHUNKS);
    if (from === undefined) {
      const beginnings = firsts.length > 0 || isWaiting ? firsts : runs.slice(0, 1);
      return isLate ? [] : beginnings.map(({ position, first }) => single(position, first));
    }
    const several = (run: Run): Ask => ({
      chunks: run.count,
      send: (payment) => demandChunks(client, { ...write, ...run, shown: from, payment }),
    });
    const begin = ({ position, first }: Omit<Run, "count">): Ask =>
      isLate ? several({ position, first, count: 1 }) : single(position, first);
    return [...runs.map(several), ...firsts.map(begin)];
  }

  /** Sends those that the coins reach for; false if there is none. */
  async #ask(one: Lacking, asks: readonly Ask[]): Promise<boolean> {
    const [client, write] = [this.#client, this.#write];
    const payment = await paymentWithRoom(client, write);
    const price = write.maxFeePerGas ?? (await gasPriceOf(client));
    const gas = await resolverGas(client, write);
    let left = this.#options.maxCoins - this.#spent;
    const within = asks.filter(({ chunks }) => {
      const cost = BigInt(chunks) * payment + demandGasOf(chunks, gas) * price;
      if (cost > left) return false;
      left -= cost;
      return true;
    });
    one.reason = within.length < asks.length ? "coins" : undefined;
    await mapAtOnce(AT_ONCE, within, ({ send }) => this.#send(one, () => send(payment)));
    return within.length > 0;
  }

  /** Ends own waits for a follow-up: the holder's pay need not wait, and the rest of their payments comes back. */
  async #close(one: Lacking): Promise<void> {
    const held = one.shown.requests.filter(({ own, state }) => own && state === "held");
    const close = ({ demand: asked }: (typeof held)[number]) => closeDemand(this.#client, { ...this.#write, asked });
    await mapAtOnce(AT_ONCE, held, (request) => this.#send(one, () => close(request)));
  }

  async #send(one: Lacking, send: () => Promise<Called>): Promise<void> {
    try {
      const { events, receipt } = await send();
      this.#out += receipt.cost;
      for (const event of events) {
        one.shown.take(event);
        if (event.name !== "ChunkDemanded") continue;
        this.#made.add(event.id);
        this.#out += event.payment;
      }
    } catch (error) {
      if (isContractError(error, "WindowOver", "FollowUpLate")) one.isLate = true;
      else if (!isContractError(error, ...OVERTAKEN) && !isUnexplained(error)) throw error;
    }
  }
}
