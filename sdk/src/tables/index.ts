export { csvLine } from "./csv-line.ts";
export { TableError, type TableProblem } from "./error.ts";
export { type HeadOptions, type TableHead, tableHead } from "./head.ts";
export { type JsonMember, jsonMembers } from "./json-members.ts";
export { type CsvRecord, rowCells, type TableLines, type WrittenRecord } from "./records.ts";
export { ResultColumns, type ResultColumnsOptions } from "./result-columns.ts";
export { rowText, type SummaryLines, tableRecords, tableRows } from "./rows.ts";
export { isNumberCell } from "./summaries.ts";
