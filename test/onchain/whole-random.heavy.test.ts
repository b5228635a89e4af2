import { describePrograms } from "./lib/whole.ts";

describePrograms("random programs", "random");
