import { library } from "../scripts/lib/tsup.ts";

export default library(
  {
    index: "src/index.ts",
    "pool/internal": "src/pool/internal.ts",
    "pack/internal": "src/pack/internal.ts",
    pack: "src/pack/index.ts",
    pool: "src/pool/index.ts",
    internal: "src/internal.ts",
    executor: "src/pool/executor.ts",
  },
  { shims: true },
);
