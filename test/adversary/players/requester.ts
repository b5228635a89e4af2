import type { AssignmentRef } from "../../../sdk/src/protocol/dispute.ts";
import type { JobSpec } from "../../../sdk/src/protocol/market.ts";
import { type Address, type Hex, NOBODY, ZERO_HASH } from "../../../sdk/src/protocol/primitives.ts";
import { estimateCost, planJob } from "../../../sdk/src/requester/plan.ts";
import { KEEPER, REQUESTER, wordOf } from "../world/accounts.ts";
import type { Cast } from "../world/cast.ts";
import { DAY, STEP_PRICE } from "../world/prices.ts";
import { LATENCY } from "../world/scene.ts";
import { isMarket } from "../world/setting.ts";
import { LIMITS, PROGRAMS, TASKS, TASKS_ROOT } from "../world/work.ts";

/** The jobs that the SDK plans: by proofs, by votes, of a project with its member's money, and with the pot's. */
export const KINDS = ["proofs", "votes", "project", "sponsored"] as const;
export type Kind = (typeof KINDS)[number];

/** A job as the SDK plans it now. What a task's steps would cost is its fee, unless a pot pays: that goes by steps. */
export function plannedJob(cast: Cast, requester: Address, kind: Kind): JobSpec {
  const { stage, scene } = cast;
  const ofProject = kind === "project" || kind === "sponsored";
  const projects = scene.events.get("ProjectRegistered") ?? [];
  const project = projects.find(({ fields }) => fields.lead === requester)?.fields.id as Hex | undefined;
  const taskFee = kind === "sponsored" ? 0n : (STEP_PRICE * LIMITS.steps) / 10n ** 9n;
  const options = {
    replicas: kind === "votes" ? 2 : 1,
    batchSize: 1,
    price: { taskFee, stepPrice: kind === "sponsored" ? STEP_PRICE : 0n },
    limits: {
      steps: LIMITS.steps,
      memoryBytes: Number(LIMITS.pages) * 65_536,
      outputBytes: Number(LIMITS.outputBytes),
    },
    timeouts: { execute: 1_800, match: (ofProject ? 10 : 3) * DAY },
    ...(ofProject && project !== undefined ? { project } : {}),
  };
  const work = { programId: PROGRAMS.useful, tasksRoot: TASKS_ROOT, taskCount: TASKS, manifestDigest: TASKS_ROOT };
  const resolver = kind === "votes" ? undefined : scene.contracts.address("disputeGame");
  const chain = { terms: stage.terms, parameters: stage.parameters, now: scene.now, resolver };
  const spec = planJob(options, { ...work, measured: undefined }, chain, { requester, salt: ZERO_HASH });
  const terms = (scene.events.get("TermsSet")?.at(-1)?.fields.terms as number | undefined) ?? spec.terms;
  const extension = scene.has("market.deliver") ? wordOf(KEEPER) : spec.extension;
  return { ...spec, terms, extension, budget: kind === "sponsored" ? 0n : budgetOf(cast, spec) };
}

/** Enough for all batches at once. */
export const budgetOf = ({ stage }: Cast, spec: JobSpec): bigint => estimateCost(spec, undefined, stage.terms).tiedUp;

/** Posts the job of a market, and asks on the chain for outputs that were not stored. */
export async function playRequester(cast: Cast): Promise<void> {
  const { scene, board, setting } = cast;
  scene.on<AssignmentRef>("ResultRevealed", (ref) => {
    const { spec } = board.job(ref.jobId);
    if (spec.requester !== REQUESTER || spec.resolver === NOBODY) return;
    if (board.sealed(board.assignment(ref))?.way !== "kept") return;
    const matter = `ask ${ref.jobId}/${ref.batch}/${ref.slot}/${ref.turn}`;
    scene.plan(matter, scene.now + LATENCY, async () => {
      const args = { ...ref, spec, kind: "output", position: 0n, index: 0 };
      const value = await scene.read<bigint>("disputeGame.demandPayment");
      scene.planOnce(`${matter} now`, scene.now, { from: REQUESTER, name: "disputeGame.demand", args, value });
      return undefined;
    });
  });
  if (!isMarket(setting)) return;
  const spec = plannedJob(cast, REQUESTER, setting.world as Kind);
  const posted = await scene.mine([{ from: REQUESTER, name: "market.post", args: { spec, hint: "" } }]);
  if (posted.length === 0) throw new Error("The market refuses the job that the SDK has planned.");
}
