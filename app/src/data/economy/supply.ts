import type { Address } from "@conun/sdk";
import type { Sale, Vault } from "@conun/sdk/economy";
import type { Holding, Place } from "../../core/economy/supply.ts";
import { reader } from "../conun.ts";
import { chainTime } from "../now.ts";

export interface Supply {
  readonly all: bigint;
  /** In the order in which they lie on each other. */
  readonly holdings: readonly Holding[];
  /** The chain's time, in Unix seconds. */
  readonly now: number;
  readonly sale: Sale | undefined;
}

/** Who holds all CON now, and what unlocks when. */
export async function readSupply(signal: AbortSignal): Promise<Supply> {
  const [{ client }, { getBalance, readContract }, economy] = await Promise.all([
    reader(),
    import("@conun/sdk"),
    import("@conun/sdk/economy"),
  ]);
  const { deployment } = client;
  const held = (address: Address | undefined): Promise<bigint> =>
    address === undefined ? Promise.resolve(0n) : getBalance(client, { address, signal });
  const [all, head, sale, vaults, inSale, treasury, research, ...atWork] = await Promise.all([
    readContract(client, "token", "totalSupply", [], { signal }),
    client.provider.getBlock("latest"),
    deployment.sale === undefined ? undefined : economy.getSale(client, { signal }),
    deployment.vaults === undefined ? [] : economy.getVaults(client, { signal }),
    held(deployment.sale),
    held(deployment.treasury),
    held(deployment.research),
    held(deployment.registry),
    held(deployment.market),
    held(deployment.splitter),
    held(deployment.rewards),
  ]);
  const still = (place: Place, amount: bigint): Holding => ({
    place,
    held: amount,
    freeAt: () => 0n,
    calendar: undefined,
  });
  const holdingOf = (vault: Vault): Holding =>
    economy.awaitsSale(vault) ? still(vault.name, vault.total) : ofVault(vault, economy.vestedAt);
  const locked = new Map(vaults.map((vault) => [vault.name, holdingOf(vault)]));
  const kept: readonly Holding[] = [
    still(
      "work",
      atWork.reduce((sum, one) => sum + one, 0n),
    ),
    still("research", research),
    ...(["operation", "team", "advisors", "reserve", "development"] as const).flatMap((name) => locked.get(name) ?? []),
    ...(sale === undefined ? [] : [ofSale(sale, inSale)]),
    still("treasury", treasury),
  ];
  const rest = kept.reduce((sum, one) => sum - one.held, all);
  const holdings = [still("people", rest), ...kept];
  return { all, holdings, now: head?.timestamp ?? chainTime(), sale };
}

function ofVault(vault: Vault, vestedAt: (vault: Vault, time: number) => bigint): Holding {
  const { name, total, released, first, end, steps } = vault;
  const freeAt = (time: number): bigint => {
    const vested = vestedAt(vault, time);
    return vested > released ? vested - released : 0n;
  };
  return { place: name, held: total - released, freeAt, calendar: { first, end, steps } };
}

/** What was sold goes to its buyers on one day; what nobody bought goes on to research, and is free to nobody. */
function ofSale({ status, unsold, claimableFrom }: Sale, held: bigint): Holding {
  const sold = status === "failed" || held < unsold ? 0n : held - unsold;
  const calendar = sold === 0n ? undefined : { first: claimableFrom, end: claimableFrom, steps: 1 };
  return { place: "sale", held, freeAt: (time) => (time < claimableFrom ? 0n : sold), calendar };
}
