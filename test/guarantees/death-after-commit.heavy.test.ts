import { KINDS } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { deathAfterCommit } from "./scenarios.ts";

describeGuarantees(cross([deathAfterCommit], KINDS));
