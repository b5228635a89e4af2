import { at } from "../../../scripts/lib/workspace.ts";
import { scriptOf } from "../../lib/command.ts";
import { pythonWithRequirements } from "../../lib/python-requirements.ts";
import { given, outcomeOf, type Subject } from "../lib/subject.ts";

/** @param lines Python that sets `results`, given `square`, `inputs` and `options`. */
function python(name: string, ...lines: string[]): Subject {
  return {
    name,
    hasProofs: true,
    async run(user, options) {
      const keywords = given(options).map(([key, value]) => `${key}=${value === true ? "True" : value}`);
      const script = [
        "import conun, sys",
        // A traceback would quote source lines, which can name any option.
        "sys.tracebacklimit = 0",
        "def square(x): return x * x",
        "inputs = [111, 222]",
        `options = dict(${keywords.join(", ")})`,
        ...lines,
        "print(*results)",
      ];
      const command = `#!/bin/sh\nexec "${process.execPath}" --conditions=conun-source "${scriptOf("cli/src/main.ts")}" "$@"\n`;
      const env = { PYTHONPATH: at("python/src"), CONUN_COMMAND: user.write("bin/conun", command, 0o700) };
      const args = ["-B", user.write("project/mine.py", script.join("\n"))];
      const program = user.start(await pythonWithRequirements(), args, env);
      return outcomeOf(program, (out) => ({ outputs: out.trim().split(" ") }));
    },
    expected: () => ["12321", "49284"],
  };
}

export const pythonMap = python("conun.map", "results = list(conun.map(square, inputs, **options))");

export const executor = python(
  "conun.Executor",
  "with conun.Executor(**options) as executor:",
  "    results = list(executor.map(square, inputs))",
);

export const joblib = python(
  "joblib",
  "from joblib import Parallel, delayed",
  'results = Parallel(backend="conun", n_jobs=-1, **options)(delayed(square)(x) for x in inputs)',
);
