import { problemsOf } from "@conun/cli-kit/internal";
import { type Address, ConunError } from "@conun/sdk";
import { type PayToken, parseAmount, TICKET_NAME } from "@conun/sdk/pay";
import { z } from "zod";
import { payNodeError } from "../errors.ts";
import { MAX_ESCROW_DAYS, USUAL_ESCROW_DAYS } from "../escrow-days.ts";
import { findFile } from "./files.ts";

/** Text without what terminals obey, or what turns text around. */
export const showable = (text: string): string => text.replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]+/gu, " ");

/** As long as a till's order takes it. */
const line = (bytes: number) =>
  z
    .string()
    .min(1)
    .refine(
      (text) => showable(text) === text && Buffer.byteLength(text) <= bytes,
      `one line of ${bytes} bytes at most`,
    );
const name = z.string().regex(TICKET_NAME, "up to 32 letters, digits, - and _");
const count = z.int().min(0).max(1_000_000);
const sold = { id: name, title: line(120), price: z.string('an amount in quotes, like "1.5"') };

const SCHEMA = z.strictObject({
  name: line(48),
  token: z
    .string()
    .regex(/^0x[0-9a-f]{40}$/i, "the address of a stablecoin")
    .optional(),
  per_con: z.number().positive().optional(),
  files: z.array(z.strictObject({ ...sold, path: z.string().min(1) })).default([]),
  tickets: z
    .array(z.strictObject({ ...sold, seats: count, doors: z.array(name).min(1).default(["main"]) }))
    .default([]),
  goods: z
    .array(
      z.strictObject({
        ...sold,
        stock: count.optional(),
        days: z.int().min(1).max(MAX_ESCROW_DAYS).default(USUAL_ESCROW_DAYS),
      }),
    )
    .default([]),
});

/** What a shop sells, as its file says it: docs/payments/web-shop.md. */
export type Catalogue = z.input<typeof SCHEMA>;
type Checked = z.output<typeof SCHEMA>;

export type Kind = "files" | "tickets" | "goods";
/** One thing that is sold; `amount` in the token's smallest units. */
export type Item = { [K in Kind]: Checked[K][number] & { readonly kind: K; readonly amount: bigint } }[Kind];

const invalid = (problems: readonly string[]) =>
  payNodeError("SHOP_FILE_INVALID", `The shop cannot sell this: ${showable(problems.join("; "))}.`);

const listed = ({ files, tickets, goods }: Checked) => [
  ...files.map((one) => ({ ...one, kind: "files" as const })),
  ...tickets.map((one) => ({ ...one, kind: "tickets" as const })),
  ...goods.map((one) => ({ ...one, kind: "goods" as const })),
];

/** Checks all that needs no chain. @throws PayNodeError `SHOP_FILE_INVALID`. */
export async function checkCatalogue(given: unknown, folder: string): Promise<Checked & { token?: Address }> {
  const { data, error } = SCHEMA.safeParse(given);
  if (error !== undefined) throw invalid(problemsOf(error));
  const ids = listed(data).map(({ id }) => id);
  const problems = ids.filter((id, at) => ids.indexOf(id) < at).map((id) => `two things are called ${id}`);
  if (ids.length === 0) problems.push("it names no files, tickets or goods");
  for (const { id, path } of data.files) {
    if ((await findFile(folder, path)) === undefined)
      problems.push(`${id}: ${path} is not a readable file in ${folder}`);
  }
  if (problems.length > 0) throw invalid(problems);
  return data as Checked & { token?: Address };
}

/** By their ids. @throws PayNodeError `SHOP_FILE_INVALID`. */
export function itemsOf(catalogue: Checked, token: PayToken): Map<string, Item> {
  const amountOf = (id: string, price: string): bigint => {
    try {
      const amount = parseAmount(price, token);
      if (amount > 0n) return amount;
    } catch (error) {
      if (!(error instanceof ConunError)) throw error;
    }
    throw invalid([`${id}: a price is above zero, like "1.5", with ${token.decimals} decimals at most`]);
  };
  return new Map(listed(catalogue).map((one) => [one.id, { ...one, amount: amountOf(one.id, one.price) }]));
}
