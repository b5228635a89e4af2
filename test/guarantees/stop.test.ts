import { describeSimulated } from "./lib/simulated.ts";

describeSimulated("stop");
