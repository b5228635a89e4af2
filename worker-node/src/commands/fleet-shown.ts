import { type Columns, duration, isOwn, qrText, roughCon, table, timeText } from "@conun/cli-kit/internal";
import { joinLine, readJoinCode } from "../fleet/join-code.ts";
import { outText, outTodo } from "../fleet/out.ts";
import type { SeatReport } from "../fleet/report.ts";
import { unseenTodo } from "../fleet/unseen.ts";
import { nearAddresses } from "../phones/address.ts";

const COLUMNS: Columns<SeatReport> = {
  name: ({ name }) => name,
  group: ({ group }) => group,
  state: stateOf,
  tasks: ({ tasks }) => `${tasks} tasks`,
  earned: ({ earned }) => roughCon(earned),
};

/** What is told of a fleet beside its machines. */
export interface FleetShown {
  /** Days that were added up. */
  readonly days: number;
  /** Only where it was asked for. */
  readonly joinCode: string | undefined;
  /** What is wrong with `fleet.toml`. */
  readonly problem: string | undefined;
  /** Whether the worker runs and takes no other machines. */
  readonly isAlone: boolean;
}

/** In place of the code, where others may read it. */
export const CODE_HINT = "To see the join command: conun-worker fleet --code";
const HOW = "Start it with `conun-worker start --fleet ADDRESS`.";
const NOBODY = `No machine has joined this worker. ${HOW}`;
const ALONE = `The worker is running without --fleet, so no other machine can compute for it. ${HOW}`;

/** A fleet for a terminal: the machines stand last, where they stay in sight. */
export function fleetText(seats: readonly SeatReport[], { days, joinCode, problem, isAlone }: FleetShown): string {
  const machines =
    seats.length === 0 ? [NOBODY] : [table(seats, COLUMNS, { titles: false }), ...todos(seats), totals(seats, days)];
  return [
    ...(joinCode !== undefined ? [joinText(joinCode)] : seats.length > 0 && !isAlone ? [CODE_HINT] : []),
    ...(problem === undefined ? [] : [`fleet.toml is not used: ${problem}`]),
    ...(isAlone && seats.length > 0 ? [ALONE] : []),
    ...machines,
  ].join("\n\n");
}

/** How one more machine joins, for a terminal. */
export function joinText(joinCode: string): string {
  const line = joinLine(joinCode);
  const how = [
    "Run this command on each machine that should join the fleet, and keep it secret:",
    `  ${line}`,
    "Or scan it with a phone:",
    qrText(line),
  ].join("\n\n");
  if (!isOwn(readJoinCode(joinCode).host)) return how;
  const near = nearAddresses().map((address) => `\n  conun-worker start --fleet ${address}`);
  return `${how}\n\nOnly this machine can reach it. For others start with this machine's address:${near.join("")}`;
}

function stateOf({ now, out, seenAt }: SeatReport): string {
  if (out !== undefined) return "excluded: computed a wrong result";
  if (now === undefined) {
    if (seenAt === undefined) return "not connected";
    return `not connected since ${timeText(seenAt / 1000)} (${duration((Date.now() - seenAt) / 1000)})`;
  }
  if (now.hold === undefined) return `computing, ${now.running} tasks running`;
  return `${now.hold.text}, for ${duration((Date.now() - now.since) / 1000)}`;
}

/** What to do for each group with machines that do not see whether they are used, and for each seat that is out. */
function todos(seats: readonly SeatReport[]): string[] {
  const groups = seats.flatMap(({ now }) => (now?.hold?.reason === "unknown" ? [now.group] : []));
  const out = seats.flatMap(({ out }) => (out === undefined ? [] : [`${outText(out)}\n  -> ${outTodo(out)}`]));
  return [...[...new Set(groups)].map(unseenTodo), ...out];
}

function totals(seats: readonly SeatReport[], days: number): string {
  const free = seats.filter(({ now }) => now !== undefined && now.hold === undefined).length;
  const earned = seats.reduce((sum, one) => sum + one.earned, 0n);
  return `${free} of ${seats.length} machines compute. In ${days} days they earned ${roughCon(earned)}; a result is paid when its challenge window closes.`;
}
