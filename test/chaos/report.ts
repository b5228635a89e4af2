import type { Fault } from "./faults/fault.ts";
import type { LogLine } from "./fleet/hub.ts";
import { type Account, isUnnamed } from "./script.ts";

/** Characters of a cause that are shown. */
const LONGEST = 160;

/** Faults that happened and that the log did not name with what to do. */
export function mute(accounts: ReadonlyMap<Fault, Account>): readonly string[] {
  const isMute = ([fault, account]: readonly [Fault, Account]) =>
    account.said === undefined ? isUnnamed(fault, account) : causeAndRemedy(account.said).remedy === undefined;
  return [...accounts].filter(isMute).map(([{ name }]) => name);
}

/** What a line says is wrong, and what to do about it; undefined where it says nothing of that. */
function causeAndRemedy({ error, msg, message, ...facts }: LogLine): { cause: string; remedy: string | undefined } {
  const remedy = error?.hint ?? facts.hint;
  // A program that cannot start says it without a log.
  const what = msg ?? String(message);
  return {
    cause: error === undefined ? what : `${what}: ${error.message}`,
    remedy: typeof remedy === "string" && error?.code !== "UNEXPECTED" ? remedy : undefined,
  };
}

/** A table: fault, how often, what the log said. */
export function table(accounts: ReadonlyMap<Fault, Account>): string {
  const width = Math.max(...[...accounts.keys()].map(({ name }) => name.length));
  const rows = [...accounts].map(([{ mayPass = false, name }, { times, said }]) => {
    const head = `${name.padEnd(width)}  ${String(times).padStart(2)}`;
    if (said === undefined) return times > 0 && mayPass ? `${head}  nothing: the hub got over it` : head;
    const { cause, remedy } = causeAndRemedy(said);
    return `${head}  ${cause.slice(0, LONGEST)}\n${" ".repeat(head.length)}  -> ${remedy}`;
  });
  return rows.join("\n");
}
