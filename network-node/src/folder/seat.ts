import type { Address } from "@conun/sdk";
import { hexlify, toUtf8Bytes } from "ethers";
import { accountOf, enodeIdOf, fingerprintOf, type Keys, publicKeyOf } from "./keys.ts";
import { portsOf, type Settings, urlOf } from "./settings.ts";

/** A member as the others know it. */
export interface Seat {
  readonly account: Address;
  /** The public key that signs its blocks. */
  readonly key: string;
  readonly name: string;
  readonly country: string;
  readonly url: string;
  readonly consensusPeer: string;
  readonly executionPeer: string;
}

/** A seat as the contract has it: `IMembers.Member`. */
export interface MemberStruct extends Pick<Seat, "account" | "key"> {
  readonly profile: Omit<Seat, "account" | "key">;
}

export function seatOf(settings: Settings, keys: Keys): Seat {
  const { name, country, host } = settings;
  const ports = portsOf(settings);
  return {
    account: accountOf(keys),
    key: hexlify(publicKeyOf(keys.consensus)),
    name,
    country,
    url: urlOf(settings),
    consensusPeer: `${fingerprintOf(publicKeyOf(keys.consensusPeer))}@${host}:${ports.consensus}`,
    executionPeer: `enode://${enodeIdOf(keys)}@${host}:${ports.execution}`,
  };
}

export function toStruct({ account, key, country, ...profile }: Seat): MemberStruct {
  return { account, key, profile: { ...profile, country: hexlify(toUtf8Bytes(country)) } };
}

export function fromStruct({ account, key, profile }: MemberStruct): Seat {
  const { name, url, consensusPeer, executionPeer } = profile;
  const country = Buffer.from(profile.country.slice(2), "hex").toString("latin1");
  return { account, key, name, country, url, consensusPeer, executionPeer };
}
