import { CI_CELLS } from "./ci-cells.ts";
import { describeGuarantees } from "./lib/suite.ts";

describeGuarantees(CI_CELLS);
