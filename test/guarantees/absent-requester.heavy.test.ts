import { KINDS } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { requesterAway, requesterKilled } from "./scenarios.ts";

describeGuarantees(cross([requesterAway, requesterKilled], KINDS));
