import type { EventsQuestion, Happening } from "../happening.ts";
import { eventId, newest } from "../ids.ts";
import { ownersIn, withOwners } from "../owners.ts";
import type { LoggedEvent } from "./log.ts";

/** An event in the form that both sources give. */
function happeningOf({ contract, name, log, time, ...values }: LoggedEvent): Happening {
  const { address, blockNumber: block, transactionHash: transaction, logIndex } = log;
  return { contract, address: address.toLowerCase(), name, values, block, time, transaction, logIndex };
}

const holds = (value: unknown, wanted: ReadonlySet<string>): boolean => {
  if (typeof value === "string") return wanted.has(value.toLowerCase());
  return typeof value === "object" && value !== null && Object.values(value).some((one) => holds(one, wanted));
};

/** What is found out once about each log. */
const known = new WeakMap<
  object,
  { readonly all: readonly Happening[]; readonly owners: ReadonlyMap<string, string> }
>();

/** The newest events of a log that a question asks for. What a dispute says is about its job as well. */
export function eventsIn(log: readonly LoggedEvent[], question: EventsQuestion): readonly Happening[] {
  const { about, from = 0, until = Number.POSITIVE_INFINITY, before, first } = question;
  const all = known.get(log)?.all ?? log.map(happeningOf);
  const owners = known.get(log)?.owners ?? ownersIn(all);
  known.set(log, { all, owners });
  const called = question.names && new Set(question.names);
  const wanted = new Set(about === undefined ? [] : [about]);
  const isBefore = (event: Happening): boolean =>
    before === undefined ||
    event.block < before.block ||
    (event.block === before.block && eventId(event) < eventId(before));
  const found = all.filter((event) => {
    const { contract, address, name, values, time } = event;
    const isAbout = about === undefined || address === about || holds(values, wanted);
    const { id, jobId } = values as { readonly id?: unknown; readonly jobId?: unknown };
    if (isAbout && contract === "disputeGame" && jobId === about) wanted.add(String(id));
    return isAbout && (called?.has(name) ?? true) && time >= from && time < until && isBefore(event);
  });
  const oldest = found.at(-first)?.block ?? 0;
  const last = found.filter(({ block }) => block >= oldest).map((event) => ({ id: eventId(event), event }));
  return withOwners(
    newest(first, last, ({ event }) => event.block).map(({ event }) => event),
    owners,
  );
}
