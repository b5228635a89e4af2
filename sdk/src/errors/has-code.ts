import { ConunError } from "./error.ts";

export const hasCode = (error: unknown, ...codes: string[]): error is ConunError =>
  error instanceof ConunError && codes.includes(error.code);
