import { setTimeout as sleep } from "node:timers/promises";
import { con } from "@conun/sdk";
import { Door, MemoryPayStore, type Purse } from "@conun/sdk/pay";
import { conText } from "../../../output/output.ts";
import { type Cast, DEPOSIT, fillPurse, hasNoCoins, jsonOf, type Scene } from "./cast.ts";
import { CONCERT } from "./web-shop.ts";

/** An order, as the shop tells it to programs. */
interface Bought {
  readonly state: string;
  readonly link: string;
  readonly pay: string;
  readonly ticket?: string;
  readonly seat?: number;
}

const LOOK_MS = 100;

/** Does what a browser does: the button "Buy", the link that the purse pays, and the page that waits for the ticket. */
async function buyTicket({ shop, signal }: Cast, purse: Purse): Promise<Bought> {
  let order = await jsonOf<Bought>(await fetch(shop.links[CONCERT.id] as string, { method: "POST", signal }));
  await purse.pay(order.pay, { signal });
  while (order.state === "waiting") {
    await sleep(LOOK_MS, undefined, { signal });
    order = await jsonOf<Bought>(await fetch(order.link, { signal }));
  }
  return order;
}

export const concert: Scene = async (cast) => {
  const { shop, say } = cast;
  const fan = await cast.clientOf("fan");
  const purse = await fillPurse(cast, fan);
  say(`Mina has no native tokens for gas; she signs, and her payment channel holds ${conText(DEPOSIT)}`);
  const [hers, his] = [await buyTicket(cast, purse), await buyTicket(cast, purse)];
  const { spent, balance } = await purse.sync({ signal: cast.signal });
  say(`she buys seats ${hers.seat} and ${his.seat} on the web for ${conText(spent)}; ${conText(balance)} are left`);

  const door = new Door({ store: new MemoryPayStore(), key: shop.ticketKey, event: CONCERT.id, door: "main" });
  const scan = async ({ ticket = "" }: Bought) => (await door.admit(ticket)).verdict;
  const [first, second, again] = [await scan(hers), await scan(his), await scan(hers)];
  say(`the door has the shop's public key and no connection: seat ${hers.seat} ${first}, seat ${his.seat} ${second}`);
  say(`somebody shows a copy of her ticket: ${again === "used" ? "refused, it was used" : again}`);
  const price = 2n * con(CONCERT.price);
  const isPaid = spent === price && balance === DEPOSIT - price && (await hasNoCoins(fan));
  return [
    { what: "two tickets cost their price, and no gas", holds: isPaid },
    { what: "the door let both in", holds: first === "admitted" && second === "admitted" },
    { what: "the door refused a ticket the second time", holds: again === "used" },
  ];
};
