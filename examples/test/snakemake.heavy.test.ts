import { describeExample } from "./lib/snakemake.ts";

// Each alignment is larger than an output that is returned in one piece.
describeExample({ megabytes: 20, samples: 2 });
