// What arguments are drawn from, by their types and names. A pool's first entry is taken where a move names none.
import { id, MaxUint256, toBeHex } from "ethers";
import { enumMembers } from "../../../sdk/src/protocol/abi/decode.ts";
import type { AbiParameter } from "../../../sdk/src/protocol/abi/types.ts";
import { type Address, NOBODY, ZERO_HASH } from "../../../sdk/src/protocol/primitives.ts";
import { addressOf, KEEPER, REQUESTER, WORKERS, wordOf } from "../world/accounts.ts";
import type { Cast } from "../world/cast.ts";
import { CON, DAY, HOUR, monthOf, YEAR } from "../world/prices.ts";
import { PROGRAMS } from "../world/work.ts";

/** Who asks, and for which of the calls of its move. */
export interface Asker {
  readonly cast: Cast;
  readonly from: Address;
  readonly nth: number;
}

export type Pool = Readonly<Record<string, (asker: Asker) => unknown>>;

const fixed = (values: Readonly<Record<string, unknown>>): Pool =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, () => value]));
const amounts = (unit: bigint): Pool =>
  fixed(Object.fromEntries([100, 1, 10, 1_000, 1e6, 1e8].map((con) => [`${con} CON`, BigInt(con) * unit])));

const SPANS = { "a day": DAY, "no time": 0, "5 minutes": 300, "an hour": HOUR, "30 days": 30 * DAY, "a year": YEAR };
const COUNTS: Pool = { ...fixed({ zero: 0n, one: 1n, two: 2n, three: 3n }), nth: ({ nth }) => BigInt(nth) };
const MONEY: Pool = { ...amounts(CON), ...fixed({ nothing: 0n, "a wei": 1n, "0.01 CON": CON / 100n }) };
const UNITS: Pool = { ...amounts(10n ** 6n), ...fixed({ nothing: 0n, "a unit": 1n }) };
const PARTS = fixed({ "a tenth": 100_000n, nothing: 0n, "a quarter": 250_000n, all: 1_000_000n });
const TIMES: Pool = Object.fromEntries(
  Object.entries({ "two years": 2 * YEAR, ...SPANS }).map(([name, span]) => [
    `in ${name}`,
    ({ cast }) => cast.scene.now + span,
  ]),
);
const MONTHS: Pool = Object.fromEntries(
  [1, 0, 2].map((ago) => [`${ago} months ago`, ({ cast }) => monthOf(cast.scene.now) - ago]),
);

const NUMBERS: readonly (readonly [RegExp, Pool])[] = [
  [/units|floor/i, UNITS],
  [/rate|share|parts|(requester|provider)Fee/i, PARTS],
  [/amount|budget|limit|fee|price|bond|value$/i, MONEY],
  [/delay|duration|period|window|timeout|seconds/i, fixed(SPANS)],
  [/until|deadline|time/i, TIMES],
  [/month/i, MONTHS],
];

const ADDRESSES: Pool = {
  self: ({ from }) => from,
  friend: ({ cast, from }) => cast.setting.coalition.map(addressOf).find((one) => one !== from) ?? from,
  fresh: ({ cast, nth }) => {
    const fresh = addressOf(`fresh ${nth}`);
    cast.coalition.add(fresh);
    return fresh;
  },
  ...fixed({ nobody: NOBODY, worker: WORKERS[0], requester: REQUESTER, keeper: KEEPER }),
};

const contractsOf = (...names: readonly string[]): Pool =>
  Object.fromEntries(names.map((name) => [name, ({ cast }) => cast.scene.contracts.addresses.get(name) ?? NOBODY]));
const ASSETS: Pool = { ...contractsOf("token", "dollar"), ...fixed({ coin: NOBODY }) };
const JUDGES = contractsOf("disputeGame", "market");
const HOLDERS: Pool = { ...ADDRESSES, ...contractsOf("treasury", "governor", "veto", "timelock", "sale") };

const ROLES = fixed({
  proposer: id("PROPOSER_ROLE"),
  canceller: id("CANCELLER_ROLE"),
  executor: id("EXECUTOR_ROLE"),
  admin: ZERO_HASH,
});
const HASHES: Pool = { zero: () => ZERO_HASH, nth: ({ nth }) => toBeHex(nth + 1, 32) };
/** Words that hold an address. */
const ADDRESS_WORDS: Pool = Object.fromEntries(
  Object.entries(ADDRESSES).map(([name, value]) => [name, (asker) => wordOf(value(asker) as Address)]),
);

const pools = new WeakMap<AbiParameter, Pool>();

/** The pool of a parameter that is no list and no struct. */
export function poolOf(parameter: AbiParameter): Pool {
  const pool = pools.get(parameter) ?? choose(parameter);
  pools.set(parameter, pool);
  return pool;
}

function choose({ name, type, internalType = type }: AbiParameter): Pool {
  const members = enumMembers(internalType);
  if (members !== undefined) return fixed(Object.fromEntries(members.map((member) => [member, member])));
  if (type === "bool") return fixed({ yes: true, no: false });
  if (type === "string" && name === "name") return { nth: ({ nth }) => `pool-${nth}` };
  if (type === "string") return { none: () => "", nth: ({ nth }) => `text ${nth}` };
  if (type === "address") return /asset|token/i.test(name) ? ASSETS : /resolver|market/.test(name) ? JUDGES : HOLDERS;
  if (type === "bytes32") {
    if (name === "extension") return ADDRESS_WORDS;
    return name === "role" ? ROLES : name === "programId" ? fixed(PROGRAMS) : HASHES;
  }
  if (type.startsWith("bytes")) return fixed({ none: "0x".padEnd(2 + 2 * Number(type.slice(5)), "0") });
  const bits = BigInt(type.replace(/\D/g, ""));
  const pool = NUMBERS.find(([pattern]) => pattern.test(name))?.[1] ?? COUNTS;
  return { ...pool, most: () => MaxUint256 >> (256n - bits) };
}
