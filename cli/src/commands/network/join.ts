import { ask, hasTerminal } from "@conun/cli-kit/internal";
import { accountOf, announceNewcomer, learnNetwork, newcomerOf, writeNewcomer } from "@conun/network-node/internal";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { argumentText, pathText } from "../../output/words.ts";
import { lineOf } from "../economy/act.ts";

export interface JoinOptions {
  readonly name?: string;
  readonly country?: string;
  readonly host?: string;
  readonly port?: number;
  readonly folder?: string;
}

const QUESTIONS = {
  name: "Name of the new validator, such as seoul:",
  country: "Its country, such as KR:",
  host: "Its host name or IPv4 address, such as node.example.org:",
} as const;

async function answerTo({ signal }: Context, options: JoinOptions, what: keyof typeof QUESTIONS): Promise<string> {
  const given = options[what];
  if (given !== undefined) return given;
  if (hasTerminal()) return ask(QUESTIONS[what], { signal });
  throw cliError("USAGE", `The new validator's ${what} is missing.`, { hint: "Give --name, --country and --host." });
}

/** `conun network join URL`: writes the folder of a new member, and says what to tell the others. */
export async function joinCommand(context: Context, url: string, options: JoinOptions): Promise<void> {
  const { out, signal, dryRun } = context;
  const told = await learnNetwork(url, signal);
  const { genesis, seats, witness } = told;
  const checked = witness === undefined ? "there is no second validator to confirm it" : `${witness} confirms it`;
  const names = seats.map((seat) => lineOf(seat.name)).join(", ");
  out.note(`the network "${genesis.name}", chain ${genesis.deployment.chainId}, of ${names}; ${checked}`);

  const name = (await answerTo(context, options, "name")).toLowerCase();
  const country = (await answerTo(context, options, "country")).toUpperCase();
  const host = await answerTo(context, options, "host");
  const local = /^(127\.|localhost$)/.test(host) ? { listen: "127.0.0.1" } : {};
  const folder = newcomerOf(told, { name, country, host, port: options.port, ...local }, options.folder ?? name);
  const path = argumentText(pathText(folder.path) || ".");
  if (dryRun)
    return out.result({ ok: true, dryRun, network: genesis.name, folder: folder.path }, `would write ${path}`);

  await announceNewcomer(folder, told.url, signal);
  await writeNewcomer(folder, seats);
  const account = accountOf(folder.keys);
  const isTaken = seats.some((seat) => seat.name === name);
  const vote = `${COMMAND} network ${isTaken ? `replace ${name}` : "add"} ${account}`;
  const { port } = folder.settings;
  const text = [
    `Wrote ${path}, with new keys. Open ports ${port} to ${port + 2}, and start it to sync the chain:`,
    `  ${COMMAND} network start ${path}`,
    isTaken
      ? `A validator named "${name}" exists. To replace it, ask the others to vote with:`
      : "Ask the validators to vote for it:",
    `  ${vote}`,
    "Once a majority has voted and it has caught up, it joins the validator set automatically.",
  ];
  out.result({ ok: true, network: genesis.name, name, account, folder: folder.path, witness, vote }, text.join("\n"));
}
