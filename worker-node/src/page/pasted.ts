/** A URL ends at a space, at a shell's punctuation, or where it was pasted a second time. */
const FIRST_URL = /(?:conun|https?|wss?):\/\/.*?(?=[\s"'`“”‘’|;<>#]|(?:conun|https?|wss?):\/\/|$)/i;

/** The URL, invitation or join code in what was pasted, which may be a whole command line or sentence. */
export const urlIn = (pasted: string): string => FIRST_URL.exec(pasted)?.[0].replace(/[.,)]+$/, "") ?? "";
