import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { describeGaps } from "./lib/gap-cases.ts";

useSimulation();

describeGaps(
  "a worker whose endpoint leaves out logs",
  [
    { from: "claim", omitsLogs: "half", alone: false },
    { from: "commitment", omitsLogs: "all", alone: true },
    { from: "commitment", omitsLogs: "all", alone: false, noBlooms: true },
  ],
  [
    { left: "result", faults: {} },
    { left: "claim", faults: { omitsLogs: "all", noBlooms: true } },
  ],
  true,
);
