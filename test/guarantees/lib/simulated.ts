import { useSimulation } from "../../lib/simulation/mocha.ts";
import { KINDS } from "../kinds.ts";
import { GUARANTEES } from "../scenarios.ts";
import { cross, describeGuarantees } from "./suite.ts";

/** All scenarios of a guarantee for each kind of WebAssembly job, in the simulation. */
export function describeSimulated(guarantee: keyof typeof GUARANTEES): void {
  const kinds = KINDS.filter(({ needsContainers }) => !needsContainers);
  useSimulation({ isCoarse: true });
  describeGuarantees(cross(GUARANTEES[guarantee], kinds));
}
