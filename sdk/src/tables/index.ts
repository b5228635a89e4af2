export { TableError, type TableProblem } from "./error.ts";
export { type HeadOptions, type TableHead, tableHead } from "./head.ts";
export type { CsvRecord, TableLines } from "./records.ts";
export { rowText, type SummaryLines, tableRows } from "./rows.ts";
export { isNumberCell } from "./summaries.ts";
