import type { AddressLike, ContractDeployTransaction, ContractRunner } from "ethers";
import { CANCUN_GAS } from "./deploy/gas.ts";
import { DisputeGame__factory as Generated } from "./generated/typechain/factories/dispute/index.ts";

export * from "./generated/typechain/factories/dispute/index.ts";

type Full = Parameters<Generated["deploy"]>;
type Arguments = Full | [market: AddressLike, machine: AddressLike, values: Full[2], overrides?: Full[4]];

function withGas(given: Arguments): Full {
  const [market, machine, values, next] = given;
  const hasGas = Array.isArray(next) || (next !== undefined && "defence" in next);
  return hasGas ? (given as Full) : [market, machine, values, CANCUN_GAS, (next ?? {}) as NonNullable<Full[4]>];
}

/** Deploys a game. Where its gas is left out, it has that of `cancun`; `measureGas` tells a chain's own. */
export class DisputeGame__factory extends Generated {
  override getDeployTransaction(...given: Arguments): Promise<ContractDeployTransaction> {
    return super.getDeployTransaction(...withGas(given));
  }

  override deploy(...given: Arguments): ReturnType<Generated["deploy"]> {
    return super.deploy(...withGas(given));
  }

  override connect(runner: ContractRunner | null): DisputeGame__factory {
    return new DisputeGame__factory(this.interface, this.bytecode, runner);
  }
}
