import type { Reckoning } from "./reckoning.ts";

/** Why a job, or a batch of it, is not worked on; with what a person can do about it. */
export const REFUSALS = {
  "job-closed": "The requester closed the job.",
  "job-stopped": "The network's administrator has stopped the job, or revoked its user.",
  "posting-over": "The job's claim deadline has passed, or is too close for another batch.",
  "spec-unknown": "The job uses something that this version of the worker does not know. Update the worker.",
  "requester-refused": "The requester is on your list `refuse.requesters`.",
  "requester-not-accepted": "You accept some requesters only (`accept.requesters`), and this is not one of them.",
  "program-refused": "The program is on your list `refuse.programs`.",
  "program-not-accepted": "You accept some programs only (`accept.programs`), and this is not one of them.",
  "not-in-pool": "Only members of its pool may claim it. The pool's manager adds the owner with `conun pool add`.",
  "pool-not-accepted":
    "It is a quorum job of a pool that is not in `accept.pools`: its other members could outvote you.",
  excluded: "The job asks this owner not to claim it, usually because it checks the owner's own results.",
  "containers-off":
    "It is a container job, and you have not allowed its pool and requester. If you trust them, run " +
    "`conun-worker containers allow --pool NUMBER --requester ADDRESS`, or `--invited` for a closed network's users.",
  "containers-unavailable": "It is a container job, and this machine cannot run containers: see `conun-worker doctor`.",
  "not-deterministic": "Its program is not deterministic, so votes or disputes would punish correct results.",
  "resources-lacking": "A task needs another platform, or more threads, GPUs or disk than this worker offers.",
  "no-spare-replica":
    "Its batches have no spare slot: a single wrong result voids one, and nobody is paid. Set " +
    "`accept.without_spare` to take such jobs.",
  "resolver-not-accepted": "It uses a dispute resolver that you do not accept (`accept.resolvers`).",
  "resolver-void": "Its dispute resolver is disabled, so no new batch can start.",
  "window-too-long": "The bond would be locked for longer than `accept.max_window_hours`.",
  "no-resolver-stake":
    "The operator has no stake allocated for the job's dispute resolver. The owner allocates it with " +
    "`conun-worker stake setup`, or `stake authorise`.",
  "price-rising":
    "It pays less than your floor or its costs now, but its price rises: it is taken once the price is high enough.",
  "too-cheap":
    "It pays less than your floor (`price.per_hour`, `price.per_gpu_hour`, `price.per_billion_steps`, `price.per_task`).",
  "at-a-loss":
    "It pays less than its gas, its electricity and its risk. It is taken when gas is cheaper, or with " +
    "`price.at_a_loss`.",
  "task-too-long":
    "A task would take longer than `work.max_task_seconds`, a segment than `work.max_segment_seconds`, or a " +
    "container than `containers.max_task_hours`.",
  "memory-too-large":
    "A task may use more memory than `work.max_memory_mib`, or a container than `containers.memory_mib`.",
  "output-too-large":
    "The outputs may be larger than `work.max_output_mib`, `work.max_checkpoint_mib` or `work.max_batch_output_mib`.",
  "too-slow": "This machine cannot finish a batch in the time that the job gives.",
  "no-stake": "The operator has no allocation of stake. The owner authorises it with `conun-worker stake`.",
  "bond-too-high": "The bond of one batch is above `stake.max_per_batch`.",
  "stake-at-risk":
    "One more bond would exceed `stake.max_at_risk`. It frees up as batches are paid; with a higher limit more can be lost.",
  "job-on-hold":
    "A result of this worker in the job is challenged or was refuted, so its other bonds there are locked for longer. " +
    "Such jobs get a quarter of the usable stake; the rest is kept for other jobs.",
  "allotment-full":
    "The operator's allocation is reserved in full. The owner can raise it; it frees up as batches are paid.",
  "budget-short": "What is left of the job's budget does not cover another batch.",
  "slots-taken": "Others hold all open slots.",
  "others-first": "Other workers go first; this worker's turn comes in a few seconds.",
  "set-aside":
    "They could not be claimed a moment ago, or other workers have announced them. They are tried again within minutes.",
  "owner-in-batch": "The owner has a slot in the batch already; each owner has one vote.",
  barred: "The owner released this batch or let it expire, or its result was proven wrong.",
  "not-drawn": "The lottery lets others claim first; soon all may.",
  "claims-stopped": "The market's guardian has stopped new claims for a time.",
  "manifest-unavailable": "The job's manifest could not be fetched from the places it names.",
  "program-unavailable": "The program could not be fetched from the places the job names.",
  "inputs-unavailable": "The inputs could not be fetched from the places the job names.",
  "outputs-refused": "No storage that the job names, and none of `storage.publish`, takes its outputs from workers.",
  "protocol-mismatch": "Its storage service and this worker are of different releases. Upgrade the older one.",
  "keeper-not-found": "Payment needs a receipt from a storage attester that does not answer, or rejects its outputs.",
  "keeper-owes": "Its storage attester owes a receipt for your outputs: `conun-worker status` shows which, and why.",
  "not-a-reader":
    "The job is private, and this worker has no key for it. A job is encrypted to the workers that had joined its pool and " +
    "published their keys when it was posted.",
  "envelope-invalid": "The job is private, but its keys belong to another job, or it names a resolver or no pool.",
  "content-wrong": "What storage served is not what the job names on chain.",
  "program-invalid": "The machine refuses the program, or it is not the one the job names.",
  "disk-full": "This machine's disk has too little free space for a task.",
  "host-failure": "This machine could not run a task of it (memory, time, a killed process).",
  "gas-low":
    "The operator's balance for gas is below `gas.min_balance`. Send it native tokens; where CON pays for gas, use `conun-worker stake gas`.",
  "defence-short":
    "The operator has too little gas to defend results that can be challenged. Send it native tokens; where CON pays for gas, use `conun-worker stake gas`.",
  "too-much-to-defend":
    "This machine could not replay more results in time if all were challenged. Work resumes as batches " +
    "are paid; more `work.cores` raise the bound.",
  replaying: "All cores are replaying tasks for disputes, which take priority over new work.",
  waiting: "Enough work is queued for now; it is reconsidered as the queue empties.",
  reserved:
    "The free threads, memory or GPUs are kept for a larger task of another job, which has had less than its share.",
  draining: "The network's administrator has drained this machine. `conun network drain MACHINE --undo` ends that.",
  preparing: "Program and inputs are being fetched and checked.",
  "all-done": "All its batches are done or in progress.",
} as const;

export type RefusalReason = keyof typeof REFUSALS;

/** One reason with the figures of the case. */
export interface Refusal {
  readonly reason: RefusalReason;
  readonly detail: string;
  /** Where it is refused because it does not pay. */
  readonly reckoning?: Reckoning;
}

export function refuse(reason: RefusalReason, detail: string): Refusal {
  return { reason, detail };
}
