import { KINDS } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { inPool, inPrivate } from "./scenarios.ts";

describeGuarantees(cross([inPool, inPrivate], KINDS));
