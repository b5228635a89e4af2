import { pagesOn } from "./lib/example.ts";
import { describeExamples } from "./lib/suites.ts";

describeExamples("local", pagesOn("local"));
