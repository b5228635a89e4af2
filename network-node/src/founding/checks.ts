// What a network can be founded with. Each throws `FOUNDING_INVALID`, and can be asked as soon as its answer is there.
import { existsSync, readdirSync } from "node:fs";
import { isPublicChain } from "@conun/sdk/members";
import { networkError } from "../errors.ts";
import { NETWORK_NAME } from "../folder/genesis.ts";
import { PORTS_OF_A_MEMBER, parseSettings, type Settings, type SettingsInput } from "../folder/settings.ts";

/** So many fit into the transaction that makes `Members`; up to 32 can have a seat later. */
const MOST_FOUNDERS = 20;

export const invalid = (message: string): Error => networkError("FOUNDING_INVALID", message);

export function checkName(name: string, path: string): void {
  if (!NETWORK_NAME.test(name) || name === "local") {
    throw invalid(`"${name}" cannot name a network: take up to 32 small letters, digits and hyphens, but not "local".`);
  }
  if (existsSync(path) && readdirSync(path).length > 0) throw invalid(`${path} is there already, and not empty.`);
}

export function checkChainId(chainId: number): number {
  if (Number.isInteger(chainId) && chainId >= 2 && chainId < 2 ** 32 && !isPublicChain(chainId)) return chainId;
  throw invalid(`The chain id ${chainId} is another chain's, or no whole number below 2^32.`);
}

export function checkFounders(members: readonly SettingsInput[]): Settings[] {
  if (members.length < 1 || members.length > MOST_FOUNDERS) {
    throw invalid(`A network begins with 1 to ${MOST_FOUNDERS} validators.`);
  }
  const all = members.map((one) =>
    parseSettings(one, (problems) => invalid(`The validator "${one.name}": ${problems}.`)),
  );
  for (const [index, one] of all.entries()) {
    for (const other of all.slice(0, index)) {
      if (other.name === one.name) throw invalid(`Two validators are called "${one.name}".`);
      if (other.host !== one.host || Math.abs(other.port - one.port) >= PORTS_OF_A_MEMBER) continue;
      throw invalid(`"${other.name}" and "${one.name}" share a host: their ports must be ${PORTS_OF_A_MEMBER} apart.`);
    }
  }
  return all;
}
