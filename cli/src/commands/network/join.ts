import { accountOf, learnNetwork, newcomerOf, writeNewcomer } from "@conun/network-node";
import { ask, hasTerminal } from "@conun/worker-node/cli";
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
  name: "Name of the new member, such as seoul:",
  country: "Its country, such as KR:",
  host: "Where the others reach it, such as node.example.org:",
} as const;

async function answerTo({ signal }: Context, options: JoinOptions, what: keyof typeof QUESTIONS): Promise<string> {
  const given = options[what];
  if (given !== undefined) return given;
  if (hasTerminal()) return ask(QUESTIONS[what], { signal });
  throw cliError("USAGE", `The new member's ${what} is missing.`, { hint: "Give --name, --country and --host." });
}

/** `conun network join URL`: writes the folder of a new member, and says what to tell the others. */
export async function joinCommand(context: Context, url: string, options: JoinOptions): Promise<void> {
  const { out, signal, dryRun } = context;
  const told = await learnNetwork(url, signal);
  const { genesis, seats, witness } = told;
  const checked = witness === undefined ? "there is no second member to confirm it" : `${witness} confirms it`;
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

  await writeNewcomer(folder, seats);
  const account = accountOf(folder.keys);
  const isTaken = seats.some((seat) => seat.name === name);
  const vote = `${COMMAND} network ${isTaken ? `replace ${name}` : "add"} ${account}`;
  const { port } = folder.settings;
  const text = [
    `Wrote ${path}, with new keys. Open the ports ${port} to ${port + 2}, and let it follow the chain:`,
    `  ${COMMAND} network start ${path}`,
    isTaken
      ? `There is a member "${name}": to take its place, ask the others to vote for that:`
      : "Ask the members to vote for it:",
    `  ${vote}`,
    "When most have, and it has caught up, it takes its seat by itself.",
  ];
  out.result({ ok: true, network: genesis.name, name, account, folder: folder.path, witness, vote }, text.join("\n"));
}
