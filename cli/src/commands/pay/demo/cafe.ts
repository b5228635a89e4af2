import { con } from "@conun/sdk";
import { MemoryPayStore, Purse, Till } from "@conun/sdk/pay";
import { conText } from "../../../output/output.ts";
import { DEPOSIT, fillPurse, fundsOf, type Scene } from "./cast.ts";

const [TEA, CAKE, BACK] = [con("3.5"), con("6"), con("2")];

const fail = (): Promise<never> => Promise.reject(new Error("There is no connection."));
/** What a device reaches of hub and chain when its connection is gone. */
const CUT_OFF = { fetch: fail, client: fail };

export const cafe: Scene = async (cast) => {
  const { pay, signal, say } = cast;
  const [merchant, guest] = await Promise.all([cast.clientOf("cafe"), cast.clientOf("guest")]);
  const [tablet, phone] = [new MemoryPayStore(), new MemoryPayStore()];
  const [till, purse] = await Promise.all([
    Till.open({ store: tablet, client: merchant, merchant, hub: pay.hub.url, name: "Café", signal }),
    fillPurse(cast, guest, phone),
  ]);
  say(
    `a café opens a POS terminal; the payment hub puts up ${conText((await till.status()).room)} of its own as a guarantee`,
  );

  const cutTill = (await Till.load({ store: tablet, ...CUT_OFF })) as Till;
  const forTea = await cutTill.order({ amount: TEA, text: "Tea", signal });
  const began = performance.now();
  const { guarantee = "" } = await purse.pay(forTea.code, { signal });
  const tea = await cutTill.take(guarantee, { order: forTea, signal });
  const ms = Math.round(performance.now() - began);
  say(`the terminal is offline: Jun pays ${conText(TEA)} for tea, and it reads the guarantee off his phone (${ms} ms)`);

  const cutPurse = (await Purse.load({ store: phone, ...CUT_OFF })) as Purse;
  const forCake = await till.order({ amount: CAKE, text: "Cake", signal });
  const cake = await till.take((await cutPurse.sign(forCake.code)).code, { order: forCake, signal });
  const seen = await cutPurse.confirm(cake.guarantee);
  say(
    `his phone is offline: the terminal forwards his ${conText(CAKE)} for cake to the hub, and both show "${seen.state}"`,
  );

  const before = await fundsOf(guest);
  await till.refund(cake.id, { amount: BACK, signal });
  const back = (await fundsOf(guest)) - before;
  say(`the cake was dry: ${conText(back)} is refunded to his wallet`);

  await pay.hub.settle();
  const [arrived, fees] = [await fundsOf(merchant), tea.fee + cake.fee];
  say(`the hub settles, as it does each day: the café's account has ${conText(arrived)}; fees were ${conText(fees)}`);
  const { balance } = await purse.sync({ signal });
  return [
    { what: "an offline terminal was paid", holds: (await till.sale(tea.id))?.order.amount === TEA },
    { what: "an offline phone paid", holds: seen.state === "paid" && seen.id === cake.id },
    { what: "the payment channel was charged once for each", holds: balance === DEPOSIT - TEA - CAKE },
    { what: "a part of a sale was refunded", holds: back === BACK },
    { what: "the merchant has all the rest, less the fees", holds: arrived === TEA + CAKE - BACK - fees },
  ];
};
