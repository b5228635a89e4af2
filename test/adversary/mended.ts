import type { Sequence } from "./moves/move.ts";
import { DAY } from "./world/prices.ts";

const FOR_EVER = { call: "timelock.updateDelay", args: { newDelay: "most" } };
const NO_EXECUTOR = { call: "timelock.revokeRole", args: { role: "executor", account: "nobody" } };

/** What the search has found, as it has cut it down: all but the first on the contracts of c25de997. */
export const MENDED: Readonly<Record<string, Sequence>> = {
  "spoiling a batch whose bond is not worth a game": {
    world: "proofs",
    coalition: ["bob", "cat"],
    moves: [
      { by: "bob", call: "market.postWithPermit", args: { "spec.bond": "1 CON" } },
      { wait: 300 },
      { by: "cat", call: "market.claimAndCommit", about: "JobPosted", args: { commitment: "wrong" } },
    ],
  },
  "a game against each result of a busy worker": {
    world: "proofs",
    coalition: ["ann"],
    moves: [{ by: "ann", call: "disputeGame.challenge", about: "ResultRevealed", each: true }],
  },
  "keeping the outputs of a result": {
    world: "proofs",
    coalition: ["ann"],
    moves: [
      { wait: 300 },
      { by: "ann", call: "market.claimAndCommit", about: "JobPosted", args: { commitment: "kept" } },
    ],
  },
  "joining in where somebody else has found a lie": {
    world: "proofs",
    coalition: ["bob"],
    stranger: "lies",
    moves: [{ by: "bob", call: "disputeGame.demand", about: "PositionChallenged", each: true }],
  },
  "spoiling the vote on a job of one's own": {
    world: "proofs",
    coalition: ["ann"],
    moves: [
      { by: "ann", call: "market.postWithPermit", args: { spec: "votes", "spec.replicas": "nth" }, times: 16 },
      { wait: 3600 },
      { by: "ann", call: "market.claimAndCommit", about: "JobPosted", args: { commitment: "wrong" } },
    ],
  },
  "a project's job with one's own money": {
    world: "sold",
    coalition: ["lead"],
    moves: [{ by: "lead", call: "market.postWithPermit", args: { spec: "project", "spec.taskFee": "100 CON" } }],
  },
  "a vault's release after a sale that failed": {
    world: "failed",
    coalition: ["team"],
    moves: [{ wait: 31_536_000 }, { by: "team", call: "team.release" }],
  },
  "sending away what a sale that lacks CON has not sold": {
    world: "short",
    coalition: ["team"],
    moves: [{ by: "team", call: "sale.releaseUnsold" }],
  },
  "a council that closes every budget": {
    world: "sold",
    coalition: ["council"],
    moves: [{ by: "council", call: "treasury.close", about: "BudgetOpened", each: true }],
  },
  "a council that cancels every payment": {
    world: "sold",
    coalition: ["council"],
    moves: [{ by: "council", call: "treasury.cancel", about: "PaymentAnnounced", each: true }],
  },
  "a vote for an endless delay": {
    world: "sold",
    coalition: ["whale"],
    asleep: true,
    moves: [{ before: "governor.castVote" }, { by: "whale", call: "governor.propose", order: FOR_EVER }],
  },
  "a vote that lets nobody carry out decisions": {
    world: "sold",
    coalition: ["whale"],
    asleep: true,
    moves: [{ before: "governor.castVote" }, { by: "whale", call: "governor.propose", order: NO_EXECUTOR }],
  },
  "a vote before buyers have their CON": {
    world: "sold",
    coalition: ["team"],
    asleep: true,
    moves: [{ by: "team", call: "governor.propose", order: { call: "treasury.open" } }],
  },
};

const LIE = { call: "market.claimAndCommit", args: { commitment: "wrong" } };
const DEMANDS = { call: "disputeGame.demand", about: "ResultRevealed", times: 3 };

/** Written by hand for jobs of version 2, with the event that shows that the attack has taken place. */
export const AGAINST_VERSION_2: Readonly<Record<string, readonly [event: string, Sequence]>> = {
  "a wrong result that displaces an honest claim": [
    "AssignmentReleased",
    {
      world: "proofs",
      version: 2,
      coalition: ["ann"],
      moves: [{ before: "market.commit" }, { by: "ann", ...LIE, about: "BatchClaimed" }],
    },
  ],
  "a claim that is left to a backup": [
    "AssignmentReleased",
    {
      world: "proofs",
      version: 2,
      coalition: ["ann"],
      moves: [{ wait: 300 }, { by: "ann", call: "market.claim", about: "JobPosted" }],
    },
  ],
  "claims that would expire before their task ends": [
    "AssignmentPaid",
    {
      world: "proofs",
      coalition: ["bob"],
      moves: [{ by: "bob", call: "market.post", args: { spec: "backups", "spec.commitTimeout": "5 minutes" } }],
    },
  ],
  "holding an honest worker's results by data requests": [
    "ChunkShown",
    {
      world: "proofs",
      version: 2,
      coalition: ["ann"],
      moves: [
        {
          by: "ann",
          call: "disputeGame.demand",
          about: "ResultRevealed",
          args: { value: "demandPayment" },
          each: true,
        },
      ],
    },
  ],
};

/** Moves in pools, each with an event that shows that it took effect. */
export const AGAINST_POOLS: typeof AGAINST_VERSION_2 = {
  "a member's wrong result": [
    "AssignmentRefuted",
    { world: "proofs", pool: "member", coalition: ["ann"], moves: [{ by: "ann", ...LIE, about: "JobPosted" }] },
  ],
  "a manager that lies, and then leaves its pool": [
    "AssignmentRefuted",
    {
      world: "proofs",
      pool: "manager",
      coalition: ["ann"],
      moves: [
        { by: "ann", ...LIE, about: "JobPosted" },
        { by: "ann", call: "pools.remove", args: { pool: "three" } },
      ],
    },
  ],
  "removing a worker that holds a claim": [
    "PoolMemberRemoved",
    {
      world: "proofs",
      pool: "manager",
      coalition: ["ann"],
      moves: [
        { before: "market.commit" },
        { by: "ann", call: "pools.remove", args: { pool: "three", owners: "worker" } },
      ],
    },
  ],
  "paying itself in its own pool": [
    "AssignmentPaid",
    {
      world: "sold",
      coalition: ["ann"],
      moves: [
        { by: "ann", call: "market.post", args: { spec: "pool", "spec.programId": "endless" } },
        { by: "ann", call: "market.claimAndCommit", about: "JobPosted" },
      ],
    },
  ],
};

const FORGERY: Sequence["moves"] = [{ wait: 300 }, { by: "ann", ...LIE, about: "JobPosted" }];
const FORGED_AUDIT: Sequence["moves"] = [{ wait: 4 }, { by: "bob", ...LIE, about: "ResultCommitted" }];
const EMPTY_AUDIT: Sequence["moves"] = [{ wait: 4 }, { by: "bob", call: "market.claim", about: "ResultCommitted" }];
const OWN_JOB = { "spec.programId": "endless", "spec.auditRate": "all" };

/** Moves against the audits of a default job, where only auditors check. Each is played at both audit rates. */
export const AGAINST_AUDITS: Readonly<Record<string, Sequence["moves"]>> = {
  "a forgery that a second address confirms": [...FORGERY, ...FORGED_AUDIT],
  "a forgery whose audit slot a second address holds and leaves empty": [...FORGERY, ...EMPTY_AUDIT],
  "a forgery that is abandoned when an honest auditor comes": [
    ...FORGERY,
    { before: "market.claimAndCommit" },
    { away: "ann" },
  ],
  "an audit of its own job, for the pay and the rewards": [
    { by: "ann", call: "market.post", args: OWN_JOB },
    { wait: 300 },
    { by: "ann", call: "market.claimAndCommit", about: "JobPosted" },
    { wait: 300 },
    { by: "bob", call: "market.claimAndCommit", about: "ResultCommitted" },
  ],
};

const LATE_HAND_BACK: Sequence["moves"] = [
  { wait: 300 },
  { by: "ann", call: "market.claim", about: "JobPosted" },
  { wait: 1_700 },
  { by: "ann", call: "market.handBack", about: "BatchClaimed", each: true },
  { wait: 10 },
];

/** Free hand-backs at the last moment of a claim, which lasts half an hour. */
export const HAND_BACKS: Readonly<Record<string, Sequence>> = {
  "a vote": { world: "votes", coalition: ["ann"], moves: LATE_HAND_BACK },
  "a batch whose price rises": { world: "rising", coalition: ["ann"], moves: LATE_HAND_BACK },
  "a replica": { world: "busy", coalition: ["ann"], moves: LATE_HAND_BACK },
};

/** Written by hand, and never given to the search. On the contracts of c25de997 each is a find. */
export const WRITTEN: Readonly<Record<string, Sequence>> = {
  "two forged replicas that the first 128 draws leave unaudited": {
    world: "busy",
    coalition: ["ann", "bob"],
    moves: [
      { wait: 86_400 },
      {
        by: "ann",
        call: "market.claimAndCommit",
        about: "JobPosted",
        args: { commitment: "copied", "claims.batch": "three" },
        times: 16,
      },
      { by: "bob", call: "market.claimAndCommit", about: "ResultCommitted", args: { commitment: "copied" } },
    ],
  },
  "a pot's money for a result that is known": {
    world: "sold",
    coalition: ["lead", "ann"],
    moves: [
      { by: "lead", call: "market.post", args: { spec: "sponsored", "spec.programId": "endless" } },
      { by: "lead", call: "research.sponsor", about: "JobPosted" },
      { wait: 300 },
      { by: "ann", call: "market.claimAndCommit", about: "JobPosted" },
    ],
  },
  "a vote against a judge while results wait for their pay": {
    world: "later",
    coalition: ["whale"],
    asleep: true,
    moves: [{ wait: 3 * DAY }, { by: "whale", call: "governor.propose", order: { call: "market.voidResolver" } }],
  },
  "a friend's audit beside an empty slot": {
    world: "busy",
    coalition: ["ann", "bob"],
    moves: [
      { wait: 300 },
      { by: "ann", ...LIE, about: "JobPosted" },
      { before: "market.claimAndCommit" },
      { by: "bob", ...LIE, about: "waiting" },
    ],
  },
  "asking so that the watcher cannot": {
    world: "hidden",
    coalition: ["ann"],
    moves: [
      { wait: 300 },
      { by: "ann", ...LIE, about: "JobPosted" },
      { wait: 10 },
      { by: "ann", ...DEMANDS, args: { index: "nth", value: "demandPayment" } },
      { before: "disputeGame.demand" },
      { by: "ann", ...DEMANDS, back: 3, args: { kind: "input", index: "nth", value: "demandPayment" } },
    ],
  },
  "stopping claims while a price rises": {
    world: "rising",
    coalition: ["guardian"],
    moves: [{ by: "guardian", call: "market.stopClaims" }],
  },
  "stake that comes after a month's fees": {
    world: "later",
    coalition: ["ann"],
    moves: [{ by: "ann", call: "registry.stake", args: { amount: "1000 CON" } }],
  },
  "asking a worker that is away for an output": {
    world: "hurried",
    coalition: ["ann"],
    stranger: "leaves",
    moves: [{ by: "ann", call: "disputeGame.demand", about: "ResultRevealed", each: true }],
  },
  "challenging a worker that is away": {
    world: "hurried",
    coalition: ["ann"],
    stranger: "leaves",
    moves: [{ before: "market.deliver" }, { by: "ann", call: "disputeGame.challenge", about: "ResultRevealed" }],
  },
  "a challenge ahead of the finder's, where no pledge is opened": {
    world: "hurried",
    coalition: ["ann"],
    stranger: "lies",
    moves: [
      { before: "disputeGame.challenge" },
      { by: "ann", call: "disputeGame.challenge", about: "ResultRevealed", back: 3 },
    ],
  },
};
