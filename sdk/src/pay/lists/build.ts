import { toHex } from "@conun/vm";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { contentCid } from "../../storage/blocks/write-file.ts";
import { encodeHead, encodePage, headLevels, PAGE_ROWS, type PageEntry, pageLevels } from "./format.ts";
import { messageBytes, sealer } from "./message.ts";
import type { ListPlan } from "./plan.ts";
import { depthOf, type StoredRow, topOf } from "./tree.ts";

/** Encrypts the messages and makes the tree. @returns The list's file. */
export async function buildList(plan: ListPlan, until: number, signal?: AbortSignal): Promise<string> {
  const { payer, key, total, table } = plan;
  const sender = { payer, key, token: plan.token.address };
  const longest = plan.rows.reduce((most, { message = "" }) => Math.max(most, messageBytes(message)), 0);
  const seal = await sealer(sender, longest);
  const rows = plan.rows.length;
  const [pages, lines]: [PageEntry[], string[]] = [[], []];
  for (let first = 0; first < rows; first += PAGE_ROWS) {
    signal?.throwIfAborted();
    const page = await Promise.all(
      plan.rows
        .slice(first, first + PAGE_ROWS)
        .map(async ({ to, amount, publicKey, message }, i): Promise<StoredRow> => {
          const row = { index: first + i, to, amount };
          return publicKey && message ? { ...row, sealed: await seal(row, publicKey, message) } : row;
        }),
    );
    const line = encodePage(page);
    lines.push(line);
    pages.push({
      cid: await contentCid(utf8ToBytes(line)),
      first: page[0]?.to ?? "",
      ...topOf(pageLevels(page, rows)),
    });
  }
  const root = toHex(topOf(headLevels({ pages, rows })).hash);
  const terms = { ...sender, root, total, depth: depthOf(rows), until };
  return `${[encodeHead({ terms, rows, table, pages }), ...lines].join("\n")}\n`;
}
