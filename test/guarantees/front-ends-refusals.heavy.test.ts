import { FRONT_ENDS } from "./front-ends.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { noPool, tinyBudget, unknownPool } from "./scenarios.ts";

describeGuarantees(cross([noPool, tinyBudget, unknownPool], FRONT_ENDS));
