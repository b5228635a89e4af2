import { roughCon } from "@conun/cli-kit/internal";
import { VAULT_NAMES, type VaultName } from "@conun/contracts/internal";
import { type Address, type Client, getBalance } from "@conun/sdk";
import { awaitsSale, getVault, getVaults, releaseVault, type Vault } from "@conun/sdk/economy";
import { connect, networkOf } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { type Columns, conText, pairs, table, timeText } from "../../output/output.ts";
import { act } from "./act.ts";
import { locksRelease, locksShow } from "./locks.ts";

export interface VestingOptions {
  readonly holder?: Address;
}

const AWAITING = "nothing vests until another sale succeeds";

/** `conun vesting show`: who holds locked CON, and what unlocks when. */
export async function vestingShow(context: Context, { holder }: VestingOptions): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const { client } = conun;
  if (client.deployment.takeover !== undefined) return await locksShow(context, client, holder); // before it is disconnected
  const read = { signal: context.signal };
  const holdingOf = (address: Address | undefined) =>
    address === undefined ? 0n : getBalance(client, { address, ...read });
  const [vaults, inSale, inTreasury] = await Promise.all([
    getVaults(client, read),
    holdingOf(client.deployment.sale),
    holdingOf(client.deployment.treasury),
  ]);
  const beside = pairs([
    ["sale", `${roughCon(inSale)}, for buyers`],
    ["treasury", `${roughCon(inTreasury)}, spent by announced payments`],
  ]);
  const note = vaults.some(awaitsSale)
    ? `The sale has failed: ${AWAITING}.`
    : "Times count from the listing of CON. Until the listing date is set, the latest possible dates are shown.";
  context.out.result({ ok: true, vaults, inSale, inTreasury }, `${table(vaults, COLUMNS)}\n\n${beside}\n\n${note}`);
}

const COLUMNS: Columns<Vault> = {
  name: ({ name }) => name,
  holds: ({ total, released }) => roughCon(total - released),
  released: ({ released }) => roughCon(released),
  "can be released": ({ releasable }) => roughCon(releasable),
  from: (vault) => (awaitsSale(vault) ? "-" : timeText(vault.first)),
  until: (vault) => (awaitsSale(vault) ? "-" : timeText(vault.end)),
  how: ({ steps }) => (steps === 0 ? "evenly" : `${steps} equal parts`),
  to: ({ beneficiary }) => beneficiary,
};

/** `conun vesting release [NAME]`: sends what has vested to whom it belongs. */
export async function vestingRelease(context: Context, name: VaultName | undefined, options: VestingOptions) {
  if (name !== undefined) return vaultRelease(context, name);
  if ((await networkOf(context)).deployment.takeover !== undefined) return locksRelease(context, options.holder);
  throw cliError("USAGE", `Name an allocation: ${VAULT_NAMES.join(", ")}.`);
}

function vaultRelease(context: Context, name: VaultName): Promise<void> {
  const { signal } = context;
  const would = async (client: Client) =>
    `${conText((await getVault(client, { name, signal })).releasable)} would be sent`;
  return act(context, { would }, async ({ client }) => {
    const vault = await getVault(client, { name, signal });
    const { releasable, first } = vault;
    if (releasable === 0n) {
      const text = awaitsSale(vault)
        ? AWAITING
        : `nothing has vested since the last release; the first part vests by ${timeText(first)}`;
      return { value: { name, amount: 0n, first }, text };
    }
    const { events } = await releaseVault(client, { name, signal });
    const amount = events.find((event) => event.name === "ERC20Released")?.amount ?? 0n;
    return { value: { name, amount }, text: `${conText(amount)} released` };
  });
}
