import { readFileSync } from "node:fs";
import { join } from "node:path";
import { timeText } from "@conun/cli-kit/internal";
import type { OutSeat } from "../services/status/extension-status.ts";
import { writeWhole } from "../store/whole-file.ts";
import type { SeatRecord } from "./books.ts";

const FILE = "admitted.json";

export function outOf({ seat, name, groupName: group, outAt: at, outFor: task = "" }: SeatRecord): OutSeat | undefined {
  return at === undefined ? undefined : { seat, name, group, at, task };
}

export function outText({ name, group, at, task }: OutSeat): string {
  return `The fleet node ${name} (group ${group}) computed a wrong result at ${timeText(at / 1000)}, in ${task}. It gets no tasks.`;
}

export function outTodo({ seat, name }: OutSeat): string {
  // A seat chooses its name: only a plain word of it goes into a command.
  const word = /^\w[\w.-]*$/.test(name) ? name : seat;
  return `Test its memory and its cooling. When it is repaired, run on the coordinator: conun-worker fleet --admit ${word}`;
}

/** Those of the seats that the owner has let in again. The hub hears of it here, whether it runs now or is started later. */
export function admittedOf<T extends OutSeat>(stateDir: string, out: readonly T[]): readonly T[] {
  if (out.length === 0) return [];
  try {
    const times = JSON.parse(readFileSync(join(stateDir, FILE), "utf8")) as Readonly<Record<string, number>>;
    // Leave is given for one wrong answer, not for the next.
    return out.filter(({ seat, at }) => times[seat] === at);
  } catch {
    return [];
  }
}

export async function writeAdmitted(stateDir: string, seats: readonly OutSeat[]): Promise<void> {
  const times = Object.fromEntries(seats.map(({ seat, at }) => [seat, at]));
  await writeWhole(join(stateDir, FILE), new TextEncoder().encode(JSON.stringify(times)));
}
