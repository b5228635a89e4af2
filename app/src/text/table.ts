import { texts } from "./language.ts";

/** Words for how a table of inputs is read. Lines are those of its file, from 1. */
export const tableWords = texts({
  en: {
    headerLine: "Header line number",
    allRows: "Include unit and total rows as tasks",
    skipRows: "Leave out unit and total rows",
    noHeader: "The table is read without a header, so every row is a task. If it has one, enter its line number.",
    unclearHeader: (line: number) => `Line ${line} could be the header or a row of data.`,
    unclearHeaderHint: (line: number) =>
      `Below the table, enter ${line} as the header line number, or 0 if there is no header.`,
    unclearRow: (line: number) => `Line ${line} could be a row of data, or the units or totals of the other rows.`,
    unclearRowHint: "Below the table, choose whether such rows are tasks.",
    titles: (line: number) => `Left out: the title above line ${line}.`,
    units: (line: string) => `Left out: the units in line ${line}.`,
    totals: (n: number, lines: string) => `Left out: the totals in ${n === 1 ? "line" : "lines"} ${lines}.`,
    doubtful: (n: number, lines: string) =>
      `Labelled as a total but not the sum of the rows above, so kept as a task: ${n === 1 ? "line" : "lines"} ${lines}.`,
    footnote: (line: number) => `Line ${line} has only one cell and may be a note. It is kept as a task.`,
    more: (lines: string, n: string) => `${lines} and ${n} more`,
    noNames: (line: number) => `Line ${line} has no column names.`,
    noNamesHint: "Lines are counted from 1, including empty lines.",
    quotes: (line: number) => `The quotes in line ${line} of the table do not match.`,
    quotesHint: "Quotes must come in pairs, and be doubled inside a cell. If this is not a table, choose “Lines”.",
    wide: (line: number, cells: number, columns: number) =>
      `Line ${line} has ${cells} cells, and the table has ${columns === 1 ? "one column" : `${columns} columns`}.`,
    wideHint: "A cell that contains a separator must be quoted. If this is not a table, choose “Lines”.",
    doubt: (line: number) =>
      `The header seems to be in line ${line}. Enter that number below the table, or 0 if there is no header.`,
  },
  ko: {
    headerLine: "열 이름이 있는 줄",
    allRows: "단위 행과 합계 행도 일감으로 만들기",
    skipRows: "단위 행과 합계 행 빼기",
    noHeader: "열 이름이 없는 표로 읽어 모든 행을 일감으로 만듭니다. 열 이름이 있다면 그 줄 번호를 적어 주세요.",
    unclearHeader: (line: number) => `${line}번째 줄이 열 이름인지 데이터인지 알 수 없습니다.`,
    unclearHeaderHint: (line: number) =>
      `열 이름이라면 표 아래에 줄 번호(${line})를, 열 이름이 없다면 0을 적어 주세요.`,
    unclearRow: (line: number) => `${line}번째 줄이 데이터인지, 다른 행들의 단위나 합계인지 알 수 없습니다.`,
    unclearRowHint: "이런 행을 일감으로 만들지 표 아래에서 골라 주세요.",
    titles: (line: number) => `${line}번째 줄 위의 제목은 뺐습니다.`,
    units: (line: string) => `단위가 적힌 ${line}번째 줄은 뺐습니다.`,
    totals: (_: number, lines: string) => `합계가 적힌 줄은 뺐습니다: ${lines}`,
    doubtful: (_: number, lines: string) => `합계라고 적혀 있지만 위 행들의 합과 달라 일감으로 둔 줄: ${lines}`,
    footnote: (line: number) => `${line}번째 줄은 주석처럼 칸이 하나뿐이지만 일감으로 두었습니다.`,
    more: (lines: string, n: string) => `${lines} 외 ${n}줄`,
    noNames: (line: number) => `${line}번째 줄에는 열 이름이 없습니다.`,
    noNamesHint: "줄은 빈 줄까지 포함해 1부터 셉니다.",
    quotes: (line: number) => `표의 ${line}번째 줄에 짝이 맞지 않는 따옴표가 있습니다.`,
    quotesHint: "따옴표는 짝을 맞추고, 칸 안에서는 두 번 적어 주세요. 표가 아니라면 줄 단위 입력을 골라 주세요.",
    wide: (line: number, cells: number, columns: number) =>
      `표의 열은 ${columns}개인데 ${line}번째 줄에는 칸이 ${cells}개 있습니다.`,
    wideHint: "구분 문자가 들어 있는 칸은 따옴표로 감싸 주세요. 표가 아니라면 줄 단위 입력을 골라 주세요.",
    doubt: (line: number) =>
      `열 이름은 ${line}번째 줄에 있는 것 같습니다. 표 아래에 그 줄을 적어 주세요. 열 이름이 없다면 0을 적어 주세요.`,
  },
});
