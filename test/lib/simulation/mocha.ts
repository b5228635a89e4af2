import { isOnGeth } from "../chosen-node.ts";
import { ANVIL_HARDFORK, HARDFORK } from "../hardfork.ts";
import { type SimulationOptions, startSimulation } from "./simulation.ts";

/** Files that Mocha runs together share one. */
let simulation: AsyncDisposable | undefined;

/** Runs all tests of the calling file in the simulation. On another node than anvil they keep real processes and clocks. */
export function useSimulation(options?: SimulationOptions): void {
  if (isOnGeth || HARDFORK !== ANVIL_HARDFORK) return;
  before(() => {
    simulation ??= startSimulation(options);
  });
  after(async () => {
    await simulation?.[Symbol.asyncDispose]();
    simulation = undefined;
  });
}
