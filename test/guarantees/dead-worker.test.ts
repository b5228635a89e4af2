import { describeSimulated } from "./lib/simulated.ts";

describeSimulated("deadWorker");
