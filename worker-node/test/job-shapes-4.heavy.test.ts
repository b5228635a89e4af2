import { describeJobShapes } from "./lib/job-shapes.ts";

describeJobShapes(4);
