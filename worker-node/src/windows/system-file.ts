import { win32 } from "node:path";

/** The path of one of Windows' programs or libraries. A bare name would first be looked for among the downloads. */
export const systemFile = (name: string): string =>
  win32.join(process.env.SystemRoot ?? "C:\\Windows", "System32", name);
