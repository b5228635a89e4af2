import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { withClient } from "@conun/cli-kit";
import { ConunError, failure, formatCon, getAllotmentOf, getOwnerOf } from "@conun/sdk";
import { writePrivate } from "@conun/sdk/internal/node";
import { drawAllowance, getUsage } from "@conun/sdk/members";
import { createKeystore, filePassword, keystoreAddress } from "@conun/sdk/node";
import { VoidSigner } from "ethers";
import { changeConfig } from "../config/edit.ts";
import { loadAgain } from "../config/load.ts";
import { type CommandContext, networkOf, reading } from "./context.ts";
import { initialise } from "./initialise.ts";
import { hasOperator, operatorAddress } from "./operator.ts";
import { passwordBeside } from "./service-password.ts";
import { stakeSetup } from "./stake.ts";
import { scopesOf } from "./stake-allocation.ts";
import { startCommand } from "./start.ts";

const DRAIN_SECONDS = 30;

/** Makes keys and configuration, draws gas and stake from an invitation, and runs the worker. Finished steps are skipped. */
export async function joinNetwork(given: CommandContext, invitation: string): Promise<void> {
  const { out, signal } = given;
  const invited = { ...given, loaded: loadAgain(given.loaded, { network: invitation }) };
  const { members = [] } = await networkOf(invited.loaded, invited);
  const { users } = await getUsage([invited.loaded.config.network, ...members.map(({ url }) => url)], { signal });
  const stake = users[0]?.stake;
  if (stake == null) {
    const hint = "The network's administrator can allow them: conun network quota NAME --worker";
    throw failure("QUOTA_EXCEEDED", "This invitation does not allow workers.", { hint });
  }
  const context = await configure(invited, invitation);
  if (!(await isStaked(context))) await stakeFromInvitation(context, BigInt(stake));
  out.note(nextSteps(await ownerOf(context)));
  await startCommand(context, { drainSeconds: DRAIN_SECONDS });
}

const nextSteps = (owner: string | undefined): string =>
  [
    "Set up. From now on, `conun-worker start` or `conun-worker service install` runs this worker.",
    `To work in a pool, ask its manager to run: conun pool add POOL ${owner ?? "OWNER"}`,
    "For its container jobs, then run the `conun-worker containers allow` command that the manager is shown, and restart the worker.",
  ].join("\n");

async function ownerOf(context: CommandContext): Promise<string | undefined> {
  const operator = await operatorAddress(context.loaded);
  return reading(context, (client) => getOwnerOf(client, { operator, signal: context.signal }));
}

/** A password that nobody has to know: it is kept beside the key, where a service finds it. */
async function ensurePassword(file: string): Promise<string> {
  if (!existsSync(file)) await writePrivate(file, `${randomBytes(24).toString("base64url")}\n`, false);
  return file;
}

async function configure(context: CommandContext, invitation: string): Promise<CommandContext> {
  const { loaded } = context;
  const file = hasOperator(loaded)
    ? undefined
    : (loaded.config.key.password_file ?? (await ensurePassword(passwordBeside(loaded))));
  const settings = { network: invitation, "key.password_file": file };
  const password = file === undefined ? [] : [filePassword(file)];
  const { configFile, madeConfig } = await initialise(context, { password, settings });
  if (!madeConfig) await changeConfig(configFile, settings);
  return { ...context, loaded: loadAgain(loaded) };
}

async function isStaked(context: CommandContext): Promise<boolean> {
  const [operator, { signal }] = [await operatorAddress(context.loaded), context];
  const allotments = await reading(context, (client) =>
    Promise.all(
      scopesOf(client.deployment).map(({ address }) => getAllotmentOf(client, { operator, market: address, signal })),
    ),
  );
  return allotments.every((id) => id !== 0);
}

/** The stake gets a wallet of its own, so that the user's wallet needs no password and is never spent from. */
async function stakeFromInvitation(context: CommandContext, amount: bigint): Promise<void> {
  const { loaded, out, signal } = context;
  const wallet = join(dirname(loaded.keyFile), "stake-wallet.json");
  const walletPasswordFile = await ensurePassword(join(dirname(loaded.keyFile), "stake-wallet-password"));
  const password = [filePassword(walletPasswordFile)];
  const owner = await (existsSync(wallet) ? keystoreAddress : createKeystore)(wallet, password);
  const { rpc, deployment } = await networkOf(loaded, context);
  await withClient({ rpc, deployment, signer: new VoidSigner(owner), signal }, (client) =>
    drawAllowance(client, { purpose: "stake", amount, signal }),
  ).catch((error: unknown) => {
    // An interrupted run may have staked it already. If not, the next step says what is missing.
    if (!(error instanceof ConunError) || error.code !== "QUOTA_EXCEEDED") throw error;
    out.note(`${error.message} Each worker needs an invitation of its own.`);
  });
  // The command has one result: that the worker runs.
  const quiet = { ...context, yes: true, out: { ...out, result: () => undefined } };
  await stakeSetup(quiet, formatCon(amount), { wallet, walletPasswordFile });
  out.note(`${owner} has staked ${formatCon(amount)} CON.`);
  out.note(`For \`stake\` commands, add: --wallet ${wallet} --wallet-password-file ${walletPasswordFile}`);
}
