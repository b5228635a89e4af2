import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { describeJobShapes } from "./lib/job-shapes.ts";

useSimulation();

describeJobShapes(1);
