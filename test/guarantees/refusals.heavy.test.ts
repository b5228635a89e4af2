import { KINDS } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { noPool, tinyBudget, unknownPool } from "./scenarios.ts";

describeGuarantees(cross([noPool, tinyBudget, unknownPool], KINDS));
