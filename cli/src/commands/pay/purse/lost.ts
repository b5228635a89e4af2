import { withHint } from "@conun/cli-kit/internal";
import type { Address, Client, Hex } from "@conun/sdk";
import { findPurses, getPayToken, HubAccount, type PayToken, payError, withdrawPurse } from "@conun/sdk/pay";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { table } from "../../../output/output.ts";
import { Device, isAway } from "../device.ts";
import { amountText, goesAhead } from "../shown.ts";
import { BY_CHAIN, withdrawalText } from "./withdraw.ts";

/** A purse or till of the wallet, on whatever device. */
interface Owned {
  readonly kind: "purse" | "till";
  readonly id: Hex;
  readonly token: Address;
  /** A purse's rest; all that a till has taken. */
  readonly amount: bigint;
  /** What closing it means, after its name. */
  readonly terms: string;
  close(token: PayToken): Promise<readonly [value: object, text: string]>;
}

/** `conun pay lost [ID]`: what the wallet can do without the device. */
export async function lostCommand(
  context: Context,
  id: string | undefined,
  { hub, withoutHub = false }: { readonly hub?: string; readonly withoutHub?: boolean },
): Promise<void> {
  await using device = new Device(context);
  const { signal } = device;
  const wallet = await device.wallet();
  const found = withoutHub
    ? await onChain(wallet, signal)
    : await atHub(wallet, await device.hub(hub), signal).catch((error: unknown) => {
        throw isAway(error) ? withHint(error, "Try again; --without-hub finds payment channels on chain.") : error;
      });
  const tokens = new Map<Address, PayToken>();
  for (const { token } of found) tokens.set(token, tokens.get(token) ?? (await getPayToken(wallet, token, { signal })));
  const all = found.map((one) => ({ ...one, token: tokens.get(one.token) as PayToken }));
  if (id === undefined) {
    const rows = table(all, {
      kind: ({ kind }) => kind,
      id: (one) => one.id,
      amount: ({ kind, amount, token }) => `${kind === "till" ? "has taken" : "holds"} ${amountText(amount, token)}`,
    });
    const text =
      all.length === 0 ? `${wallet.address} has none` : `${rows}\n\nTo close one, run the same command with its id.`;
    const devices = all.map(({ kind, id, amount, token }) => ({ kind, id, amount, token }));
    return context.out.result({ ok: true, devices }, text);
  }

  const [one, other] = all.filter((each) => each.id.startsWith(`0x${id.toLowerCase().replace(/^0x/, "")}`));
  const hint = "Run the same command without an id to list them.";
  if (one === undefined)
    throw payError("PAY_UNKNOWN", "The wallet has no open payment channel or POS terminal with this id.", { hint });
  if (other !== undefined) throw cliError("USAGE", "Several ids match this prefix.", { hint: "Give more digits." });
  const { kind, token, terms } = one;
  const named = { kind, id: one.id, token };
  if (
    !(await goesAhead(
      context,
      `close the ${kind === "till" ? "terminal" : "payment channel"} ${one.id} permanently${terms}`,
      named,
    ))
  )
    return;
  const [value, text] = await one.close(token);
  context.out.result({ ok: true, ...named, ...value }, text);
}

async function atHub(wallet: Client, hub: string, signal: AbortSignal): Promise<Owned[]> {
  const account = await HubAccount.open(wallet, { hub, signal });
  const { purses, tills } = await account.list({ signal });
  const open = purses.filter(({ closed, rest }) => !closed || rest > 0n);
  return [
    ...open.map(({ id, channel, rest }): Owned => {
      const close: Owned["close"] = async (token) => {
        const returned = await account.closePurse(id, { signal });
        return [{ returned }, withdrawalText({ returned, readyAt: undefined }, token)];
      };
      return { kind: "purse", id, token: channel.token, amount: rest, terms: "", close };
    }),
    ...tills.map(({ id, line, total }): Owned => {
      const close: Owned["close"] = async (token) => {
        const paid = await account.stopTill(id, { signal });
        return [{ paid }, `the terminal is closed; it has paid out ${amountText(paid, token)} in total`];
      };
      return { kind: "till", id, token: line.token, amount: total, terms: "", close };
    }),
  ];
}

async function onChain(wallet: Client, signal: AbortSignal): Promise<Owned[]> {
  return (await findPurses(wallet, { signal })).map(({ id, channel, rest }): Owned => {
    const close: Owned["close"] = async (token) => {
      const withdrawal = await withdrawPurse(wallet, channel, { signal });
      return [withdrawal, withdrawalText(withdrawal, token)];
    };
    return { kind: "purse", id, token: channel.token, amount: rest, terms: `, ${BY_CHAIN}`, close };
  });
}
