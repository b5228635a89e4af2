import { workerError } from "../errors.ts";
import { SeatBooks } from "../fleet/books.ts";
import { KEY } from "../fleet/open-fleet.ts";
import { admittedOf, writeAdmitted } from "../fleet/out.ts";
import { exclusionsOf, listedNodes, publicText, totalsOf } from "../fleet/public/pay/report.ts";
import { AccountStore } from "../fleet/public/pay/store.ts";
import { lastDays, reportSeats, type SeatReport } from "../fleet/report.ts";
import type { OutSeat } from "../services/status/extension-status.ts";
import { readDatabase } from "../store/database.ts";
import { Notes } from "../store/notes.ts";
import type { CommandContext } from "./context.ts";
import { editJournal } from "./edit-journal.ts";
import { fleetText } from "./fleet-shown.ts";
import { localState } from "./status.ts";

const NO_CODE = "The join code only exists while the coordinator is running: conun-worker start --fleet ADDRESS";

interface FleetOptions {
  readonly days: number;
  readonly admit?: string;
  readonly code?: boolean;
  readonly newCode?: boolean;
}

/** The machines of a fleet: what each does, why it does not, and what it earned; and, if asked, how one more joins. */
export async function fleetCommand(
  context: CommandContext,
  { admit, code, days, newCode }: FleetOptions,
): Promise<void> {
  const { loaded, out } = context;
  const { running, status } = await localState(context);
  if (newCode) return forgetKey(context, running);
  const joinCode = running ? status?.fleet?.joinCode : undefined;
  if (code && joinCode === undefined) out.note(NO_CODE);
  const [from = ""] = lastDays(days);
  const database = readDatabase(loaded.databaseFile);
  try {
    const books = database && new SeatBooks(database);
    const seats = reportSeats(running ? status : undefined, books, from);
    const store = database && new AccountStore(database);
    if (admit !== undefined) return await admitSeat(context, seats, store ? exclusionsOf(store) : [], admit);
    const nodes = store ? listedNodes(store) : [];
    const stored = store && nodes.length > 0 ? totalsOf(store) : undefined;
    const totals = running ? status?.public : stored;
    const hasPrivate = totals === undefined || status?.fleet !== undefined;
    const isAlone = running && status !== undefined && status.fleet === undefined;
    const shown = { days, joinCode: code ? joinCode : undefined, problem: status?.fleet?.problem, isAlone };
    out.result(
      {
        running,
        joinCode,
        seats: seats.map(({ byDay, ...seat }) => ({ ...seat, days: Object.fromEntries(byDay) })),
        ...(totals && { public: { ...totals, nodes } }),
      },
      [...(hasPrivate ? [fleetText(seats, shown)] : []), ...(totals ? [publicText(totals, nodes)] : [])].join("\n\n"),
    );
  } finally {
    database?.close();
  }
}

async function admitSeat(
  { loaded, out }: CommandContext,
  seats: readonly SeatReport[],
  publicNodes: readonly OutSeat[],
  word: string,
): Promise<void> {
  const all = seats.flatMap((seat) => seat.out ?? []);
  const byAddress = publicNodes.filter(({ seat }) => seat.toLowerCase() === word.toLowerCase());
  const [one, ...more] =
    byAddress.length > 0 ? byAddress : all.filter(({ seat, name }) => word === seat || word === name);
  if (one === undefined || more.length > 0) {
    const names = all.map(({ seat, name }) => `${name} (id ${seat})`).join(", ");
    const what =
      one === undefined
        ? `No fleet node named "${word}" is excluded.`
        : `Several excluded fleet nodes are named "${word}": give the id instead.`;
    throw workerError("SEAT_NOT_OUT", all.length === 0 ? what : `${what} Excluded nodes: ${names}.`);
  }
  await writeAdmitted(loaded.stateDir, [...admittedOf(loaded.stateDir, [...all, ...publicNodes]), one]);
  out.result({ admitted: one.seat }, `${one.name} gets tasks again. At first all its answers are checked.`);
}

/** For a code that others have seen. */
async function forgetKey(context: CommandContext, running: boolean): Promise<void> {
  if (running) throw workerError("WORKER_LOCKED", "The worker is running, and its fleet uses the current code.");
  await editJournal(context, (database) => new Notes(database).set(KEY, null));
  context.out.result(
    { forgotten: true },
    "After the next start `conun-worker fleet --code` shows a new code. Machines that joined with the old one have to join again.",
  );
}
