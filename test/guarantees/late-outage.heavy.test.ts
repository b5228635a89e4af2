import { KINDS } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { lateStorageOutage } from "./scenarios.ts";

describeGuarantees(cross([lateStorageOutage], KINDS));
