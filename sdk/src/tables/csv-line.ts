import Papa from "papaparse";
import { spreadsheetText } from "../requester/cell.ts";

/** A spreadsheet may split a line at any of these, whichever separates its cells. */
const hasSeparator = (cell: string): boolean => /[,;\t]/.test(cell);

/** One row of a CSV file, without a line break. Every cell stays as it is, unless a spreadsheet could evaluate it. */
export const csvLine = (cells: readonly string[], separator = ","): string =>
  Papa.unparse([cells.map(spreadsheetText)], { delimiter: separator, quotes: hasSeparator });
