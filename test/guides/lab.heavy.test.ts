import { pagesOn } from "./lib/example.ts";
import { runTutorial } from "./lib/snakemake-tutorial.ts";
import { describeExamples } from "./lib/suites.ts";

describeExamples("lab", pagesOn("lab"), { "a workflow like Snakemake's tutorial": runTutorial });
