import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type Shop, startShop } from "@conun/pay-node";
import { ACCOUNTS, type Cast } from "./cast.ts";

export const CONCERT = { id: "concert", title: "Concert, Friday at 8", price: "2", seats: 200 };
export const FILM = { id: "film", title: "Owls at dawn", price: "0.5", path: "owls.mp4" };
const FILM_BYTES = 4_000_000;
/** Links to pay begin with the web app's address. A purse reads the order out of them, and nobody opens this one. */
const APP = "https://app.example";

/** The shop that sells the concert's tickets and the film, which is noise: no two places in it are alike. */
export async function openWebShop(
  { market, pay, folder, signal }: Pick<Cast, "market" | "pay" | "folder" | "signal">,
  onError: (error: unknown) => void,
): Promise<Shop> {
  await writeFile(join(folder, FILM.path), randomBytes(FILM_BYTES));
  return startShop({
    ...{ folder, onError, signal, dataDir: join(folder, "shop") },
    connection: { rpc: market.chain.rpc, deployment: market.deployment, signer: market.account(ACCOUNTS.seller) },
    catalogue: { name: "The Night Owl", tickets: [CONCERT], files: [FILM] },
    purses: { hub: pay.hub.url, app: APP },
  });
}
