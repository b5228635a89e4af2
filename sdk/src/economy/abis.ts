import * as all from "@conun/contracts/internal";
import { explainErrors } from "../errors/contracts.ts";
import { addAbis, type EconomyAbis } from "../protocol/abi/contracts.ts";
import { economyErrors } from "./errors.ts";

export const economyAbis: EconomyAbis = {
  splitter: all.feeSplitterAbi,
  research: all.researchFundAbi,
  treasury: all.treasuryAbi,
  sale: all.tokenSaleAbi,
  vault: all.vestingVaultAbi,
  takeover: all.takeoverAbi,
  votes: all.conunVotesAbi,
  governor: all.conunGovernorAbi,
  timelock: all.conunTimelockAbi,
  veto: all.vetoAbi,
};

/** Lets the SDK speak with the contracts of the economy. Those who never import it do not load what it takes. */
export function useEconomy(): void {
  addAbis(economyAbis);
  explainErrors(economyErrors);
}
