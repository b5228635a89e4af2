import { MAX_MACHINES } from "@conun/sdk/internal";
import type { Machine, User } from "./entries.ts";

interface Known {
  readonly hashes: ReadonlyMap<string, User>;
  readonly machines: ReadonlyMap<string, Machine>;
}

/** The machines that hold a place and a name, except one. */
const othersThan = (owner: string, { machines }: Known): Machine[] =>
  [...machines.values()].filter((machine) => machine.owner !== owner && machine.removedUnder === undefined);

/** Why a machine cannot join; undefined if it can. One that has a place keeps it. */
export function whyNoPlace(wanted: Omit<Machine, "staked">, known: Known): string | undefined {
  const { name, user, owner, operator, hash } = wanted;
  if (user.machines === undefined || user.hash === null) return "This invitation is not one for machines.";
  const before = known.machines.get(owner);
  if (before?.removedUnder === user.hash) {
    return "This machine was removed from the network, and needs a new invitation to join again.";
  }
  const others = othersThan(owner, known);
  if (others.some((other) => other.name === name)) return `Another machine is named ${name}.`;
  if (others.some((other) => other.operator === operator)) return "Another machine has the same key.";
  if (known.hashes.has(hash) && before?.hash !== hash) return "This machine's secret was used before.";
  if (before?.user === user && before.removedUnder === undefined) return undefined;
  if (others.length >= MAX_MACHINES) return `A network's pool has at most ${MAX_MACHINES} machines.`;
  const taken = others.filter((other) => other.user === user).length;
  if (taken < user.machines) return undefined;
  return `The invitation "${user.name}" has no place for another machine: ${taken} of ${user.machines} have joined. The network's administrator can add one with \`conun network quota NAME --machines ${taken + 1}\`.`;
}

/** A name, with a number if another machine has it. */
export function freeName(wanted: string, owner: string, known: Known): string {
  const taken = new Set(othersThan(owner, known).map(({ name }) => name));
  let name = wanted;
  for (let number = 2; taken.has(name); number++) name = `${[...wanted].slice(0, 60).join("")}-${number}`;
  return name;
}
