import { describeSimulated } from "./lib/simulated.ts";

describeSimulated("wrongResults");
