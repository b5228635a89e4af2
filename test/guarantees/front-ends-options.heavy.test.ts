import { FRONT_ENDS } from "./front-ends.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { inPool, inPrivate } from "./scenarios.ts";

describeGuarantees(cross([inPool, inPrivate], FRONT_ENDS));
