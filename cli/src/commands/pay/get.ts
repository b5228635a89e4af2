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
    ...(pay?.getCon === undefined ? [] : [`You can get CON at ${lineOf(pay.getCon, 2000)}`]),
    ...(chainId === LOCAL_CHAIN_ID ? [`This is a local network with test tokens: ${fund} funds any account.`] : []),
    ...(exchange === undefined ? [] : [`The network's validators distribute CON: ask one to run ${fund} for you.`]),
  ];
  const none = `This network lists no pool or exchange. Ask someone to send you CON, or see \`${COMMAND} sale show\`.`;
  const which = `CON is the token ${token} on chain ${chainId}; \`${COMMAND} wallet show\` prints your address.`;
  const value = { ok: true, getCon: pay?.getCon ?? null, chainId, token };
  context.out.result(value, [...(ways.length === 0 ? [none] : ways), which].join("\n"));
}
