/** The last line of a terminal, which is drawn again and again: several things may want it, and the newest has it. */

export interface Drawn {
  show(): void;
  hide(): void;
}

const wanting: Drawn[] = [];

export const hasLine = (drawn: Drawn): boolean => wanting.at(-1) === drawn;

/** Does something while the line is empty, so that what is written does not run into it. */
export function aside<T>(write: () => T): T {
  wanting.at(-1)?.hide();
  try {
    return write();
  } finally {
    wanting.at(-1)?.show();
  }
}

export function takeLine(drawn: Drawn): void {
  if (!wanting.includes(drawn)) aside(() => wanting.push(drawn));
}

export function leaveLine(drawn: Drawn): void {
  if (wanting.includes(drawn)) aside(() => wanting.splice(wanting.indexOf(drawn), 1));
}
