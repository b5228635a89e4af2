import { describePrograms } from "./lib/whole.ts";

describePrograms(
  "samples, examples, kernels and the programs of six toolchains, with every trap",
  "compiled",
  (summary) => summary.missingTraps(),
);
