type Write = (message: string, fields?: Readonly<Record<string, unknown>>) => void;

/** Hears what a member does. */
export interface Logger {
  readonly debug: Write;
  readonly info: Write;
  readonly warn: Write;
}
