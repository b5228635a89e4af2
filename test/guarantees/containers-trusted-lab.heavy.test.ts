import { container } from "./kinds.ts";
import { cross, describeGuarantees } from "./lib/suite.ts";
import { deathAfterCommit, inTrustedLab, rpcOutage } from "./scenarios.ts";

// sdk/test/pool-early-checks.test.ts has the wrong results of containers.
describeGuarantees(cross(inTrustedLab([deathAfterCommit, rpcOutage]), [container]));
