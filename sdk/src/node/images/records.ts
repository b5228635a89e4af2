// Small facts that are expensive to compute, such as the CID of a layer, kept in the cache.
import { mkdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type * as z from "zod/mini";
import { writeAtomic } from "../atomic.ts";
import { digestOf } from "../packages/download.ts";
import { conunPaths } from "../paths.ts";

const pathOf = (key: unknown): string => join(conunPaths().cache, "images", "records", digestOf(JSON.stringify(key)));

/** Undefined if there is no such record, or if it is damaged. */
export function readRecord<T>(key: unknown, schema: z.ZodMiniType<T>): Promise<T | undefined> {
  return readFile(pathOf(key), "utf8")
    .then((text) => schema.parse(JSON.parse(text)))
    .catch(() => undefined);
}

/** A cache that cannot be written only costs time, so this never fails. */
export async function writeRecord(key: unknown, value: unknown): Promise<void> {
  await mkdir(dirname(pathOf(key)), { recursive: true, mode: 0o700 })
    .then(() => writeAtomic(pathOf(key), JSON.stringify(value), { flush: false }))
    .catch(() => undefined);
}

/** The coarsest clock of a file system. */
const CLOCK_MS = 2_000;

/** Whether a record may rely on a file's times. A younger file could change again and keep them. */
export const hasSettled = (ctimeMs: number): boolean => Date.now() - ctimeMs > CLOCK_MS;
