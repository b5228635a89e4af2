import { formatAmount, signTicket } from "@conun/sdk/pay";
import encodeQR from "qr";
import { Problem } from "../problem.ts";
import { fileAnswer } from "./files.ts";
import type { Pages } from "./pages.ts";
import { linkTo, type ShopParts } from "./parts.ts";
import type { Purchase } from "./purchases.ts";

export const isBrowser = ({ headers }: Request): boolean =>
  !headers.has("payment-signature") && (headers.get("accept") ?? "").includes("text/html");

function codeOf({ ticketSecret }: ShopParts, { item: event, seat, door, state }: Purchase): string | undefined {
  const isTicket = state === "paid" && seat !== undefined && door !== undefined;
  return isTicket ? signTicket({ event, seat, door }, ticketSecret) : undefined;
}

/** What was bought: a file, a ticket, or how an order stands. @throws Problem */
export async function deliver(shop: ShopParts, pages: Pages, request: Request, purchase: Purchase): Promise<Response> {
  const { number, item, kind, title, state, amount, seat, door, pass } = purchase;
  if (kind === "files" && state === "paid") return fileAnswer(request, await shop.stock.file(item));
  const ticket = codeOf(shop, purchase);
  if (isBrowser(request))
    return state === "waiting" ? pages.waiting(request, purchase) : pages.bought(purchase, ticket);
  if (kind === "files" && state !== "waiting") {
    throw new Problem(410, "SHOP_ORDER_ENDED", `Order ${number} is ${state}: its file is not open.`);
  }
  const link = linkTo(shop, request, `/bought/${pass}`);
  const order = { number, item, title, state, amount: formatAmount(amount, shop.token), link, pay: purchase.link };
  return Response.json({ ...order, ...(ticket && { ticket, seat, door, picture: `${link}/qr.gif` }) });
}

/** The link to pay while a purchase waits, and then its ticket. @throws Problem */
export function picture(shop: ShopParts, purchase: Purchase): Response {
  const text = purchase.link ?? codeOf(shop, purchase);
  if (text === undefined) throw new Problem(404, "ROUTE_UNKNOWN", "This order has no code.");
  return new Response(encodeQR(text, "gif", { scale: 6, border: 4 }), { headers: { "content-type": "image/gif" } });
}
