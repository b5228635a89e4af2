import { describePrograms } from "./lib/whole.ts";

describePrograms("programs in C", "c");
