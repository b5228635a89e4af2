import type { TableProblem } from "@conun/sdk/internal";
import { TableError } from "@conun/sdk/tables";
import { cliError } from "../../../errors.ts";
import { count } from "../../../output/output.ts";
import { excerpt } from "./reading.ts";

const NO_HEADER_HINT = "If the table has no header, give --header-line 0.";

/** Throws what reading a table threw; where it is none, as a CliError USAGE naming line and cause, or INPUTS_EMPTY. */
export function refuseTable(name: string, error: unknown): never {
  throw error instanceof TableError ? refusalOf(name, error.problem) : error;
}

function refusalOf(name: string, problem: TableProblem): Error {
  if (problem.kind === "empty") {
    return problem.hasNames
      ? cliError("INPUTS_EMPTY", `${name} has no rows below its header.`, { hint: NO_HEADER_HINT })
      : cliError("INPUTS_EMPTY", `${name} has no rows.`);
  }
  if (problem.kind === "nameless") {
    return cliError("USAGE", "--rows needs column names, but --header-line 0 says that there are none.", {
      hint: "Add a header to the table, or use --rows cells.",
    });
  }
  const { line } = problem;
  switch (problem.kind) {
    case "noNames":
      return cliError("USAGE", `${name} has no header in line ${line}.`, {
        hint: "Lines are counted from 1, including empty ones.",
      });
    case "numbers": {
      const found = problem.cell === undefined ? "numbers" : `"${excerpt(problem.cell)}", like the values below it`;
      return cliError("USAGE", `${name}, line ${line}: expected column names, but found ${found}.`, {
        hint: `${NO_HEADER_HINT} If these are the column names, give --header-line ${line}.`,
      });
    }
    case "unclearHeader":
      return cliError("USAGE", `${name}, line ${line} could be the header or a row of data: ${excerpt(problem.text)}`, {
        hint: `${NO_HEADER_HINT} If these are the column names, give --header-line ${line}.`,
      });
    case "unclearRow": {
      const what = `could be a row of data or the ${problem.mayBe} of the other rows`;
      return cliError("USAGE", `${name}, line ${line} ${what}: ${excerpt(problem.text)}`, {
        hint: "To make it a task, give --all-rows. To skip rows of units and totals, give --no-all-rows.",
      });
    }
    case "sameNames": {
      const which = problem.name === "" ? "have no name" : `are called "${excerpt(problem.name)}"`;
      return cliError("USAGE", `${name}, line ${line}: two columns ${which}.`, {
        hint: "Give each column a unique name.",
      });
    }
    case "quotes":
      return cliError("USAGE", `${name}, line ${line}: ${problem.cause}.`, {
        hint: problem.inNames
          ? "Fix the quotes in the header."
          : "Quotes must come in pairs, and be doubled inside cells.",
      });
    case "wide": {
      const { cells, namesLine, columns, doubt } = problem;
      const named = `line ${namesLine} names ${count(columns, "column")}`;
      const hint =
        doubt === undefined
          ? "The header must name all columns; select it with --header-line. Quote cells that contain the separator."
          : `The header seems to be in line ${doubt}: give --header-line ${doubt}.`;
      return cliError("USAGE", `${name}, line ${line}: it has ${cells} cells, and ${named}.`, {
        hint: `${hint} ${NO_HEADER_HINT}`,
      });
    }
  }
}
