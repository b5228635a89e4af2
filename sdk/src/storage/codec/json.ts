// Bounds on the memory that JSON of untrusted origin takes to parse and validate.
import * as z from "zod/mini";
import { storageError } from "../errors.ts";

/** Most objects, arrays and commas in one document. The largest valid inputs' index has fewer. */
const MAX_VALUES = 2 ** 20;

/** Throws StorageError `STORAGE_TOO_LARGE` for JSON with too many values: `[{},{},...]` parses to 20 times its size. */
export function checkJsonSize(bytes: Uint8Array): void {
  let values = 0;
  for (const mark of new TextEncoder().encode("{[,")) {
    for (let at = bytes.indexOf(mark); at >= 0; at = bytes.indexOf(mark, at + 1)) {
      if (++values > MAX_VALUES)
        throw storageError("STORAGE_TOO_LARGE", `The JSON has more than ${MAX_VALUES} values.`);
    }
  }
}

/** Like `z.array`, but it stops at the first invalid item instead of collecting an issue for each. */
export function listOf<T>(item: z.ZodMiniType<T>): z.ZodMiniType<T[]> {
  const items = z.transform((values: unknown[], { issues }) => {
    const list: T[] = [];
    for (const input of values) {
      const parsed = item.safeParse(input);
      if (!parsed.success) {
        for (const { message, path } of parsed.error.issues) {
          issues.push({ code: "custom", message, path: [list.length, ...path], input });
        }
        break;
      }
      list.push(parsed.data);
    }
    return list;
  });
  return z.pipe(z.array(z.unknown()), items);
}
