import { ADDRESSES, address, type Case, emit, word } from "../lib/cases.ts";
import { deployed, RESOLVER, TIME } from "../lib/story.ts";

const timelock = "ConunTimelock";
const token = "ConunToken";
const HOLDER = address("6");
const NOBODY = address("0");

export const governance: readonly Case[] = [
  {
    name: "what governance decides waits, and is carried out or taken back",
    blocks: [
      {
        timestamp: TIME,
        events: [
          emit(timelock, "RoleGranted", { role: word("1"), account: HOLDER }),
          emit(timelock, "RoleGranted", { role: word("2"), account: HOLDER }),
          emit(timelock, "RoleRevoked", { role: word("2"), account: HOLDER }),
          ...["a", "b"].map((digit) =>
            emit(timelock, "CallScheduled", {
              id: word(digit),
              target: ADDRESSES.JobMarket,
              data: "0x1234",
              delay: 100,
            }),
          ),
          emit(timelock, "Cancelled", { id: word("b") }),
        ],
      },
      { timestamp: TIME + 100, events: [...deployed(), emit(timelock, "CallExecuted", { id: word("a") })] },
    ],
    assertions: [
      {
        query: `{ operations(orderBy: id) { status readyAt endedAt calls { target data } }
          roleMembers(where: { active: true }) { role account } terms_collection { number providerFee setAt } }`,
        expected: {
          operations: [
            {
              status: "EXECUTED",
              readyAt: String(TIME + 100),
              endedAt: String(TIME + 100),
              calls: [{ target: ADDRESSES.JobMarket, data: "0x1234" }],
            },
            {
              status: "CANCELLED",
              readyAt: String(TIME + 100),
              endedAt: String(TIME),
              calls: [{ target: ADDRESSES.JobMarket, data: "0x1234" }],
            },
          ],
          roleMembers: [{ role: word("1"), account: HOLDER }],
          terms_collection: [{ number: 1, providerFee: "30000", setAt: String(TIME + 100) }],
        },
      },
    ],
  },
  {
    name: "what was taken back can be decided again, and one that calls nothing can be taken back",
    blocks: [
      {
        timestamp: TIME,
        events: [
          emit(timelock, "CallScheduled", { id: word("a"), target: ADDRESSES.JobMarket, delay: 100 }),
          emit(timelock, "Cancelled", { id: word("a") }),
          emit(timelock, "Cancelled", { id: word("c") }),
        ],
      },
      {
        timestamp: TIME + 50,
        events: [emit(timelock, "CallScheduled", { id: word("a"), target: ADDRESSES.JobMarket, delay: 100 })],
      },
    ],
    assertions: [
      {
        query: "{ operations { status readyAt calls { target } } }",
        expected: {
          operations: [{ status: "SCHEDULED", readyAt: String(TIME + 150), calls: [{ target: ADDRESSES.JobMarket }] }],
        },
      },
    ],
  },
  {
    name: "a judge is added and voided, and new claims are stopped",
    blocks: [
      { timestamp: TIME, events: [...deployed(), emit("JobMarket", "ResolverAdded", { resolver: RESOLVER })] },
      {
        timestamp: TIME + 50,
        events: [
          emit("JobMarket", "ClaimsStopped", { guardian: HOLDER, until: TIME + 100 }),
          emit("JobMarket", "ResolverClosed", { resolver: RESOLVER }),
          emit("JobMarket", "SlashOverturned", { quarantineId: 1 }),
          emit("JobMarket", "ResolverVoided", { resolver: RESOLVER }),
        ],
      },
    ],
    assertions: [
      {
        query: '{ resolvers { id status addedAt closedAt voidedAt } market(id: "market") { claimsStoppedUntil } }',
        expected: {
          resolvers: [
            {
              id: RESOLVER,
              status: "VOID",
              addedAt: String(TIME),
              closedAt: String(TIME + 50),
              voidedAt: String(TIME + 50),
            },
          ],
          market: { claimsStoppedUntil: String(TIME + 100) },
        },
      },
    ],
  },
  {
    name: "CON is minted, moved, burned, and votes",
    blocks: [
      {
        timestamp: TIME,
        events: [
          emit(token, "Transfer", { from: NOBODY, to: HOLDER, value: 100 }),
          emit(token, "Transfer", { from: HOLDER, to: address("7"), value: 30 }),
          emit(token, "Transfer", { from: address("7"), to: NOBODY, value: 10 }),
          emit(token, "DelegateChanged", { delegator: HOLDER, toDelegate: address("7") }),
          emit(token, "DelegateVotesChanged", { delegate: address("7"), newVotes: 70 }),
        ],
      },
    ],
    assertions: [
      {
        query: "{ accounts(orderBy: id) { id balance credit delegate votes } }",
        expected: {
          accounts: [
            { id: HOLDER, balance: "70", credit: "0", delegate: address("7"), votes: "0" },
            { id: address("7"), balance: "20", credit: "0", delegate: null, votes: "70" },
          ],
        },
      },
    ],
  },
];
