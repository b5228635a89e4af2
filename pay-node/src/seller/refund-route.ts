import type { PayToken } from "@conun/sdk/pay";
import { Problem } from "../problem.ts";
import type { Seller } from "./seller.ts";

/** Answers a client that asks for the rest of its channel: that needs an address with a price, also when nothing is for sale. */
export async function refundRoute(seller: Seller, request: Request, token: PayToken): Promise<Response> {
  const prices = [{ token: token.address, amount: 1n }];
  const held = await seller.hold(request, {
    prices,
    subject: "refund",
    description: "Refund of a channel",
    schemes: ["batch-settlement"],
  });
  if (held instanceof Response) return held;
  throw new Problem(400, "REQUEST_INVALID", "Nothing is sold here: call the client's refund().", await held.giveBack());
}
