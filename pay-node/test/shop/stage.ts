import { deepEqual } from "node:assert/strict";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CON } from "@conun/sdk";
import { openPayChain } from "../../../test/lib/pay-chain.ts";
import { type ShopOptions, startShop } from "../../src/index.ts";
import type { Catalogue } from "../../src/shop/catalogue.ts";

export const FILM = Buffer.from(Array.from({ length: 200_000 }, (_, at) => at % 251));
export const DOLLAR = 1_000_000n;

/** A chain, a merchant's account, and a folder with files to sell. */
export async function openStage() {
  const root = mkdtempSync(join(tmpdir(), "conun-shop-"));
  const folder = join(root, "site");
  mkdirSync(folder);
  writeFileSync(join(folder, "film.mp4"), FILM);
  writeFileSync(join(folder, "owls.txt"), "Owls");
  const chain = await openPayChain();
  const merchant = await chain.account({ coins: CON });
  const errors: unknown[] = [];
  const catalogue: Catalogue = {
    name: "Owl & <Co>",
    token: chain.dollar,
    files: [
      { id: "film", title: "A <b>film</b>", price: "1", path: "film.mp4" },
      { id: "article", title: "Owls", price: "1", path: "owls.txt" },
    ],
    tickets: [
      { id: "gig", title: "Gig", price: "1", seats: 3, doors: ["north", "south"] },
      { id: "solo", title: "Solo", price: "1", seats: 1 },
    ],
    goods: [{ id: "mug", title: "Mug", price: "1", stock: 3, days: 2 }],
  };
  const connection = { rpc: chain.node.url, deployment: chain.deployment, signer: merchant.wallet, pollingMs: 20 };
  let dataDir = join(root, "books");
  return {
    root,
    folder,
    chain,
    merchant,
    catalogue,
    errors,
    start: (more: Partial<ShopOptions> = {}) =>
      startShop({ connection, dataDir, folder, catalogue, onError: (error) => errors.push(error), ...more }),
    /** The next shop starts with the disk as a kill would leave it now. */
    freeze(): void {
      cpSync(dataDir, `${dataDir}+`, { recursive: true });
      dataDir += "+";
    },
    noErrors: () => deepEqual(errors.splice(0), []),
    async close(): Promise<void> {
      await chain.close();
      rmSync(root, { recursive: true });
    },
  };
}

export type Stage = Awaited<ReturnType<typeof openStage>>;
