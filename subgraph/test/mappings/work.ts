import { id } from "ethers";
import { ADDRESSES, type Case, emit, together, word } from "../lib/cases.ts";
import {
  assignmentOf,
  batchOf,
  CON,
  claimed,
  committed,
  deployed,
  hired,
  JOB,
  MANIFEST,
  OPERATOR,
  OWNER,
  posted,
  REQUESTER,
  RESOLVER,
  reading,
  revealed,
  settled,
  TIME,
} from "../lib/story.ts";

const EARNED = (97n * CON) / 100n;
const PAID = (102n * CON) / 100n;

const manifest = {
  kind: "conun/job",
  version: 1,
  name: "ray tracer",
  description: "",
  program: { cid: "bafy1", size: 12345 },
  inputs: { cid: "bafy2", size: 4096 },
  outputs: { mediaType: "text/plain" },
};

/** What events about the first turn of batch 0 name. */
const TURN = { jobId: JOB, batch: 0, allotmentId: 1, slot: 0, turn: 1 };
/** A turn ends without guilt. */
const letGo = (batch: number, slot: number) => emit("JobMarket", "AssignmentReleased", { ...TURN, batch, slot });
const prepaid = (balance: bigint) => emit("JobMarket", "PrepaidChanged", { requester: REQUESTER, balance });
const sent = (from: string, to: string, value: bigint) => emit("ConunToken", "Transfer", { from, to, value });

/** The way of a batch that goes well, and of one that nobody finishes. */
export const work: readonly Case[] = [
  {
    name: "a job's manifest is read from the storage, with the digest that tells whose it is",
    files: [{ cid: MANIFEST, content: JSON.stringify(manifest) }],
    blocks: [{ timestamp: TIME, events: [...deployed(), posted()] }, ...reading(TIME + 1)],
    assertions: [
      {
        query: `{ job(id: "${JOB}") { manifest { digest name programCid programSize inputsSize mediaType } } }`,
        expected: {
          job: {
            manifest: {
              digest: id(JSON.stringify(manifest)),
              name: "ray tracer",
              programCid: "bafy1",
              programSize: "12345",
              inputsSize: "4096",
              mediaType: "text/plain",
            },
          },
        },
      },
    ],
  },
  {
    name: "a batch is claimed, committed to, revealed and paid",
    blocks: [
      { timestamp: TIME, events: [...deployed(), ...hired(), posted(), claimed(2)] },
      { timestamp: TIME + 10, events: [committed(2), revealed(2)] },
      {
        timestamp: TIME + 20,
        events: [
          ...settled(2),
          emit("ConunToken", "Transfer", { from: ADDRESSES.JobMarket, to: OWNER, value: EARNED }),
        ],
      },
    ],
    assertions: [
      {
        query: `{ job(id: "${JOB}") { batchCount funded reserved spent settledBatches tasks steps requester { id }
          resolver { id } payers { account { id } paid } } }`,
        expected: {
          job: {
            batchCount: "3",
            funded: String(5n * CON),
            reserved: "0",
            spent: String(PAID),
            settledBatches: "1",
            tasks: "5", // the last batch is shorter
            steps: "2000000000",
            requester: { id: REQUESTER },
            resolver: null,
            payers: [{ account: { id: REQUESTER }, paid: String(5n * CON) }],
          },
        },
      },
      {
        query: `{ batch(id: "${batchOf(2)}") { number firstTask taskCount status reserved
          settlement { resultRoot earned fees } slots { number assignment { id } } } }`,
        expected: {
          batch: {
            number: "2",
            firstTask: "20",
            taskCount: "5",
            status: "SETTLED",
            reserved: "0",
            settlement: { resultRoot: word("e"), earned: String(EARNED), fees: String(PAID - EARNED) },
            slots: [{ number: 0, assignment: { id: assignmentOf(2) } }],
          },
        },
      },
      {
        query: `{ assignment(id: "${assignmentOf(2)}") { status claimedAt committedAt revealedAt endedAt steps earned
          reservation { amount since allotment { reserved amount } } } }`,
        expected: {
          assignment: {
            status: "PAID",
            claimedAt: String(TIME),
            committedAt: String(TIME + 10),
            revealedAt: String(TIME + 10),
            endedAt: String(TIME + 20),
            steps: "2000000000",
            earned: String(EARNED),
            reservation: {
              amount: String(4n * CON),
              since: String(TIME),
              allotment: { reserved: "0", amount: String(10n * CON) },
            },
          },
        },
      },
      {
        query: `{ owner(id: "${OWNER}") { earned paid claims account { credit balance } record { id } }
          events(where: { name: "BatchSettled" }) { parameters job { id } } }`,
        expected: {
          owner: {
            earned: String(EARNED),
            paid: 1,
            claims: 1,
            account: { credit: "0", balance: String(EARNED) },
            record: null, // only provable jobs give one
          },
          events: [
            {
              parameters: JSON.stringify({
                jobId: JOB,
                batch: "2",
                resultRoot: word("e"),
                totalSteps: "2000000000",
                paid: String(PAID),
              }),
              job: { id: JOB },
            },
          ],
        },
      },
    ],
  },
  {
    name: "a batch that its worker leaves is as if it was never claimed, and the worker pays for it",
    blocks: [
      { timestamp: TIME, events: [...deployed(), ...hired(), posted(), claimed(0)] },
      {
        timestamp: TIME + 700,
        events: [
          emit("JobMarket", "AssignmentExpired", {
            jobId: JOB,
            batch: 0,
            allotmentId: 1,
            slot: 0,
            turn: 1,
            penaltyUnits: 500_000,
          }),
          emit("WorkerRegistry", "Penalised", {
            allotmentId: 1,
            owner: OWNER,
            market: ADDRESSES.JobMarket,
            units: 500_000,
          }),
        ],
      },
    ],
    assertions: [
      {
        query: `{ job(id: "${JOB}") { reserved } batch(id: "${batchOf(0)}") { status stepPrice reserved held }
          assignment(id: "${assignmentOf(0)}") { status penalty }
          penalty(id: "${assignmentOf(0)}") { reason amount owner { id } }
          owner(id: "${OWNER}") { stake allotted penalties expired } allotments { amount reserved }
          market(id: "market") { penalties } }`,
        expected: {
          job: { reserved: "0" },
          batch: { status: "OPEN", stepPrice: null, reserved: "0", held: 0 },
          assignment: { status: "EXPIRED", penalty: String(CON / 2n) },
          penalty: { reason: "EXPIRED", amount: String(CON / 2n), owner: { id: OWNER } },
          owner: {
            stake: String((199n * CON) / 2n),
            allotted: String((19n * CON) / 2n),
            penalties: String(CON / 2n),
            expired: 1,
          },
          allotments: [{ amount: String((19n * CON) / 2n), reserved: "0" }],
          market: { penalties: String(CON / 2n) },
        },
      },
    ],
  },
  {
    name: "an audit opens one more slot at a price of its own, and whether a callback took the result is written down",
    blocks: [
      {
        timestamp: TIME,
        events: [...deployed(), ...hired(), posted({ resolver: RESOLVER }), claimed(0), committed(0)],
      },
      {
        timestamp: TIME + 10,
        events: [
          emit("JobMarket", "AuditLotteryBegun", { jobId: JOB, batch: 0 }),
          emit("JobMarket", "AuditOpened", { jobId: JOB, batch: 0, slots: 2 }),
          claimed(0, 1, { stepPrice: CON }),
          emit("JobMarket", "CallbackNotified", { jobId: JOB, batch: 0, callback: REQUESTER, success: true }),
        ],
      },
    ],
    assertions: [
      {
        query: `{ batch(id: "${batchOf(0)}") { status audited slotCount held stepPrice }
          events(where: { name: "CallbackNotified" }) { parameters job { id } } }`,
        expected: {
          batch: { status: "OPEN", audited: true, slotCount: 2, held: 2, stepPrice: String(CON / 100n) },
          events: [
            {
              parameters: JSON.stringify({ jobId: JOB, batch: "0", callback: REQUESTER, success: true }),
              job: { id: JOB },
            },
          ],
        },
      },
    ],
  },
  {
    name: "where too few came to vote the batch is tried again, with all the slots that it begins with",
    blocks: [
      {
        timestamp: TIME,
        events: [...deployed(), ...hired(), posted({ replicas: 2 }), claimed(0, 0), committed(0, 0)],
      },
      {
        timestamp: TIME + 20,
        events: [letGo(0, 0), emit("JobMarket", "BatchReopened", { jobId: JOB, batch: 0, round: 1 })],
      },
    ],
    assertions: [
      {
        query: `{ batch(id: "${batchOf(0)}") { status round slotCount held unrevealed stepPrice reserved }
          assignments { status endedAt } allotments { reserved } job(id: "${JOB}") { reserved } }`,
        expected: {
          batch: { status: "OPEN", round: 1, slotCount: 3, held: 0, unrevealed: 0, stepPrice: null, reserved: "0" },
          assignments: [{ status: "RELEASED", endedAt: String(TIME + 20) }],
          allotments: [{ reserved: "0" }],
          job: { reserved: "0" },
        },
      },
    ],
  },
  {
    name: "votes without a quorum end the batch in one go, and nothing is paid",
    blocks: [
      {
        timestamp: TIME,
        events: [...deployed(), ...hired(), posted({ replicas: 2 }), ...[0, 1].map((slot) => claimed(0, slot))],
      },
      { timestamp: TIME + 10, events: [committed(0, 0), committed(0, 1), revealed(0, 0), revealed(0, 1)] },
      {
        timestamp: TIME + 20,
        events: [letGo(0, 0), letGo(0, 1), emit("JobMarket", "BatchRefunded", { jobId: JOB, batch: 0 })],
      },
    ],
    assertions: [
      {
        query: `{ batch(id: "${batchOf(0)}") { status held revealed reserved settlement { resultRoot paid stepPrice } }
          assignments { status } job(id: "${JOB}") { reserved refundedBatches spent } }`,
        expected: {
          batch: {
            ...{ status: "REFUNDED", held: 0, revealed: 0, reserved: "0" },
            settlement: { resultRoot: null, paid: "0", stepPrice: String(CON / 100n) },
          },
          assignments: [{ status: "RELEASED" }, { status: "RELEASED" }],
          job: { reserved: "0", refundedBatches: "1", spent: "0" },
        },
      },
    ],
  },
  {
    name: "who commits and shows nothing is refuted, and the window of the others begins",
    blocks: [
      {
        timestamp: TIME,
        events: [...deployed(), ...hired(), posted({ replicas: 2 }), ...[0, 1].map((slot) => claimed(0, slot))],
      },
      { timestamp: TIME + 10, events: [committed(0, 0), committed(0, 1), revealed(0, 0)] },
      {
        timestamp: TIME + 20,
        events: [
          emit("JobMarket", "AssignmentRefuted", { jobId: JOB, batch: 0, owner: OWNER, allotmentId: 1, slot: 1 }),
        ],
      },
    ],
    assertions: [
      {
        query: `{ batch(id: "${batchOf(0)}") { status held revealed unrevealed stepPrice } }`,
        expected: {
          batch: { status: "REVEALED", held: 1, revealed: 1, unrevealed: 0, stepPrice: String(CON / 100n) },
        },
      },
    ],
  },
  {
    name: "a holder announces another place for its outputs",
    blocks: [
      {
        timestamp: TIME,
        events: [
          ...[...deployed(), ...hired(), posted(), claimed(0), committed(0), revealed(0)],
          emit("JobMarket", "OutputsAnnounced", { ...TURN, hint: "bafy https://elsewhere.example" }),
        ],
      },
    ],
    assertions: [
      {
        query: `{ assignment(id: "${assignmentOf(0)}") { hint announcedHint } }`,
        expected: { assignment: { hint: "bafy", announcedHint: "bafy https://elsewhere.example" } },
      },
    ],
  },
  {
    name: "pay that waits for a delivery is no credit, before or after it is released",
    blocks: [
      {
        timestamp: TIME,
        events: [
          ...[...deployed(), ...hired(), posted({ extension: `0x${OPERATOR.slice(2).padStart(64, "0")}` })],
          ...[0, 1].flatMap((batch) => [
            ...[claimed(batch), committed(batch), revealed(batch), ...settled(batch)],
            emit("JobMarket", "PayWithheld", { jobId: JOB, batch, owner: OWNER, slot: 0, amount: EARNED }),
          ]),
          emit("JobMarket", "OutputShown", { jobId: JOB, batch: 1, slot: 0 }),
          emit("JobMarket", "PayReleased", { jobId: JOB, batch: 1, owner: OWNER, slot: 0, amount: EARNED }),
          emit("ConunToken", "Transfer", { from: ADDRESSES.JobMarket, to: OWNER, value: EARNED }),
          emit("JobMarket", "OutputsDelivered", { jobId: JOB, batch: 1, resultRoot: word("e") }),
        ],
      },
    ],
    assertions: [
      {
        query: `{ job(id: "${JOB}") { keeper } owner(id: "${OWNER}") { withheld account { credit } }
          first: assignment(id: "${assignmentOf(0)}") { withheld } second: assignment(id: "${assignmentOf(1)}") { withheld } }`,
        expected: {
          job: { keeper: OPERATOR },
          owner: { withheld: String(EARNED), account: { credit: "0" } },
          first: { withheld: String(EARNED) },
          second: { withheld: "0" },
        },
      },
    ],
  },
  {
    name: "a prepaid balance takes deposits, pays for jobs, has back what is left, and is paid out",
    blocks: [
      {
        timestamp: TIME,
        events: [...deployed(), prepaid(9n * CON), sent(REQUESTER, ADDRESSES.JobMarket, 9n * CON)],
      },
      { timestamp: TIME + 1, events: together(word("1"), posted(), prepaid(4n * CON)) },
      {
        timestamp: TIME + 2,
        events: together(
          word("2"),
          emit("JobMarket", "JobClosed", { jobId: JOB, by: REQUESTER, freed: 3n * CON }),
          emit("JobMarket", "JobRefunded", { jobId: JOB, payer: REQUESTER, amount: 3n * CON }),
          prepaid(7n * CON),
        ),
      },
      { timestamp: TIME + 3, events: [prepaid(5n * CON), sent(ADDRESSES.JobMarket, REQUESTER, 2n * CON)] },
    ],
    assertions: [
      {
        query: `{ account(id: "${REQUESTER}") { prepaid credit } job(id: "${JOB}") { funded refunded } }`,
        expected: {
          account: { prepaid: String(5n * CON), credit: "0" },
          job: { funded: String(5n * CON), refunded: String(3n * CON) },
        },
      },
    ],
  },
];
