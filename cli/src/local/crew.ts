import { join } from "node:path";
import { withClient } from "@conun/cli-kit/internal";
import {
  type Address,
  type Client,
  con,
  createClient,
  describeError,
  fromUnits,
  getAccount,
  getAllotment,
  getAllotmentOf,
  getBalance,
  setAllotment,
  toUnits,
} from "@conun/sdk";
import type { ClientDeployment } from "@conun/sdk/internal";
import { conunPaths } from "@conun/sdk/node";
import { createWorker, type Worker, type WorkerModules, type WorkerStatus } from "@conun/worker-node/internal";
import { deposit, employ, moveStake, planStakeMove, raiseCap } from "@conun/worker-node/internal/cli";
import { type HDNodeWallet, parseEther, Wallet } from "ethers";
import { pino } from "pino";
import { temporaryFolder } from "./folder.ts";
import type { Workplace } from "./market.ts";

/** CON that a local worker stakes for jobs by votes, and as much for those whose results are judged: enough for many batches. */
const STAKE = con("1000");
/** Coins for gas that its operator gets. */
const GAS = parseEther("10");
const KEPT_WARNINGS = 50;
/** Seconds of work ahead that any batch exceeds. */
const ONE_BATCH = 0.001;

export interface Applicant {
  readonly owner: HDNodeWallet;
  /** Its operator's key; a new one if left out. */
  readonly operator?: Wallet | undefined;
  /** What it does otherwise than an honest worker. */
  readonly modules?: WorkerModules;
  /** Wei of CON that it stakes for jobs whose results are judged, and nothing for others; if left out, plenty for both. */
  readonly proofs?: bigint;
  /** Lets phones compute for it; no if left out. */
  readonly phones?: boolean;
  /** Takes no work, and looks at all results for this requester instead. */
  readonly watches?: Address;
}

/** Workers in this process, each with an owner, an operator's key and processes of its own, as they were asked for. */
export interface Crew {
  readonly workers: readonly Worker[];
  /** What each worker is doing, and the last warnings of all: for an error that has to say why nothing moves. */
  condition(): { readonly workers: readonly WorkerStatus[]; readonly warnings: readonly string[] };
  /** Has them begin nothing new and finish what they owe, for `seconds` at most, and ends them. */
  stop(seconds?: number): Promise<void>;
}

export interface CrewOptions {
  /** Least level of the workers' log on standard error. */
  readonly logLevel: "silent" | "warn" | "info";
  /** Whether each takes one batch at a time and leaves others the rest of a small job; no if left out. */
  readonly shares?: boolean;
  /** Memory that a task may ask for; a worker's default if left out. */
  readonly memoryMiB?: number | undefined;
  /** The pools and requesters whose containers they run; none if left out. */
  readonly containers?: { readonly pools: number[]; readonly requesters: Address[] } | undefined;
  /** Where the journals are kept for the next start; if left out, a temporary folder that goes with the crew. */
  readonly path?: string | undefined;
  readonly signal: AbortSignal;
}

/** Stakes for each applicant what it lacks, and starts its worker. */
export async function hireCrew(
  market: Workplace,
  applicants: readonly Applicant[],
  options: CrewOptions,
): Promise<Crew> {
  const { signal, shares = false, memoryMiB, containers } = options;
  const work = {
    cores: 1,
    ...(shares ? { lookahead_seconds: ONE_BATCH } : {}),
    ...(memoryMiB === undefined ? {} : { max_memory_mib: memoryMiB }),
  };
  const folder =
    options.path === undefined ? temporaryFolder("conun-workers-") : { path: options.path, remove: () => undefined };
  const workers: Worker[] = [];
  const stopping = new AbortController();
  const restarts: Promise<unknown>[] = [];
  const stop = async (seconds = 0) => {
    stopping.abort();
    await Promise.all(restarts);
    await Promise.allSettled(workers.map((worker) => (seconds > 0 ? worker.drain(seconds) : worker.stop())));
    folder.remove();
  };
  const warnings: string[] = [];
  const kept = {
    write: (line: string) => {
      warnings.push(line.trimEnd());
      if (warnings.length > KEPT_WARNINGS) warnings.shift();
    },
  };
  const log = pino(
    { level: options.logLevel === "info" ? "info" : "warn" },
    pino.multistream([
      { level: "warn", stream: kept },
      ...(options.logLevel === "silent"
        ? []
        : [{ level: options.logLevel, stream: pino.destination({ dest: 2, sync: true }) }]),
    ]),
  );
  const condition = () => ({ workers: workers.map((worker) => worker.status()), warnings });
  try {
    const employAll = () =>
      applicants.map(async (applicant, index) => {
        const { modules, phones = false, watches, operator = new Wallet(Wallet.createRandom().privateKey) } = applicant;
        await hire(market, applicant, operator, signal);
        const watch = watches === undefined ? {} : { watch: { enabled: true, share: 1, requesters: [watches] } };
        const { latest } = market;
        const moveOwnStake = (deployment: ClientDeployment, signal: AbortSignal) =>
          withClient({ rpc: market.chain.rpc, deployment, signer: applicant.owner, signal }, async (client) => {
            const who = { operator: operator.address as Address, signer: operator };
            await moveStake(client, who, await planStakeMove(client, who.operator, signal), signal);
          });
        const start = async (signal: AbortSignal): Promise<void> => {
          const worker = await createWorker(
            {
              operator,
              rpc: market.chain.rpc,
              storage: [market.storage.url],
              deployment: latest?.() ?? market.deployment,
              upgrades: latest && { latest: async () => latest(), moveStake: moveOwnStake },
              dataDir: join(folder.path, String(index)),
              // They run on the requester's machine, which has pinned the engines already.
              cacheDir: conunPaths().pinnedCode,
              lockDir: join(folder.path, "locks"),
              config: {
                work,
                pay: { direct: true },
                phones: { enabled: phones },
                ...watch,
                ...(containers && { containers }),
              },
              works: watches === undefined,
              log: log.child({ worker: index }),
            },
            { ...modules, isLocal: true },
          );
          workers[index] = worker;
          worker.superseded.addEventListener("abort", () => {
            const restart = worker.stop().then(() => start(stopping.signal));
            const failed = (error: unknown) =>
              stopping.signal.aborted || log.error(describeError(error), "a worker did not start in the new market");
            restarts.push(restart.catch(failed));
          });
          await worker.start(signal);
        };
        await start(signal);
      });
    const hired = await market.setUp(() => Promise.allSettled(employAll()));
    const failed = hired.find((outcome) => outcome.status === "rejected");
    if (failed !== undefined) throw failed.reason;
    return { workers, condition, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Gives an operator gas, and its owner's stake if it is to work, unless it has them from an earlier start. */
async function hire(market: Workplace, applicant: Applicant, operator: Wallet, signal: AbortSignal): Promise<void> {
  const { chain, deployment } = market;
  const { owner, proofs, watches } = applicant;
  const client = await createClient({ rpc: chain.rpc, deployment, signer: owner, signal });
  try {
    const to = operator.address as Address;
    const isKnown = applicant.operator !== undefined;
    const hasGas = isKnown && (await client.provider.getBalance(to)) > GAS / 2n;
    const gas = hasGas ? undefined : client.tx?.send({ to, data: "0x", value: GAS, kind: "gas" }, { signal });
    if (watches !== undefined) return void (await gas);
    // Stake that is still in an earlier market is moved when the worker is done there.
    if (deployment.previous && (await planStakeMove(client, to, signal)).some(({ old }) => old !== undefined))
      return void (await gas);
    const votes = proofs === undefined ? [{ market: deployment.market, units: toUnits(STAKE) }] : [];
    const judged = deployment.disputeGame;
    const stakes = judged === undefined ? votes : [...votes, { market: judged, units: toUnits(proofs ?? STAKE) }];
    const lacking = isKnown
      ? await lackingOf(client, to, stakes, signal)
      : stakes.map((one) => ({ ...one, allotmentId: undefined }));
    // An earlier start may have ended between these steps.
    const asked = { owner: owner.address as Address, address: owner.address as Address, signal };
    const [free, held] = isKnown ? [(await getAccount(client, asked)).free, await getBalance(client, asked)] : [0n, 0n];
    const amount = fromUnits(lacking.reduce((sum, { units }) => sum + units, 0n)) - fromUnits(free);
    await Promise.all([amount > held && market.give(owner.address, amount - held), gas]);
    if (amount > 0n) await deposit(client, amount, signal);
    for (const { allotmentId, ...one } of lacking) {
      if (allotmentId === undefined) await employ(client, operator, one, signal);
      else {
        await raiseCap(client, one.market, one.units, signal);
        const { units } = await getAllotment(client, { allotmentId, signal });
        await setAllotment(client, { allotmentId, units: units + one.units, signal });
      }
    }
  } finally {
    await client.close();
  }
}

/** The stakes that an operator does not have yet, or has lost half of, with the units that are missing. */
async function lackingOf(
  client: Client,
  operator: Address,
  stakes: readonly { readonly market: Address; readonly units: bigint }[],
  signal: AbortSignal,
) {
  const found = stakes.map(async ({ market, units }) => {
    const allotmentId = await getAllotmentOf(client, { operator, market, signal });
    if (BigInt(allotmentId) === 0n) return [{ market, units, allotmentId: undefined }];
    const has = (await getAllotment(client, { allotmentId, signal })).units;
    return 2n * has < units ? [{ market, units: units - has, allotmentId }] : [];
  });
  return (await Promise.all(found)).flat();
}
