import { describeLies, LIES } from "../lib/dispute/lies.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";

useSimulation();

describeLies(
  "a watcher against lies",
  LIES.filter(({ always = false }) => always),
);
