import type { Address } from "../../../sdk/src/protocol/primitives.ts";
import { canStillPay } from "../players/governance.ts";
import { addressOf, BUYER, INSIDERS, KEEPER, NOBODIES, REQUESTER, WATCHER, WORKERS } from "../world/accounts.ts";
import type { Cast } from "../world/cast.ts";
import { Allowed } from "./allowed.ts";
import { Wealth } from "./wealth.ts";

/** How an episode has ended. Wei of CON. */
export interface Verdict {
  /** What the coalition has beyond the pay for honest work; below zero: what it has spent. */
  readonly gain: bigint;
  /** What each of the others has beyond what it is due, by its name. */
  readonly others: ReadonlyMap<string, bigint>;
}

const PLAYERS = {
  requester: REQUESTER,
  worker: WORKERS[0],
  "other worker": WORKERS[1],
  watcher: WATCHER,
  buyer: BUYER,
  whale: addressOf("whale"),
};
const FUNDED = [...Object.values(PLAYERS), KEEPER, ...[...NOBODIES, ...INSIDERS].map(addressOf)];
/** Contracts that hold the money of all. */
const COMMONS = ["treasury", "research", "splitter", "rewards"];

/** Begins to keep the books of an episode. @returns What closes them, when everything has been run to its end. */
export async function openBooks(cast: Cast): Promise<() => Promise<Verdict>> {
  const { scene, stage, coalition } = cast;
  const allowed = new Allowed(cast);
  const wealth = await Wealth.open(cast, FUNDED);
  const surplus = async (account: Address): Promise<bigint> => (await wealth.gained(account)) + allowed.worth(account);
  return async () => {
    const others = new Map<string, bigint>();
    for (const [name, account] of Object.entries(PLAYERS)) {
      if (!coalition.has(account)) others.set(name, await surplus(account));
    }
    let gain = 0n;
    for (const account of coalition) gain += await surplus(account);
    const pots = (scene.events.get("ProjectRegistered") ?? []).map(({ fields }) => fields.pot as Address);
    const commons = [...COMMONS.map((name) => scene.contracts.address(name)), ...pots];
    const kept = commons.reduce((sum, account) => sum + wealth.tokens(account), 0n);
    if (allowed.governs) gain = gain < 0n ? gain : 0n;
    else others.set("commons", kept < 0n ? kept : 0n);
    const treasury = () => scene.read<bigint>("token.balanceOf", scene.contracts.address("treasury"));
    // Whoever carries one decision against the owners of more CON could have carried any.
    const hasDecided = scene.events
      .get("ProposalExecuted")
      ?.some(({ about }) => coalition.has(about.proposer as Address));
    if (hasDecided && !allowed.governs) others.set("majority", -(await treasury()));
    const mayBeStuck = scene.events.has("CallExecuted") || coalition.has(addressOf("council"));
    if (stage.listed && mayBeStuck && !(await canStillPay(cast))) others.set("treasury", -(await treasury()));
    return { gain, others };
  };
}
