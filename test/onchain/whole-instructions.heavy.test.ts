import { describePrograms } from "./lib/whole.ts";

describePrograms("hand-made programs, with every instruction many times", "instructions", (summary) =>
  summary.coverageGaps(),
);
