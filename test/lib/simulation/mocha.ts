import { isOnGeth } from "../chosen-node.ts";
import { startSimulation } from "./simulation.ts";

/** Runs all tests of the calling file in the simulation. Against geth they keep real processes and the system's clock. */
export function useSimulation(): void {
  if (isOnGeth) return;
  let simulation: AsyncDisposable;
  before(() => {
    simulation = startSimulation();
  });
  after(() => simulation[Symbol.asyncDispose]());
}
