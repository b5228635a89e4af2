import { payError, type Sale, Till } from "@conun/sdk/pay";
import type { Device } from "../device.ts";
import { orderText } from "../shown.ts";

/** Which till is meant. */
export interface TillChoice {
  readonly till?: string | undefined;
  readonly hub?: string | undefined;
  readonly offline?: boolean | undefined;
}

export const tillFile = async (device: Device, { till }: TillChoice): Promise<string> =>
  till ?? device.file(() => "till");

/** @throws ConunError `PAY_UNKNOWN`. */
export async function findTill(device: Device, choice: TillChoice): Promise<Till> {
  const file = await tillFile(device, choice);
  const store = await device.existing(file);
  const till = store && (await Till.load({ store, client: device.reader, hub: choice.hub }));
  if (till !== undefined) return till;
  throw payError("PAY_UNKNOWN", `There is no POS terminal in ${file}.`, { hint: "`conun pay till open` opens one." });
}

export const saleText = ({ token }: Till, { number, order, payer }: Sale): string =>
  `${orderText(order, token)} by ${payer} (sale ${number})`;
