import { describeSimulated } from "./lib/simulated.ts";

describeSimulated("outage");
