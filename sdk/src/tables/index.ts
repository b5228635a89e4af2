export { csvLine } from "./csv-line.ts";
export { TableError } from "./error.ts";
export { tableHead } from "./head.ts";
export { jsonMembers } from "./json-members.ts";
export { ResultColumns } from "./result-columns.ts";
export { cellsOfInput, rowWriter } from "./row-form.ts";
export { rowText, tableRecords, tableRows } from "./rows.ts";
export { isNumberCell } from "./summaries.ts";
export { tryRowForms } from "./try-row-forms.ts";
