import { KINDS } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { stopped } from "./scenarios.ts";

describeGuarantees(cross([stopped], KINDS));
