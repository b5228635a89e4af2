import { CI_CELLS } from "./ci.ts";
import { describeGuarantees } from "./lib/suite.ts";

describeGuarantees(CI_CELLS.workers);
