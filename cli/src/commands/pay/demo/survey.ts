import { randomBytes } from "node:crypto";
import { type Address, con } from "@conun/sdk";
import { getPayCode, getPayToken, PayLists } from "@conun/sdk/pay";
import { hexlify } from "ethers";
import { conText } from "../../../output/output.ts";
import { fundsOf, hasNoCoins, type Scene } from "./cast.ts";

const PARTICIPANTS = 2500;
const REWARD = con("0.2");
const MESSAGE = "Thank you for your answers, Sora.";
/** What the institute pays in all. */
export const REWARDS = BigInt(PARTICIPANTS) * REWARD;

const figure = (number: number | bigint): string => number.toLocaleString("en-US");

export const survey: Scene = async ({ market, pay, clientOf, signal, say }) => {
  const [institute, sora] = await Promise.all([clientOf("institute"), clientOf("participant")]);
  const storage = market.storage.url;
  const payments = [
    { to: await getPayCode(sora, { signal }), amount: REWARD, message: MESSAGE },
    ...Array.from({ length: PARTICIPANTS - 1 }, () => ({ to: hexlify(randomBytes(20)), amount: REWARD })),
  ];
  const lists = new PayLists(institute, { storage });
  const plan = await lists.plan({ token: await getPayToken(institute), payments, signal });
  const before = await fundsOf(institute);
  const gas = (await lists.send(plan, { signal })).receipt?.gasUsed ?? 0n;
  const paid = before - (await fundsOf(institute));
  const sent = await institute.provider.getTransactionCount(institute.address as Address);
  say(`an institute pays ${figure(PARTICIPANTS)} participants ${conText(REWARD)} each, ${conText(paid)} in all`);
  say(`that is one transaction of ${figure(gas)} gas: ${gas / BigInt(PARTICIPANTS)} for each`);
  const paidAtOnce = { what: "one transaction paid the whole list", holds: sent === 1 && paid === REWARDS };

  const [hers] = (await new PayLists(sora, { storage }).inbox(sora.address as Address, { signal })).found;
  if (hers === undefined) return [paidAtOnce, { what: "a recipient found its row", holds: false }];
  const message = await hers.list.message(hers.row.index, { signal });
  say(`Sora finds her row, with a message that only she can read: "${message}"`);
  await hers.list.relay(hers.row.index, pay.hub.url, { signal });
  const arrived = await fundsOf(sora);
  say(`she has no native tokens for gas, so the hub sends her claim: her account has ${conText(arrived)}`);
  return [
    paidAtOnce,
    { what: "a recipient read its message", holds: message === MESSAGE },
    { what: "a recipient without gas was paid", holds: arrived === REWARD && (await hasNoCoins(sora)) },
  ];
};
