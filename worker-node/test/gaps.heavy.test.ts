import { describeGaps, MOMENTS } from "./lib/gap-cases.ts";

describeGaps(
  "a worker whose endpoint leaves out logs, at each moment",
  MOMENTS.flatMap((from) =>
    (["all", "half"] as const).flatMap((omitsLogs) => [true, false].map((alone) => ({ from, omitsLogs, alone }))),
  ),
);
