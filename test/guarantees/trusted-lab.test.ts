import { useSimulation } from "../lib/simulation/mocha.ts";
import { encrypted } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import {
  checkedOnRequest,
  deathBeforeCommit,
  inTrustedLab,
  rpcOutage,
  storageOutage,
  uncheckedByDefault,
} from "./scenarios.ts";

const scenarios = [checkedOnRequest, uncheckedByDefault, deathBeforeCommit, storageOutage, rpcOutage];

useSimulation({ isCoarse: true });
describeGuarantees(cross(inTrustedLab(scenarios), [encrypted]));
