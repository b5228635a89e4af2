import { buildProgram } from "@conun/sdk/node";
import { describeProgramDisputes, MIB, ROOMY } from "../lib/dispute/program-cases.ts";

const SCRIPT = "import numpy\nprint(numpy.linalg.inv([[1, 2], [3, float(input())]]))";

describeProgramDisputes("the numpy engine", [
  {
    what: "a script with numpy",
    program: async () => (await buildProgram(SCRIPT, { language: "python" })).bytes,
    input: "4\n",
    limits: { ...ROOMY, memoryBytes: 128 * MIB },
  },
]);
