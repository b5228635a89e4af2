import { toBeHex } from "ethers";
import type { AssignmentRef } from "../../../sdk/src/protocol/dispute.ts";
import { decodeExtension, encodeExtension } from "../../../sdk/src/protocol/extension.ts";
import type { JobSpec } from "../../../sdk/src/protocol/market.ts";
import { type Address, type Hex, NOBODY, ZERO_HASH } from "../../../sdk/src/protocol/primitives.ts";
import { estimateCost } from "../../../sdk/src/requester/plan/cost.ts";
import { planVersion1Job } from "../../lib/version-1-jobs.ts";
import { KEEPER, REQUESTER, wordOf } from "../world/accounts.ts";
import type { Cast } from "../world/cast.ts";
import { DAY, HOUR, STEP_PRICE, YEAR } from "../world/prices.ts";
import { type Call, LATENCY } from "../world/scene.ts";
import { isMarket, POOLS } from "../world/setting.ts";
import { LIMITS, PROGRAMS, TASK_PRICE, TASKS, TASKS_ROOT } from "../world/work.ts";
import { demandOf } from "./demands.ts";

/** The jobs that the SDK plans: by proofs, by votes, of a project with its member's money, and with the pot's; by proofs in version 2, and in ann's pool. */
export const KINDS = ["proofs", "votes", "project", "sponsored", "backups", "pool"] as const;
export type Kind = (typeof KINDS)[number];

type Options = Parameters<typeof planVersion1Job>[0];

const EXECUTE_SECONDS = 1_800;
/** Seconds before a decision is due at which a job is posted: its results are in their window then. */
const BEFORE_DECISION = 6 * HOUR;

/** A job as the SDK plans it now. What a task's steps would cost is its fee, unless a pot pays: that goes by steps. */
export function plannedJob(cast: Cast, requester: Address, kind: Kind, asked: Partial<Options> = {}): JobSpec {
  const { stage, scene } = cast;
  const ofProject = kind === "project" || kind === "sponsored";
  const projects = scene.events.get("ProjectRegistered") ?? [];
  const project = projects.find(({ fields }) => fields.lead === requester)?.fields.id as Hex | undefined;
  const taskFee = kind === "sponsored" ? 0n : TASK_PRICE;
  const options = {
    replicas: kind === "votes" ? 2 : 1,
    batchSize: 1,
    price: { taskFee, stepPrice: kind === "sponsored" ? STEP_PRICE : 0n },
    limits: {
      steps: LIMITS.steps,
      memoryBytes: Number(LIMITS.pages) * 65_536,
      outputBytes: Number(LIMITS.outputBytes),
    },
    timeouts: { execute: EXECUTE_SECONDS, match: (ofProject ? 10 : 3) * DAY },
    ...(ofProject && project !== undefined ? { project } : {}),
    ...asked,
  };
  const work = { programId: PROGRAMS.useful, tasksRoot: TASKS_ROOT, taskCount: TASKS, manifestDigest: TASKS_ROOT };
  const resolver = kind === "votes" ? undefined : scene.contracts.address("disputeGame");
  const chain = { terms: stage.terms, parameters: stage.parameters, now: scene.now, resolver };
  const spec = planVersion1Job(options, { ...work, measured: undefined }, chain, { requester, salt: ZERO_HASH });
  const terms = (scene.events.get("TermsSet")?.at(-1)?.fields.terms as number | undefined) ?? spec.terms;
  const extension = scene.has("market.deliver") ? wordOf(KEEPER) : spec.extension;
  const planned = { ...spec, terms, extension, budget: kind === "sponsored" ? 0n : budgetOf(cast, spec) };
  if (kind === "pool") return inPool(cast, planned, "manager");
  return kind === "backups" ? inVersion2(cast, planned) : planned;
}

/** With the shortest window, and a backup delay shorter than a task. Contracts of version 1 get the job as it is. */
function inVersion2({ scene, stage }: Cast, spec: JobSpec): JobSpec {
  if (!scene.has("market.version")) return spec;
  const extension = encodeExtension({ ...decodeExtension(spec), replaySpeed: 10n ** 9n, backupDelay: 60 });
  return { ...spec, version: 2, extension, challengeWindow: stage.parameters.minWindow };
}

/** Contracts without pools get the job as it is. */
function inPool(cast: Cast, spec: JobSpec, place: (typeof POOLS)[number]): JobSpec {
  if (!cast.scene.has("market.pools")) return spec;
  const job = spec.resolver === NOBODY ? { ...spec, version: 2 } : inVersion2(cast, spec);
  return { ...job, extension: encodeExtension({ ...decodeExtension(job), pool: POOLS.indexOf(place) + 1 }) };
}

/** Enough for all batches at once. */
export const budgetOf = ({ stage }: Cast, spec: JobSpec): bigint => estimateCost(spec, undefined, stage.terms).tiedUp;

export const posting = (spec: JobSpec): Call => ({ from: REQUESTER, name: "market.post", args: { spec, hint: "" } });

/** The job with which a world of the market begins. */
function firstJob(cast: Cast): JobSpec {
  const { auditRate } = cast.setting;
  const planned = (asked: Partial<Options>): JobSpec =>
    plannedJob(cast, REQUESTER, "proofs", auditRate === undefined ? asked : { ...asked, auditRate, replicas: 1 });
  switch (cast.setting.world) {
    case "votes":
      return plannedJob(cast, REQUESTER, "votes");
    case "rising":
      return {
        ...planned({ price: { taskFee: TASK_PRICE, stepPrice: 2n * STEP_PRICE } }),
        minStepPrice: 0n,
        rampSeconds: 2 * DAY,
      };
    case "hurried":
      return planned({ timeouts: { execute: EXECUTE_SECONDS, match: HOUR } });
    case "busy":
      return planned({ replicas: 2 });
    default:
      return planned({});
  }
}

/**
 * Posts the job of a market, and one that runs whenever a decision of the coalition becomes due: a market is never empty.
 * Asks on the chain for outputs that were not stored.
 */
export async function playRequester(cast: Cast): Promise<void> {
  const { scene, board, setting, coalition } = cast;
  scene.on<AssignmentRef>("ResultRevealed", (ref) => {
    const { spec } = board.job(ref.jobId);
    if (spec.requester !== REQUESTER || spec.resolver === NOBODY) return;
    if (board.sealed(board.assignment(ref))?.way !== "kept") return;
    const matter = `ask ${ref.jobId}/${ref.batch}/${ref.slot}/${ref.turn}`;
    scene.plan(matter, scene.now + LATENCY, () => demandOf(cast, REQUESTER, ref, 0), true);
  });
  scene.on<{ delay: bigint }>("CallScheduled", ({ delay }, { call }) => {
    if (!coalition.has(call.from) || delay > YEAR) return;
    const at = scene.now + Number(delay) - BEFORE_DECISION;
    scene.plan(`post ${at}`, at, () => posting(plannedJob(cast, REQUESTER, "proofs")), true);
  });
  if (!isMarket(setting)) return;
  const open = setting.version === 2 ? inVersion2(cast, firstJob(cast)) : firstJob(cast);
  const first = setting.pool === undefined ? open : inPool(cast, open, setting.pool);
  const posted = await scene.mine([posting({ ...first, salt: toBeHex(setting.luck ?? 0, 32) as Hex })]);
  if (posted.length === 0) throw new Error("The market refuses the job that the SDK has planned.");
}
