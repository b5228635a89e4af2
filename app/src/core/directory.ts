import type { Directory } from "@conun/sdk/internal/pools";

/** Names by address in lower case. An account that both posts jobs and owns a machine has its user's name. */
export function namesIn({ users, machines, formerMachines }: Directory): Map<string, string> {
  const names = new Map<string, string>();
  for (const { name, owner, operator } of [...formerMachines, ...machines]) names.set(owner, name).set(operator, name);
  for (const { name, accounts } of users) for (const account of accounts) names.set(account, name);
  return names;
}
