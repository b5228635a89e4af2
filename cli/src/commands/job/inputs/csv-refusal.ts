import { TableError, type TableProblem } from "@conun/sdk/tables";
import { cliError } from "../../../errors.ts";
import { count } from "../../../output/output.ts";

/** Throws what reading a table threw; where it is none, as a CliError USAGE naming line and cause, or INPUTS_EMPTY. */
export function refuseTable(name: string, error: unknown): never {
  throw error instanceof TableError ? refusalOf(name, error.problem) : error;
}

function refusalOf(name: string, problem: TableProblem): Error {
  if (problem.kind === "empty") {
    return cliError("INPUTS_EMPTY", `${name} has no row${problem.hasNames ? " below the names of its columns" : ""}.`);
  }
  const { line } = problem;
  switch (problem.kind) {
    case "noNames":
      return cliError("USAGE", `${name} has no names of columns in line ${line}.`, {
        hint: "Lines are counted from 1, empty ones too.",
      });
    case "numbers":
      return cliError("USAGE", `${name}, line ${line}: it holds numbers, and not the names of the columns.`, {
        hint: `Put a row with names above the first one; if these are the names, give --header-line ${line}.`,
      });
    case "quotes":
      return cliError("USAGE", `${name}, line ${line}: ${problem.cause}.`, {
        hint: problem.inNames
          ? "Mend the quotes in the names of the columns."
          : "Quotes come in pairs, and double inside of cells.",
      });
    case "wide": {
      const { cells, namesLine, columns, doubt } = problem;
      const named = `line ${namesLine} names ${count(columns, "column")}`;
      const hint =
        doubt === undefined
          ? "One row names all columns; --header-line says which. A cell with a separator in it needs quotes."
          : `The names seem to be in line ${doubt}: give --header-line ${doubt}.`;
      return cliError("USAGE", `${name}, line ${line}: it has ${cells} cells, and ${named}.`, { hint });
    }
  }
}
