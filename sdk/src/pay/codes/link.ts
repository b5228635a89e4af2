import { failure } from "../../errors/failure.ts";
import { memberUrl } from "../../members/list.ts";
import { payError } from "../errors.ts";
import { decodeOrder, type Order } from "./codes.ts";

const LINK = /^https?:\/\/[^#\s]{1,500}#\/pay\?(\S{1,1500})$/;

/** A link that opens an order in the web app at `app`, for a phone that may have no purse yet. */
export function orderLink(app: string, hub: string, { chainId, code }: Order): string {
  if (!/^https?:\/\/\S+$/.test(app) || !URL.canParse(app)) {
    throw failure("ARGUMENT_INVALID", `app: ${JSON.stringify(app.slice(0, 80))} is not an http(s) address.`);
  }
  const link = new URL(app);
  // A QR code grows with each sign: those that a query may hold are left as they are.
  const plainHub = encodeURIComponent(hub).replace(/%3A|%2F/g, decodeURIComponent);
  link.hash = `/pay?chain=${chainId}&hub=${plainHub}&order=${code}`;
  return link.href;
}

/**
 * An order from its code or its link, without any connection.
 *
 * @returns With `hubUrl` where it is a link: a stranger's word, until the hub there has named the order's `hub` as its address.
 * @throws ConunError `PAY_CODE_INVALID`.
 */
export function readOrder(text: string): Order & { readonly hubUrl?: string } {
  const [, query] = LINK.exec(text.trim()) ?? [];
  if (query === undefined) return decodeOrder(text);
  const values = new URLSearchParams(query);
  const one = (name: string): string => (values.getAll(name).length === 1 ? (values.get(name) ?? "") : "");
  const order = decodeOrder(one("order"));
  const hubUrl = memberUrl(one("hub"));
  if (hubUrl === undefined || one("chain") !== String(order.chainId)) {
    throw payError("PAY_CODE_INVALID", "This link names no hub, or another chain than its order.");
  }
  return { ...order, hubUrl };
}
