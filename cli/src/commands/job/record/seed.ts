/** A job's seed, and its form in records. */
import { z } from "zod";

export type Seed = bigint | "index";

export const seedText = z.string().regex(/^(\d{1,78}|index)$/);

export const parseSeed = (text: string): Seed => (text === "index" ? text : BigInt(text));
