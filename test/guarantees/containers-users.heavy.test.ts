import { container } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { GUARANTEES } from "./scenarios.ts";

describeGuarantees(cross([...GUARANTEES.absentRequester, ...GUARANTEES.options], [container]));
