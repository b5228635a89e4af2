import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { describeGaps, MOMENTS } from "./lib/gap-cases.ts";

useSimulation();

describeGaps(
  "a worker whose endpoint leaves out logs, at each moment",
  MOMENTS.flatMap((from) =>
    (["all", "half"] as const).flatMap((omitsLogs) => [true, false].map((alone) => ({ from, omitsLogs, alone }))),
  ),
  [
    { left: "claim", faults: {} },
    { left: "result", faults: { omitsLogs: "all" } },
    { left: "challenge", faults: {} },
    { left: "challenge", faults: { omitsLogs: "all", noBlooms: true } },
  ],
);
