import { encodeName, isUtf8Name } from "@conun/vm/internal";

/** A path for Node's file functions, which would replace the bytes of a task's file name that are not UTF-8. */
export const rawPath = (path: string): string | Buffer =>
  process.platform === "win32" || isUtf8Name(path) ? path : Buffer.from(encodeName(path));
