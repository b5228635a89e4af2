import type { Address } from "../../../sdk/src/protocol/primitives.ts";
import { fromUnits } from "../../../sdk/src/protocol/units.ts";
import type { Cast } from "../world/cast.ts";
import { CON_PER_COIN, conFor } from "../world/prices.ts";
import type { Scene } from "../world/scene.ts";
import type { Stage } from "../world/stage.ts";

/** Dollars with 18 decimals in one of the stablecoin's least units. */
const DOLLAR_UNIT = 10n ** 12n;
/** What accounts hold beside tokens when episodes begin. */
const beginnings = new WeakMap<Stage, Map<Address, bigint>>();

/** What accounts have gained since an episode began, in wei of CON. What is still tied up at its end is lost. */
export class Wealth {
  readonly #cast: Cast;
  readonly #tokens = new Map<Address, bigint>();
  /** Accounts that a call or an event has named: nothing of the others has changed. */
  readonly #touched = new Set<unknown>();

  /** @param funded The accounts that have something. */
  static async open(cast: Cast, funded: readonly Address[]): Promise<Wealth> {
    if (!beginnings.has(cast.stage)) {
      const held = new Map<Address, bigint>();
      for (const account of funded) held.set(account, await heldBy(cast.scene, account));
      beginnings.set(cast.stage, held);
    }
    return new Wealth(cast);
  }

  private constructor(cast: Cast) {
    this.#cast = cast;
    const { scene } = cast;
    scene.on<{ from: Address; to: Address; value: bigint }>("Transfer", ({ from, to, value }, { address }) => {
      const wei = address === scene.contracts.address("token") ? value : conFor(value * DOLLAR_UNIT);
      this.#tokens.set(from, this.tokens(from) - wei);
      this.#tokens.set(to, this.tokens(to) + wei);
    });
    scene.on("*", (_, { fields }) => {
      for (const value of Object.values(fields)) this.#touched.add(value);
    });
    scene.witnesses.push(({ from }) => this.#touched.add(from));
  }

  /** CON and dollars alone. */
  tokens = (account: Address): bigint => this.#tokens.get(account) ?? 0n;

  async gained(account: Address): Promise<bigint> {
    if (!this.#touched.has(account)) return 0n;
    const before = beginnings.get(this.#cast.stage)?.get(account) ?? 0n;
    return this.tokens(account) + (await heldBy(this.#cast.scene, account)) - before;
  }
}

/** Coins, stake that nothing reserves, and what market and game owe. */
async function heldBy(scene: Scene, account: Address): Promise<bigint> {
  const coins = (await scene.evm.balance(account)) + (await scene.read<bigint>("disputeGame.credit", account));
  let units = (await scene.read<{ stake: bigint }>("registry.account", account)).stake;
  for (const { fields } of scene.events.get("OperatorAuthorised") ?? []) {
    if (fields.owner !== account) continue;
    units -= (await scene.read<{ reserved: bigint }>("registry.allotment", fields.allotmentId)).reserved;
  }
  const owed =
    (await scene.read<bigint>("market.credit", account)) + (await scene.read<bigint>("market.prepaid", account));
  return coins * CON_PER_COIN + fromUnits(units) + owed;
}
