import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { getGameParameters } from "../../dispute/actions/resolver.ts";
import { ROUNDS } from "../../dispute/game/rounds.ts";
import { lastStored } from "../../dispute/source.ts";
import { failure } from "../../errors/failure.ts";
import type { JobReader, PrivatePosting, ProgramCode } from "../../private/posting.ts";
import { CON, ceilDiv, formatCon, min } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Address, type Hex, NOBODY, ZERO_HASH } from "../../protocol/primitives.ts";
import { replaySeconds } from "../../protocol/revealing.ts";
import { jobIdOf } from "../../protocol/spec.ts";
import { heldWindowSeconds } from "../../protocol/windows.ts";
import { type Guarantee, guaranteeOf } from "../../runtimes/guarantee.ts";
import { jobManifest } from "../../storage/codec/manifest.ts";
import type { ExpectedJob } from "../../storage/outputs/push.ts";
import { publishInputs } from "../../storage/publish/inputs.ts";
import { publishJobManifest, publishProgram } from "../../storage/publish/objects.ts";
import type { Storage, Stored } from "../../storage/storage.ts";
import type { Measurement, TriedTask } from "../local/measure.ts";
import type { MapOptions } from "../options.ts";
import { viewChain } from "../plan/chain-view.ts";
import { type CostEstimate, estimateCost } from "../plan/cost.ts";
import { starterBudget } from "../plan/early.ts";
import { jobSeedOf, peekInputs, type TaskInputs } from "../plan/inputs.ts";
import { MEASURED_TASKS } from "../plan/measuring.ts";
import { type ChainView, isSponsored } from "../plan/plan.ts";
import { withPool } from "../plan/pool-options.ts";
import type { LoadedProgram } from "../plan/program.ts";
import { allowsSegments, withUsableMeasurement } from "../plan/segments.ts";
import { earlyRule, measuringFor, plannedProgram, planWork } from "../plan/work.ts";
import { PoolTrial } from "../pools/trial.ts";
import { OUTPUTS_KEPT_SECONDS } from "../track/outputs.ts";
import type { CheckOptions } from "../verify/options.ts";
import { type PreparedTrial, prepareTrial } from "./early.ts";
import { requireBalance, requirePrepaid } from "./pay.ts";
import { beginEncryption, checkpointOf } from "./privacy.ts";

/** Seconds for filling, revealing and settling. */
const SPARE_SECONDS = 86_400;
const BINARY = "application/octet-stream";

/** A job that is planned and stored but not posted: what a dry run shows. */
export interface PreparedJob {
  readonly spec: JobSpec;
  /** URI of its manifest. */
  readonly hint: string;
  readonly guarantee?: Guarantee;
  /** The workers that can read a private job. Its envelope opens for this very `spec` only. */
  readonly readers?: readonly JobReader[];
  readonly measured: Measurement | undefined;
  readonly cost: CostEstimate;
  /** Tasks that were run here and ended within the job's limits: an honest worker has the very same results. */
  readonly tried?: readonly TriedTask[];
  /** The tasks that still run here, with `postEarly`. Pass it on to `submit`. */
  readonly trial?: PreparedTrial | undefined;
  /** Wei of the budget that are held for later segments, if the tasks have checkpoints. Pass it on to `submit`. */
  readonly runBudget?: bigint | undefined;
  /** How those segments are checked. Pass it on to `submit`. */
  readonly checkpoints?: MapOptions["checkpoints"];
  /** How results are compared, if the options say so. Pass it on to `submit`. */
  readonly comparing?: Pick<CheckOptions, "tolerance" | "compare"> | undefined;
}

/**
 * Stores a job's program, inputs and manifest and plans its specification; nothing is posted or paid.
 *
 * @param requireKey Throws `RUN_KEY_INVALID` if the signer cannot control a long run.
 * @throws ConunError `BALANCE_TOO_LOW`, `PREPAID_TOO_LOW`, `BUDGET_TOO_SMALL`, `SIGNER_MISSING`, storage errors.
 */
export async function prepareJob(
  client: Client,
  storage: Storage,
  program: LoadedProgram,
  inputs: TaskInputs,
  given: MapOptions,
  salt: Hex,
  requireKey: () => Promise<void>,
): Promise<PreparedJob> {
  const requester = signing(client).address;
  const options = await withUsableMeasurement(await withPool(client, program.traits, given), requireKey);
  if (options.budget !== undefined) await requireFunds(client, options.budget, options); // before anything is uploaded
  const encryption = await beginEncryption(client, program, options);
  const chain = await viewChain(client, options);
  const planned = options.limits?.steps !== undefined && options.batchSize !== undefined && options.bond !== undefined;
  const { stepsPerSecond } = program.traits;
  const measuring =
    stepsPerSecond !== undefined && options.trial === true && options.measured === undefined
      ? new PoolTrial(client, program, stepsPerSecond, { ...options, pool: given.pool }, salt)
      : planned
        ? undefined
        : measuringFor(client, program, options, chain, requireKey);
  try {
    const order = { program, inputs, measuring, encryption, chain, requester, salt };
    return await storeAndPlan(client, storage, order, options);
  } catch (error) {
    measuring?.stop();
    throw error;
  }
}

interface Order {
  readonly program: LoadedProgram;
  readonly inputs: TaskInputs;
  readonly measuring: ReturnType<typeof measuringFor> | undefined;
  readonly encryption: PrivatePosting | undefined;
  readonly chain: ChainView;
  readonly requester: Address;
  readonly salt: Hex;
}

const requireFunds = (client: Client, amount: bigint, { prepaid, signal }: MapOptions): Promise<unknown> =>
  (prepaid ? requirePrepaid : requireBalance)(client, amount, signal);

async function storeAndPlan(
  client: Client,
  storage: Storage,
  { program: given, inputs, measuring, encryption, chain, requester, salt }: Order,
  options: MapOptions,
): Promise<PreparedJob> {
  const { signal } = options;
  const { first, all, sizes } = await peekInputs(inputs, MEASURED_TASKS, given.name, jobSeedOf(options));
  if (first.length === 0) throw failure("ARGUMENT_INVALID", "inputs: there is no task.");
  await given.publish?.(storage, options);
  const soFar = await measuring?.first(first);
  if (soFar !== undefined) options.onMeasured?.(soFar);
  signal?.throwIfAborted();
  // A task that still runs may need the resumable program, which shares no block with the plain one.
  const isUndecided = measuring !== undefined && soFar === undefined && allowsSegments(options, chain);
  const likely = isUndecided ? undefined : await plannedProgram(given, soFar);
  const storedFirst = likely && (await storeProgram(likely, encryption, storage, options));
  const before = await checkpointOf(options, given.name);
  const hashesAll = (before?.stored.size ?? 0) === 0;
  const tasks = encryption?.encryptTasks(all) ?? all;
  const published = await publishInputs(tasks, storage, { signal, onProgress: options.onStored, checkpoint: before });
  // Inputs that come as a stream are known only now.
  const measured = await measuring?.largest(sizes(), earlyRule(client, options, chain, published.taskCount));
  if (soFar === undefined && measured !== undefined) options.onMeasured?.(measured);
  const program = await plannedProgram(given, measured);
  const stored = (program === likely && storedFirst) || (await storeProgram(program, encryption, storage, options));
  lastStored.set(client, {
    cid: stored.cid,
    bytes: stored.bytes,
    inputs: hashesAll ? published.index.cid : undefined,
  });
  const [{ blobs, traits }, { exclude = [], tolerance, compare }] = [given, options];
  const { tasksRoot, taskCount } = published;
  const isKept = options.keeper !== false && client.deployment.knowsKeepers === true;
  const keeper = isKept ? await storage.keeper?.({ signal }) : undefined;
  const work = { programId: stored.id, tasksRoot, taskCount, manifestDigest: ZERO_HASH, measured, keeper };
  const budget = options.budget && options.budget - (measuring instanceof PoolTrial ? measuring.spent : 0n);
  const { spec: whole, cost } = await planWork(client, { ...options, budget }, { ...work, traits }, chain, {
    requester,
    salt,
  });
  if (options.budget === undefined) await requireFunds(client, whole.budget, options);
  else if (!isSponsored(whole)) requireEnough(whole.budget, cost, measured);
  const isLong = measured?.segments !== undefined;
  const firstBudget = measured?.trial === undefined ? whole.budget : starterBudget(whole, cost, options);
  const planned = { ...whole, budget: isLong ? min(whole.budget, cost.tiedUp) : firstBudget };
  const { name = "", description = "", mediaType = BINARY } = options;
  // The manifest comes last, because an envelope is bound to the rest of the specification.
  const envelope = await encryption?.envelope(planned, { name, description, mediaType });
  const manifest = await publishJobManifest(
    jobManifest({
      ...(envelope === undefined
        ? { name, description, outputs: { mediaType } }
        : { name: "", description: "", outputs: { mediaType: BINARY }, envelope }),
      program: { cid: stored.cid, size: stored.size },
      inputs: { cid: published.index.cid, size: published.index.size },
      blobs: [...blobs],
      exclude: [...exclude],
    }),
    storage,
    { signal },
  );
  const spec = { ...planned, manifestDigest: manifest.digest };
  const rest = whole.budget - spec.budget;
  if (storage.expectOutputs !== undefined) {
    const playing = await gameSeconds(client, spec, signal);
    await storage.expectOutputs(expectedOf(client, spec, manifest.cid, playing), { signal });
  }
  const tried = (measured ?? options.measured)?.results?.filter(({ steps }) => steps <= spec.limits.steps) ?? [];
  const costOf = (ended: Measurement): bigint => estimateCost(spec, ended, chain.terms).expected;
  const trial = measured?.trial && prepareTrial(measured.trial, isLong ? 0n : rest, costOf, options);
  return {
    spec,
    hint: manifest.hint,
    guarantee: guaranteeOf(spec, { ...program.traits, isPrivate: options.private }),
    ...(encryption && { readers: encryption.readers }),
    measured,
    cost,
    tried,
    ...((tolerance ?? compare) !== undefined && { comparing: { tolerance, compare } }),
    ...(trial && { trial }),
    ...(isLong && { runBudget: rest, checkpoints: options.checkpoints }),
  };
}

const programCids = new WeakMap<ProgramCode, string>();

/** A public program that was stored before is hashed again only if the storage lacks it. */
async function storeProgram(
  program: LoadedProgram,
  encryption: PrivatePosting | undefined,
  storage: Storage,
  options: MapOptions,
): Promise<Stored & ProgramCode> {
  const code = (await encryption?.encryptProgram(program)) ?? program;
  const known = { signal: options.signal, cid: programCids.get(code) };
  const stored = await publishProgram(code.bytes, storage, known, options.onProgramStored);
  programCids.set(code, stored.cid);
  return { ...stored, bytes: code.bytes, id: code.id };
}

/**
 * Seconds that a game about a result may go on after its window, if its worker has nothing else to defend. Where it has, the
 * storage service sees on the chain that the job is late, and keeps it on.
 */
export async function gameSeconds(client: Client, spec: JobSpec, signal: AbortSignal | undefined): Promise<number> {
  if (spec.resolver === NOBODY) return 0;
  const { answerFloor, gameFloor } = await getGameParameters(client, { resolver: spec.resolver, signal });
  const replay = replaySeconds(spec.limits.steps);
  return answerFloor + replay + 2 * (gameFloor + (1 + ROUNDS) * replay);
}

/** What a storage has to know to take the outputs of a job from its workers. */
export function expectedOf(
  { chainId, deployment }: Client,
  spec: JobSpec,
  manifest: string,
  playing: number,
): ExpectedJob {
  const { market } = deployment;
  // The chain's reveal floor, which a hold adds too, is within the spare time.
  const window = heldWindowSeconds(spec, { revealFloor: 0 });
  const ends = spec.postingDeadline + spec.commitTimeout + window + playing + SPARE_SECONDS;
  return {
    jobId: jobIdOf({ chainId, market, spec }),
    chainId,
    market,
    manifest,
    taskCount: Number(spec.taskCount),
    batchSize: spec.batchSize,
    outputBytes: Number(spec.limits.outputBytes),
    ends,
    until: ends + OUTPUTS_KEPT_SECONDS,
  };
}

/** Throws `BUDGET_TOO_SMALL` for a budget that would end before the job does. */
function requireEnough(budget: bigint, cost: CostEstimate, measured: Measurement | undefined): void {
  if (budget < cost.worstCase) throw tooSmall(budget, cost, "one batch may cost in the worst case", cost.worstCase);
  if (measured !== undefined && !measured.cut && budget < cost.expected) {
    throw tooSmall(budget, cost, "the job will cost by the tasks measured here", cost.expected);
  }
}

/** Wei as CON with four significant digits, rounded up so that a budget copied from it is enough. */
function roundedUp(wei: bigint): string {
  const unit = min(CON, 10n ** BigInt(Math.max(0, String(wei).length - 4)));
  return formatCon(ceilDiv(wei, unit) * unit);
}

function tooSmall(budget: bigint, cost: CostEstimate, what: string, needed: bigint): Error {
  return failure(
    "BUDGET_TOO_SMALL",
    `The budget of ${formatCon(budget)} CON is below the ${roundedUp(needed)} CON that ${what}.`,
    {
      hint: `Give ${roundedUp(cost.suggestedBudget)} CON: you pay only for what the job uses, and the unspent part is refunded. Or lower step limit, price, replicas or batch size.`,
      details: { budget, needed, suggestedBudget: cost.suggestedBudget },
    },
  );
}
