import { KINDS } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { rpcOutage } from "./scenarios.ts";

describeGuarantees(cross([rpcOutage], KINDS));
