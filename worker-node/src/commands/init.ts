import { askHidden, hasTerminal, pairs, timeText } from "@conun/cli-kit/internal";
import { address, signOperator } from "@conun/sdk";
import { withoutCredentials } from "@conun/sdk/internal";
import type { PasswordSource } from "@conun/sdk/internal/node";
import { changeConfig } from "../config/edit.ts";
import { sharedFiles } from "../config/shared-home.ts";
import { workerError } from "../errors.ts";
import { type CommandContext, networkOf } from "./context.ts";
import { offerFleet, requireStaysOn, type StaysOnOption } from "./home-pc.ts";
import { type PriceFlags, pricesToKeep, withPrices } from "./init-prices.ts";
import { initialise } from "./initialise.ts";
import { systemWorkerNote } from "./key-advice.ts";
import { operatorPassword, unlockOperator } from "./operator.ts";
import { scopesOf } from "./stake-allocation.ts";
import { proposedAmount } from "./stake-amount.ts";

export interface InitOptions extends PriceFlags, StaysOnOption {
  readonly owner?: string;
  readonly amount?: string;
  readonly validDays: number;
}

const DAY = 86_400;

/** Makes configuration and operator key where they are missing, and the operator's consent to work for an owner. */
export async function initCommand(context: CommandContext, options: InitOptions): Promise<void> {
  const { loaded, out } = context;
  const other = systemWorkerNote();
  if (other !== undefined) out.note(other);
  const shared = sharedFiles(loaded);
  if (shared !== undefined) out.note(`Warning: ${shared.problem} ${shared.fix}`);
  // A machine with an operator key can no longer be a node at login, so this comes before the key is made.
  if (options.owner !== undefined)
    await requireStaysOn(context, { ...options, owner: address(options.owner, "--owner") });
  else offerFleet(context);
  const settings = await pricesToKeep(context, options);
  const answers = { password: newPassword(context), settings };
  const { operator, configFile, madeConfig, madeKey } = await initialise(context, answers);
  const keys = Object.keys(settings);
  if (!madeConfig && keys.length > 0) await changeConfig(configFile, settings);
  const consent =
    options.owner === undefined ? undefined : await consentOf(withPrices(context, settings), options, options.owner);
  const made = (fresh: boolean) => (fresh ? "written" : "already existed");
  const value = { operator, keyFile: loaded.keyFile, configFile, madeKey, madeConfig, ...consent };
  const rows = pairs([
    ["operator", operator],
    ["key", withoutCredentials(loaded.config.key.signer ?? `${loaded.keyFile} (${made(madeKey)})`)],
    ["configuration", `${configFile} (${made(madeConfig)})`],
    ["prices", keys.length === 0 ? undefined : `${keys.join(", ")} (written)`],
  ]);
  out.result(value, `${rows}\n\n${consent === undefined ? nextSteps(operator) : consentText(consent)}`);
}

interface Consent {
  readonly owner: string;
  /** To work on jobs by votes, and on those whose results the network's resolver judges. */
  readonly signature: string;
  readonly proofSignature: string | undefined;
  readonly deadline: number;
  readonly command: string;
  /** What comes before it, unless so much stake is free. */
  readonly stakeCommand: string;
}

/** The operator's consent to work for an owner, and the commands with which that one stakes and authorises it. */
export async function consentOf(context: CommandContext, options: InitOptions, given: string): Promise<Consent> {
  const { loaded, signal } = context;
  const owner = address(given, "--owner");
  const { deployment } = await networkOf(loaded);
  const signer = await unlockOperator(loaded, deployment.chainId, signal);
  const deadline = Math.floor(Date.now() / 1000) + options.validDays * DAY;
  const consents = await Promise.all(
    scopesOf(deployment).map(({ address: market }) =>
      signOperator({ chainId: deployment.chainId, deployment }, { signer, owner, deadline, market }),
    ),
  );
  const [signature = "", proofSignature] = consents;
  const { all, votes } = options.amount === undefined ? await proposedAmount(context) : { all: options.amount };
  const command = [
    `conun-worker stake authorise --network ${loaded.config.network}`,
    `--operator ${await signer.getAddress()} --amount ${all}`,
    ...(votes === undefined ? [] : [`--votes ${votes}`]),
    `--deadline ${deadline} --signature ${signature}`,
    ...(proofSignature === undefined ? [] : [`--proof-signature ${proofSignature}`]),
  ].join(" ");
  return {
    owner,
    signature,
    proofSignature,
    deadline,
    command,
    stakeCommand: `conun-worker stake add ${all} --network ${loaded.config.network}`,
  };
}

function nextSteps(operator: string): string {
  return [
    "Next, once conun-worker simulate says that it is worth it:",
    "1. Send native tokens to the operator: it needs them for gas.",
    "   Where CON pays for gas, as on a private network, step 2 does that; to watch only, conun-worker stake gas.",
    "2. Let the owner of the stake authorise it. Print the owner's command with",
    "     conun-worker init --owner ADDRESS",
    "   or, if the owner's wallet is on this machine, do all of it with",
    "     conun-worker stake setup",
    `3. conun-worker doctor, then conun-worker start. (Operator: ${operator})`,
    "To watch results of others only, no stake is needed: after 1., conun-worker doctor --watch, then conun-worker watch.",
  ].join("\n");
}

function consentText({ owner, deadline, command, stakeCommand }: Consent): string {
  return [
    `The operator agrees to work for ${owner}; the signature is valid until ${timeText(deadline)}.`,
    "The owner runs this on the machine with its wallet (keep that key off this machine). Skip the first line if enough stake is free:",
    "",
    stakeCommand,
    command,
  ].join("\n");
}

function newPassword({ loaded }: CommandContext): PasswordSource[] {
  const [...sources] = operatorPassword(loaded);
  if (hasTerminal()) sources.pop();
  return hasTerminal() ? [...sources, askTwice] : sources;
}

async function askTwice(): Promise<string> {
  for (;;) {
    const first = await askHidden("New password of the operator's key");
    if (first === "") throw workerError("PASSWORD_EMPTY", "The password is empty.");
    if (first === (await askHidden("Repeat the password"))) return first;
    process.stderr.write("The passwords do not match.\n");
  }
}
