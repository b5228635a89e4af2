import { stat } from "node:fs/promises";
import {
  checkChain,
  checkGenesis,
  MOST_FILE_BYTES,
  parseTakeover,
  type Takeover,
  verifyTakeover,
} from "@conun/network-node/internal";
import type { Address } from "@conun/sdk";
import { decodeText } from "@conun/sdk/internal";
import { cliError } from "../../../errors.ts";
import { readNamed } from "../../../files.ts";
import type { Context } from "../../../globals.ts";
import { coinsText, summaryOf } from "./summary.ts";

export interface Options {
  readonly genesis?: string;
  readonly account?: readonly Address[];
}

async function readText(what: string, path: string): Promise<string> {
  const { size } = await stat(path).catch(() => ({ size: 0 }));
  if (size > MOST_FILE_BYTES) throw cliError("USAGE", `The ${what} ${path} has more than ${MOST_FILE_BYTES} bytes.`);
  return decodeText(await readNamed(what, path), path);
}

async function readTakeover({ out }: Context, path: string): Promise<Takeover> {
  const file = parseTakeover(await readText("takeover file", path));
  out.note(`verifying the proofs of ${path}`);
  return verifyTakeover(file);
}

/** For `network new`: verifies a file, and says what a network with so many founders makes of it. */
export async function takeoverFor(context: Context, path: string, founders: number): Promise<Takeover> {
  const takeover = await readTakeover(context, path);
  context.out.note(`${summaryOf(takeover).text}\n\n${coinsText(takeover, founders)}`);
  return takeover;
}

/** `conun network takeover check FILE`. */
export async function checkCommand(context: Context, path: string, options: Options): Promise<void> {
  const { config, out, signal } = context;
  const takeover = await readTakeover(context, path);
  const genesis =
    options.genesis === undefined ? undefined : checkGenesis(takeover, await readText("genesis", options.genesis));
  const isOnChain = config.rpc.length > 0;
  if (isOnChain) await checkChain(takeover, { rpc: config.rpc, signal });
  const { value, text } = summaryOf(takeover, options.account);
  const verdicts = [
    "All proofs are valid, and the balances add up to the supply.",
    isOnChain
      ? "The block belongs to this chain, and the token stores its balances where the file says."
      : "Compare hash, token, decimals and supply with any explorer, or give --rpc.",
    ...(genesis === undefined
      ? []
      : [
          `The genesis allocates exactly these amounts, through the contract ${genesis.deployment.takeover}.`,
          coinsText(takeover, genesis.founders.length),
        ]),
  ];
  const checked = { proofs: true, chain: isOnChain, genesis: genesis !== undefined };
  out.result({ ok: true, checked, ...value }, `${text}\n\n${verdicts.join("\n")}`);
}
