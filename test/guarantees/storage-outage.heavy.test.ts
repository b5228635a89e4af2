import { KINDS } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { storageOutage } from "./scenarios.ts";

describeGuarantees(cross([storageOutage], KINDS));
