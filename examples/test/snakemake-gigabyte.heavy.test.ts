import { describeExample } from "./lib/snakemake.ts";

describeExample({ megabytes: 1000, samples: 4 });
