import { conText, duration } from "../cli/output.ts";
import { qrText } from "../cli/qr.ts";
import { type Columns, table } from "../cli/table.ts";
import { readJoinCode } from "../fleet/join-code.ts";
import type { SeatReport } from "../fleet/report.ts";
import { unseenTodo } from "../fleet/unseen.ts";
import { isOwn, nearAddresses } from "../phones/address.ts";

const COLUMNS: Columns<SeatReport> = {
  name: ({ name }) => name,
  group: ({ now }) => now?.group ?? "",
  state: ({ now }) => stateOf(now),
  tasks: ({ tasks }) => `${tasks} tasks`,
  earned: ({ earned }) => conText(earned),
};

/** What is told of a fleet beside its machines. */
export interface FleetShown {
  /** Days that were added up. */
  readonly days: number;
  readonly joinCode: string | undefined;
  /** What is wrong with `fleet.toml`. */
  readonly problem: string | undefined;
  /** Whether the worker runs and takes no other machines. */
  readonly isAlone: boolean;
}

const HOW = "Start it with `conun-worker start --fleet ADDRESS`.";
const NOBODY = `No machine has joined this worker. ${HOW}`;
const ALONE = `The worker runs without its fleet: no other machine can compute for it. ${HOW}`;

/** A fleet for a terminal: the machines stand last, where they stay in sight. */
export function fleetText(seats: readonly SeatReport[], { days, joinCode, problem, isAlone }: FleetShown): string {
  const machines =
    seats.length === 0 ? [NOBODY] : [table(seats, COLUMNS, { titles: false }), ...todos(seats), totals(seats, days)];
  return [
    ...(joinCode === undefined ? [] : [joinText(joinCode)]),
    ...(problem === undefined ? [] : [`fleet.toml is not used: ${problem}`]),
    ...(isAlone && seats.length > 0 ? [ALONE] : []),
    ...machines,
  ].join("\n\n");
}

/** How one more machine joins, for a terminal. */
export function joinText(joinCode: string): string {
  const line = `conun-worker join ${joinCode}`;
  const how = [
    "Each machine that runs this line computes for the fleet; keep it to yourself:",
    `  ${line}`,
    "To carry it there with a phone, scan it:",
    qrText(line),
  ].join("\n\n");
  if (!isOwn(readJoinCode(joinCode).host)) return how;
  const near = nearAddresses().map((address) => `\n  conun-worker start --fleet ${address}`);
  return `${how}\n\nOnly this machine can reach it. For others start with this machine's address:${near.join("")}`;
}

function stateOf(now: SeatReport["now"]): string {
  if (now === undefined) return "not connected";
  if (now.hold === undefined) return `computes, ${now.running} tasks in hand`;
  return `${now.hold.text}, for ${duration((Date.now() - now.since) / 1000)}`;
}

/** One line for each group with machines that do not see whether they are used. */
function todos(seats: readonly SeatReport[]): string[] {
  const groups = seats.flatMap(({ now }) => (now?.hold?.reason === "unknown" ? [now.group] : []));
  return [...new Set(groups)].map(unseenTodo);
}

function totals(seats: readonly SeatReport[], days: number): string {
  const free = seats.filter(({ now }) => now !== undefined && now.hold === undefined).length;
  const earned = seats.reduce((sum, one) => sum + one.earned, 0n);
  return `${free} of ${seats.length} machines compute. In ${days} days they earned ${conText(earned)}; pay for a result comes when its window is over.`;
}
