import { KINDS } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { deathBeforeCommit } from "./scenarios.ts";

describeGuarantees(cross([deathBeforeCommit], KINDS));
