import { FRONT_ENDS } from "./front-ends.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { wrongResults } from "./scenarios.ts";

describeGuarantees(cross([wrongResults], FRONT_ENDS));
