/** A user's or a worker's text on one line, without anything that controls a terminal or the direction of writing. */
export function shortLine(text: string, maxLength: number): string {
  const letters = [...text.replace(/[\p{C}\p{Zl}\p{Zp}]+/gu, " ").trim()];
  return letters.length > maxLength ? `${letters.slice(0, maxLength - 1).join("")}…` : letters.join("");
}

const NAMED = 3;

export function someNames(names: readonly string[]): string {
  const named = names.slice(0, NAMED).join(", ");
  return names.length > NAMED ? `${named} and ${names.length - NAMED} more` : named;
}
