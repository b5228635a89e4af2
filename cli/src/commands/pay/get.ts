import { LOCAL_CHAIN_ID } from "@conun/sdk";
import { networkOf } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { lineOf } from "../economy/act.ts";

/** `conun pay get`: where the network's CON can be had. */
export async function getCommand(context: Context): Promise<void> {
  const { deployment, pay } = await networkOf(context);
  const { chainId, token, exchange } = deployment;
  const fund = `\`${COMMAND} wallet fund ADDRESS\``;
  const ways = [
    ...(pay?.getCon === undefined ? [] : [`CON can be had at ${lineOf(pay.getCon, 2000)}`]),
    ...(chainId === LOCAL_CHAIN_ID ? [`This is a local network with play money: ${fund} gives anybody some.`] : []),
    ...(exchange === undefined ? [] : [`The network's members give it out: ask one to run ${fund} for you.`]),
  ];
  const none = `This network names no pool or exchange. Have somebody send you some, or see \`${COMMAND} sale show\`.`;
  const which = `It is the token ${token} on chain ${chainId}; \`${COMMAND} wallet show\` tells your address.`;
  const value = { ok: true, getCon: pay?.getCon ?? null, chainId, token };
  context.out.result(value, [...(ways.length === 0 ? [none] : ways), which].join("\n"));
}
