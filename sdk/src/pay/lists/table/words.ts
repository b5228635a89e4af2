/** A name as words in lower case. */
export const wordsOf = (name: string): string =>
  name
    .replace(/(\p{Ll})(\p{Lu})/gu, "$1 $2")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, " ")
    .trim();

/** A cell without what is not seen, and without what keeps a spreadsheet from taking it for a number. */
export const bareCell = (cell: string): string =>
  cell
    .replace(/\p{Cf}/gu, "")
    .trim()
    .replace(/^'|^="(.*)"$/, "$1");
