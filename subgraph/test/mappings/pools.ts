import { encodeExtension } from "@conun/sdk/protocol";
import { address, type Case, emit } from "../lib/cases.ts";
import {
  claimed,
  committed,
  deployed,
  hired,
  JOB,
  OPERATOR,
  OWNER,
  posted,
  RESOLVER,
  revealed,
  settled,
  TIME,
} from "../lib/story.ts";

const [MANAGER, NEXT] = [address("7"), address("8")];
/** More than one byte of the extension. */
const POOL = 258;
const change = (event: string, params: Record<string, string>) => emit("WorkerPools", event, { pool: POOL, ...params });

export const pools: readonly Case[] = [
  {
    name: "a pool has its current members and manager, and an operator its profile",
    blocks: [
      {
        timestamp: TIME,
        events: [
          ...deployed(),
          ...hired(),
          change("PoolCreated", { manager: MANAGER, name: "lab" }),
          change("PoolMemberAdded", { owner: OWNER }),
          change("PoolMemberAdded", { owner: MANAGER }),
          change("PoolOffered", { nextManager: NEXT }),
          emit("WorkerPools", "WorkerProfileSet", { owner: OWNER, operator: OPERATOR, profile: "0x7b7d" }),
        ],
      },
      {
        timestamp: TIME + 1,
        events: [change("PoolMemberRemoved", { owner: MANAGER }), change("PoolAccepted", { manager: NEXT })],
      },
    ],
    assertions: [
      {
        query: "{ pools { number name manager nextManager memberCount members { owner } } operators { profile } }",
        expected: {
          pools: [
            {
              number: POOL,
              name: "lab",
              manager: NEXT,
              nextManager: null,
              memberCount: 1,
              members: [{ owner: OWNER }],
            },
          ],
          operators: [{ profile: "0x7b7d" }],
        },
      },
    ],
  },
  {
    name: "work in a pool counts neither for prices nor for a record",
    blocks: [
      {
        timestamp: TIME,
        events: [
          ...deployed(),
          ...hired(1, OWNER, RESOLVER),
          posted({ resolver: RESOLVER, extension: encodeExtension({ pool: POOL, replaySpeed: 10n ** 9n }) }),
          ...[claimed(0), committed(0), revealed(0), ...settled(0)],
        ],
      },
    ],
    assertions: [
      {
        query: `{ job(id: "${JOB}") { pool } settlements { stepPrice } records { id }
          marketIntervals(where: { length: HOUR }) { batches medianStepPrice } }`,
        expected: {
          job: { pool: POOL },
          settlements: [{ stepPrice: null }],
          records: [],
          marketIntervals: [{ batches: 1, medianStepPrice: null }],
        },
      },
    ],
  },
];
