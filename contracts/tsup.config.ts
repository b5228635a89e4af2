import { library } from "../scripts/lib/tsup.ts";

export default library(
  {
    index: "src/index.ts",
    "deploy/internal": "src/deploy/internal.ts",
    internal: "src/internal.ts",
    factories: "src/factories.ts",
    artifacts: "src/artifacts.ts",
    deploy: "src/deploy/index.ts",
  },
  // Nearly all of it is ABIs, and half of these would be indentation.
  { minifyWhitespace: true },
);
