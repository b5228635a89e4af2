import { existsSync } from "node:fs";
import { type Address, type Client, ConunError, sameAddress, silenceOf } from "@conun/sdk";
import { formatAmount, getPayToken, type PayList, PayLists, parseListCode } from "@conun/sdk/pay";
import { type ConnectOptions, connect, networkOf } from "../../../connect.ts";
import { cliError } from "../../../errors.ts";
import { readNamed, readToken } from "../../../files.ts";
import type { Context } from "../../../globals.ts";
import { lineOf } from "../../economy/act.ts";

/** What the commands of lists work with. */
export interface Session extends AsyncDisposable {
  readonly client: Client;
  readonly lists: PayLists;
  /** Says amounts of a token. */
  money(token: Address): Promise<(amount: bigint) => string>;
}

export async function openSession(context: Context, signer: ConnectOptions["signer"]): Promise<Session> {
  const { storage_token_file: tokenFile } = context.config;
  const storageToken = tokenFile === undefined ? undefined : await readToken(tokenFile);
  const { storage } = await networkOf(context);
  const conun = await connect(context, { signer });
  const { client } = conun;
  const known = new Map<Address, ReturnType<Session["money"]>>();
  return {
    client,
    lists: new PayLists(client, { storage, storageToken }),
    money(token) {
      const money = known.get(token) ?? moneyOf(client, token, context.signal);
      known.set(token, money);
      return money;
    },
    [Symbol.asyncDispose]: () => conun[Symbol.asyncDispose](),
  };
}

/** Any token may call itself CON: all others are told with their addresses. */
async function moneyOf(client: Client, address: Address, signal: AbortSignal): Promise<(amount: bigint) => string> {
  const token = await getPayToken(client, address, { signal }).catch((error: unknown) => {
    signal.throwIfAborted();
    if (error instanceof ConunError && silenceOf(error) !== undefined) throw error;
  });
  if (token === undefined || token.decimals > 36) return (amount) => `${amount} units of token ${address}`;
  const name = sameAddress(address, client.deployment.token)
    ? "CON"
    : `"${lineOf(token.symbol, 12)}" (token ${address})`;
  return (amount) => `${formatAmount(amount, token)} ${name}`;
}

const isFile = (text: string): boolean => existsSync(text) || text.endsWith(".list");

/** The list that an argument names, and the row if it names one. */
export async function openList(
  { lists }: Session,
  text: string,
  signal: AbortSignal,
): Promise<{ list: PayList; index?: number | undefined }> {
  if (!isFile(text)) {
    const { id, index } = parseListCode(text);
    return { list: await lists.open(id, { signal }), index };
  }
  const file = (await readNamed("list", text)).toString().trimStart();
  if (file.startsWith("{")) return { list: await lists.openFile(file, { signal }) };
  throw cliError("USAGE", `${text} is not a list file.`, {
    hint: "Give the .list file that `conun pay list send` wrote next to the table.",
  });
}

/** Its terms, for which no storage is needed. */
export async function termsOf(
  session: Session,
  text: string,
  signal: AbortSignal,
): Promise<Pick<PayList, "id" | "terms">> {
  return isFile(text)
    ? (await openList(session, text, signal)).list
    : session.lists.posted(parseListCode(text).id, { signal });
}
