import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { getGameParameters } from "../../dispute/actions/resolver.ts";
import { ROUNDS } from "../../dispute/game/rounds.ts";
import { lastStored } from "../../dispute/source.ts";
import { failure } from "../../errors/failure.ts";
import { holdFiles } from "../../files/holds.ts";
import { isLost } from "../../files/stored-output.ts";
import type { JobReader, PrivatePosting, ProgramCode } from "../../private/posting.ts";
import { max, min } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Address, type Hex, NOBODY, ZERO_HASH } from "../../protocol/primitives.ts";
import { replaySeconds } from "../../protocol/revealing.ts";
import { jobIdOf } from "../../protocol/spec.ts";
import { heldWindowSeconds } from "../../protocol/windows.ts";
import { type Guarantee, guaranteeOf } from "../../runtimes/guarantee.ts";
import type { ExpectedJob } from "../../storage/outputs/push.ts";
import { publishInputs } from "../../storage/publish/inputs.ts";
import { publishJobManifest, publishProgram } from "../../storage/publish/objects.ts";
import type { JobSeed } from "../../storage/publish/seeds.ts";
import type { Storage, Stored } from "../../storage/storage.ts";
import type { Measurement, TriedTask } from "../local/measure.ts";
import type { EstimateOptions, MapOptions } from "../options.ts";
import { mayBeTooSmall, requireEnough } from "../plan/budget.ts";
import { challengeNotices } from "../plan/challenge-funds.ts";
import { type CostEstimate, estimateCost } from "../plan/cost.ts";
import { starterBudget } from "../plan/early.ts";
import { peekInputs, type TaskInputs } from "../plan/inputs.ts";
import { chooseSeed, isSameSeed } from "../plan/job-seed.ts";
import { MEASURED_TASKS } from "../plan/measuring.ts";
import { noticesOf, type PlanNotice } from "../plan/notices.ts";
import type { ChainView, WorkView } from "../plan/plan.ts";
import { describeOverpricing } from "../plan/prices.ts";
import type { LoadedProgram } from "../plan/program.ts";
import { resolveOptions } from "../plan/resolve.ts";
import { allowsSegments, withUsableMeasurement } from "../plan/segments.ts";
import { FEW_TASKS } from "../plan/unmeasured.ts";
import type { Plan } from "../plan/work.ts";
import { earlyRule, measuringFor, plannedProgram, planWork } from "../plan/work.ts";
import { warn } from "../request/accept.ts";
import { OUTPUTS_KEPT_SECONDS } from "../track/outputs.ts";
import type { CheckOptions } from "../verify/options.ts";
import { type PreparedTrial, prepareTrial } from "./early.ts";
import type { InputsWithFiles } from "./input-files.ts";
import { collectFiles } from "./input-files.ts";
import { defaultJobName } from "./job-name.ts";
import { requireBalance, requirePrepaid } from "./pay.ts";
import { beginEncryption, checkpointOf } from "./privacy.ts";
import { requireRoom } from "./room.ts";

/** Seconds for filling, revealing and settling. */
const SPARE_SECONDS = 86_400;
const BINARY = "application/octet-stream";

/** A job that is planned and stored but not posted: what a dry run shows. */
export interface PreparedJob {
  readonly spec: JobSpec;
  /** URI of its manifest. */
  readonly hint: string;
  /** The seed of its tasks: the one that was given, or the one that was chosen. */
  readonly seed?: JobSeed | undefined;
  readonly guarantee?: Guarantee;
  /** Whether outputs above the output limit are stored as files. */
  readonly storesFiles?: boolean | undefined;
  /** The workers that can read a private job. Its envelope opens for this very `spec` only. */
  readonly readers?: readonly JobReader[];
  readonly measured: Measurement | undefined;
  readonly cost: CostEstimate;
  /** Where gas or finality makes the job expensive or slow. `map` passes their messages to `onWarning` before it pays. */
  readonly notices?: readonly PlanNotice[];
  /** Tasks that were run here and ended within the job's limits: an honest worker has the very same results. */
  readonly tried?: readonly TriedTask[];
  /** The tasks that still run here, with `postEarly`. Pass it on to `submit`. */
  readonly trial?: PreparedTrial | undefined;
  /** @internal Whether the job is cancelled if its first tasks all fail. */
  readonly watchesFirstTasks?: boolean | undefined;
  /** Wei of the budget that are held for later segments, if the tasks have checkpoints. Pass it on to `submit`. */
  readonly runBudget?: bigint | undefined;
  /** How those segments are checked. Pass it on to `submit`. */
  readonly checkpoints?: MapOptions["checkpoints"];
  /** How results are compared, if the options say so. Pass it on to `submit`. */
  readonly comparing?: Pick<CheckOptions, "tolerance" | "compare" | "compareIgnore"> | undefined;
  /** How the posting is paid, if the options say so. Pass it on to `submit`. */
  readonly payment?: Pick<MapOptions, "prepaid" | "maxFeePerGas"> | undefined;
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
  const { options: resolved, chain } = await resolveOptions(client, program.traits, given);
  const seed = chooseSeed(requester, resolved);
  const options = await withUsableMeasurement(withoutOtherResults(resolved, seed), requireKey);
  if (options.budget !== undefined) await requireFunds(client, options.budget, options); // before anything is uploaded
  const encryption = await beginEncryption(client, program, options);
  const planned = given.limits?.steps !== undefined && given.batchSize !== undefined && given.bond !== undefined;
  const measuring = planned ? undefined : measuringFor(client, program, options, chain, requireKey);
  try {
    const order = {
      program,
      ...(await collectFiles(program, inputs, encryption !== undefined)),
      measuring,
      encryption,
      chain,
      requester,
      salt,
      seed,
    };
    return await storeAndPlan(client, storage, order, options);
  } catch (error) {
    measuring?.stop();
    throw error;
  }
}

/** Results that were measured with another seed are not those of this job. */
function withoutOtherResults(options: EstimateOptions, seed: JobSeed): EstimateOptions {
  const { measured } = options;
  if (measured === undefined || isSameSeed(measured.seed ?? seed, seed)) return options;
  const { results: _, trial, ...rest } = measured;
  trial?.stop();
  return { ...options, measured: trial === undefined ? rest : undefined };
}

interface Order extends InputsWithFiles {
  readonly program: LoadedProgram;
  readonly measuring: ReturnType<typeof measuringFor> | undefined;
  readonly encryption: PrivatePosting | undefined;
  readonly chain: ChainView;
  readonly requester: Address;
  readonly salt: Hex;
  readonly seed: JobSeed;
}

const requireFunds = (client: Client, amount: bigint, { prepaid, signal }: MapOptions): Promise<unknown> =>
  (prepaid ? requirePrepaid : requireBalance)(client, amount, signal);

async function storeAndPlan(
  client: Client,
  storage: Storage,
  { program: given, inputs, files, upload, measuring, encryption, chain, requester, salt, seed }: Order,
  options: EstimateOptions,
): Promise<PreparedJob> {
  const { signal, exclude = [], tolerance, compare, compareIgnore, prepaid, maxFeePerGas } = options;
  const { blobs, traits } = given;
  const { first, all, sizes, readAhead } = await peekInputs(inputs, MEASURED_TASKS, given.name, seed);
  if (first.length === 0) throw failure("ARGUMENT_INVALID", "inputs: there is no task.");
  const soFar = await measuring?.first(first);
  if (soFar !== undefined) options.onMeasured?.(soFar);
  signal?.throwIfAborted();
  const identity = { requester, salt };
  const measureAll = async (): Promise<Measurement | undefined> => {
    const measured = await measuring?.largest(sizes(), earlyRule(client, options, chain, sizes().count));
    if (soFar === undefined && measured !== undefined) options.onMeasured?.(measured);
    warn(options, describeOverpricing(options, measured));
    return measured;
  };
  const plan = async (work: WorkView): Promise<Plan> => {
    const { spec, cost } = await planWork(client, options, { ...work, traits }, chain, identity);
    if (options.budget === undefined) await requireFunds(client, spec.budget, options);
    else requireEnough({ spec, cost }, work.measured);
    return { spec, cost };
  };
  // Uploading overlaps measuring, unless the budget may be refused.
  const count = options.taskCount ?? (Array.isArray(inputs) ? inputs.length : first.length);
  const draft = { programId: given.id, tasksRoot: ZERO_HASH, manifestDigest: ZERO_HASH, taskCount: count, traits };
  const isPlannedFirst = mayBeTooSmall(options, { ...draft, measured: soFar }, chain, identity) && (await readAhead());
  await upload(storage, signal);
  const known = isPlannedFirst ? await measureAll() : soFar;
  if (isPlannedFirst) await plan({ ...draft, taskCount: sizes().count, measured: known });
  await given.publish?.(storage, options);
  // A task that still runs may need the resumable program, which shares no block with the plain one.
  const isUndecided = measuring !== undefined && known === undefined && allowsSegments(options, chain);
  const likely = isUndecided ? undefined : await plannedProgram(given, known);
  const storedFirst = likely && (await storeProgram(likely, encryption, storage, options));
  const before = await checkpointOf(options, given.name, seed);
  const hashesAll = (before?.stored.size ?? 0) === 0;
  const tasks = encryption?.encryptTasks(all) ?? all;
  const published = await publishInputs(tasks, storage, { signal, onProgress: options.onStored, checkpoint: before });
  // Inputs that come as a stream are known only now.
  const measured = isPlannedFirst ? known : await measureAll();
  const program = await plannedProgram(given, measured);
  const stored = (program === likely && storedFirst) || (await storeProgram(program, encryption, storage, options));
  lastStored.set(client, {
    cid: stored.cid,
    bytes: stored.bytes,
    inputs: hashesAll ? published.index.cid : undefined,
  });
  const { tasksRoot, taskCount } = published;
  const keeper = options.keeper === false ? undefined : await storage.keeper?.({ signal });
  const work = { programId: stored.id, tasksRoot, taskCount, manifestDigest: ZERO_HASH, measured, keeper };
  const { spec: whole, cost } = await plan(work);
  const isLong = measured?.segments !== undefined;
  if (isLong && maxFeePerGas !== undefined)
    warn(options, "`maxFeePerGas` applies only to the first segments of long tasks.");
  const firstBudget = measured?.trial === undefined ? whole.budget : starterBudget(whole, cost, options);
  const data = { spec: whole, measured, index: published.index, objects: [stored, ...blobs], files: files() };
  const [least, unfunded] = await Promise.all([
    requireRoom(storage, data, signal),
    challengeNotices(client, whole, options),
  ]);
  const planned = { ...whole, budget: max(least, isLong ? min(whole.budget, cost.tiedUp) : firstBudget) };
  const { name = defaultJobName(given, options), description = "", mediaType = BINARY, confidence } = options;
  // A retry without a key has its link in its salt.
  const retryOf = options.key === undefined ? undefined : options.retryOf?.jobId;
  const labels = { name, description, confidence, retryOf, ...options.annotations };
  const storing = options.limits?.storesFiles ? ({ storesFiles: true } as const) : undefined;
  // The manifest comes last, because an envelope is bound to the rest of the specification.
  const envelope = await encryption?.envelope(planned, { ...labels, mediaType });
  const manifest = await publishJobManifest(
    {
      ...(envelope === undefined ? labels : { name: "", description: "", envelope }),
      program: { cid: stored.cid, size: stored.size },
      inputs: { cid: published.index.cid, size: published.index.size },
      outputs: { mediaType: envelope === undefined ? mediaType : BINARY, ...storing },
      blobs: [...blobs],
      exclude: [...exclude],
    },
    storage,
    { signal },
  );
  const spec = { ...planned, manifestDigest: manifest.digest };
  const rest = whole.budget - spec.budget;
  if (storage.expectOutputs !== undefined) {
    const playing = await gameSeconds(client, spec, signal);
    await storage.expectOutputs(expectedOf(client, spec, manifest.cid, playing), { signal });
  }
  const hold = (): Promise<void> =>
    holdFiles(client, storage, expectedOf(client, spec, manifest.cid, 0), files(), signal);
  // Files that were in storage for another job may have been freed meanwhile.
  await hold().catch((error: unknown) => (isLost(error) ? upload(storage, signal).then(hold) : Promise.reject(error)));
  const tried = (measured ?? options.measured)?.results?.filter(({ steps }) => steps <= spec.limits.steps) ?? [];
  const costOf = (ended: Measurement): bigint => estimateCost(spec, ended, chain.terms).expected;
  const trial = measured?.trial && prepareTrial(measured.trial, isLong ? 0n : rest, costOf, options);
  const isUntried = traits.stepsPerSecond !== undefined && options.measured === undefined && taskCount > FEW_TASKS;
  const watchesFirstTasks = isUntried && options.trial === true && options.trialMayFail !== true;
  return {
    spec,
    hint: manifest.hint,
    ...storing,
    seed,
    guarantee: guaranteeOf(spec, { ...program.traits, isPrivate: options.private }),
    ...(encryption && { readers: encryption.readers }),
    measured,
    cost,
    notices: [...noticesOf(options, { spec: whole, cost }, measured, chain), ...unfunded],
    tried,
    ...((tolerance ?? compare ?? compareIgnore) !== undefined && { comparing: { tolerance, compare, compareIgnore } }),
    ...((prepaid ?? maxFeePerGas) !== undefined && { payment: { prepaid, maxFeePerGas } }),
    ...(trial && { trial }),
    ...(watchesFirstTasks && { watchesFirstTasks }),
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
