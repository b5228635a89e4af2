/** What spreadsheets take for the beginning of a formula; wide signs are those of Korean and Japanese keyboards. */
const FORMULA = /^[\s\p{Cc}]*[=+\-@\uFF1D\uFF0B\uFF0D\uFF20]/u;
/** Signs without an operand, such as the strand `+` or the genotype `+/-`. */
const ONLY_SIGNS = /^[\s=+\-@/.<>\uFF1D\uFF0B\uFF0D\uFF20]*$/;
const SIGNED_NUMBER = /^[-+]([.,]?\d[\d.,]*(e[-+]?\d+)?%?|inf|infinity|nan)$/i;

/**
 * Text for a cell of a CSV file, whoever wrote it: what a spreadsheet could evaluate as a formula gets a quote in front.
 * Numbers and bare signs stay as they are.
 *
 * @example spreadsheetText('=HYPERLINK("https://evil.example")'); // '=HYPERLINK...
 */
export function spreadsheetText(text: string): string {
  const isFormula = FORMULA.test(text) && !ONLY_SIGNS.test(text) && !SIGNED_NUMBER.test(text.trim());
  return isFormula ? `'${text}` : text;
}
