import { KINDS } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { wrongResults } from "./scenarios.ts";

describeGuarantees(cross([wrongResults], KINDS));
