import { join } from "node:path";
import { type Address, con, createClient, fromUnits, toUnits } from "@conun/sdk";
import { conunPaths } from "@conun/sdk/node";
import { createWorker, type Worker, type WorkerModules, type WorkerStatus } from "@conun/worker-node";
import { deposit, employ } from "@conun/worker-node/cli";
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
  readonly signal: AbortSignal;
}

/** Stakes for each applicant and starts its worker. Journals are in a temporary folder, which goes with the crew. */
export async function hireCrew(
  market: Workplace,
  applicants: readonly Applicant[],
  options: CrewOptions,
): Promise<Crew> {
  const { signal, shares = false, memoryMiB } = options;
  const work = {
    cores: 1,
    ...(shares ? { lookahead_seconds: ONE_BATCH } : {}),
    ...(memoryMiB === undefined ? {} : { max_memory_mib: memoryMiB }),
  };
  const folder = temporaryFolder("conun-workers-");
  const workers: Worker[] = [];
  const stop = async (seconds = 0) => {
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
        const { modules, phones = false, watches } = applicant;
        const operator = new Wallet(Wallet.createRandom().privateKey);
        await hire(market, applicant, operator, signal);
        const watch = watches === undefined ? {} : { watch: { enabled: true, share: 1, requesters: [watches] } };
        const worker = await createWorker(
          {
            operator,
            rpc: market.chain.rpc,
            deployment: market.deployment,
            dataDir: join(folder.path, String(index)),
            // They run on the requester's machine, which has pinned the engines already.
            cacheDir: conunPaths().pinnedCode,
            lockDir: join(folder.path, "locks"),
            config: { work, pay: { direct: true }, phones: { enabled: phones }, ...watch },
            works: watches === undefined,
            log: log.child({ worker: index }),
          },
          modules,
        );
        workers.push(worker);
        await worker.start(signal);
        return worker;
      });
    const hired = await market.setUp(() => Promise.allSettled(employAll()));
    const failed = hired.find((outcome) => outcome.status === "rejected");
    if (failed !== undefined) throw failed.reason;
    return {
      workers: hired.flatMap((outcome) => (outcome.status === "fulfilled" ? [outcome.value] : [])),
      condition,
      stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Gives an operator coins for gas, and its owner's stake to work with if it is to work. */
async function hire(market: Workplace, applicant: Applicant, operator: Wallet, signal: AbortSignal): Promise<void> {
  const { chain, deployment } = market;
  const { owner, proofs, watches } = applicant;
  const client = await createClient({ rpc: chain.rpc, deployment, signer: owner, signal });
  try {
    const gas = client.tx?.send({ to: operator.address as Address, data: "0x", value: GAS, kind: "gas" }, { signal });
    if (watches !== undefined) return void (await gas);
    const votes = proofs === undefined ? [{ market: deployment.market, units: toUnits(STAKE) }] : [];
    const judged = deployment.disputeGame;
    const stakes = judged === undefined ? votes : [...votes, { market: judged, units: toUnits(proofs ?? STAKE) }];
    const amount = fromUnits(stakes.reduce((sum, { units }) => sum + units, 0n));
    await Promise.all([market.give(owner.address, amount), gas]);
    await deposit(client, amount, signal);
    for (const one of stakes) await employ(client, operator, one, signal);
  } finally {
    await client.close();
  }
}
