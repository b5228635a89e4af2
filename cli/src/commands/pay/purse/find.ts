import { address } from "@conun/sdk";
import { Purse, payError } from "@conun/sdk/pay";
import type { Device } from "../device.ts";

/** Which purse is meant. */
export interface PurseChoice {
  readonly purse?: string | undefined;
  readonly token?: string | undefined;
  readonly hub?: string | undefined;
}

export async function purseFile(device: Device, { purse, token }: PurseChoice): Promise<string> {
  const named = token === undefined ? undefined : address(token, "--token");
  return purse ?? device.file((con) => `purse-${(named ?? con).toLowerCase()}`);
}

/** @param deposit Options that the deposit needs which would make it. @throws ConunError `PAY_UNKNOWN`. */
export async function findPurse(device: Device, choice: PurseChoice, deposit = ""): Promise<Purse> {
  const file = await purseFile(device, choice);
  const store = await device.existing(file);
  const purse = store && (await Purse.load({ store, client: device.reader, hub: choice.hub }));
  if (purse !== undefined) return purse;
  throw payError("PAY_UNKNOWN", `There is no payment channel in ${file}.`, {
    hint: `\`conun pay deposit AMOUNT${deposit}\` opens one; \`conun pay get\` shows where to get CON.`,
  });
}
