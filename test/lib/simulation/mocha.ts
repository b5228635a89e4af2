import { isOnGeth } from "../chosen-node.ts";
import { type SimulationOptions, startSimulation } from "./simulation.ts";

/** Files that Mocha runs together share one. */
let simulation: AsyncDisposable | undefined;

/** Runs all tests of the calling file in the simulation. Against geth they keep real processes and the system's clock. */
export function useSimulation(options?: SimulationOptions): void {
  if (isOnGeth) return;
  before(() => {
    simulation ??= startSimulation(options);
  });
  after(async () => {
    await simulation?.[Symbol.asyncDispose]();
    simulation = undefined;
  });
}
