import { account } from "../../wallet/account.ts";

/** Whether nobody has to be asked for the account's key. */
export async function isUnlocked(): Promise<boolean> {
  if (account.value?.kind !== "pocket") return true;
  const { openKey } = await import("../../wallet/pocket.ts");
  return (await openKey(account.value.address)) !== undefined;
}
