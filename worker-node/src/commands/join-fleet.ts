import { hostname } from "node:os";
import { createPool } from "@conun/vm/pool";
import { DEFAULT_GROUP } from "../fleet/groups.ts";
import { seatId } from "../fleet/identity.ts";
import type { JoinCode } from "../fleet/join-code.ts";
import { Seat } from "../fleet/seat.ts";
import { SeatNote } from "../fleet/seat-note.ts";
import type { Surroundings } from "../fleet/seat-tasks.ts";
import { thisMachine } from "../idle/machine.ts";
import { createLog } from "../log.ts";
import { IDLE_MS, spareMemory } from "../runtime/spare-memory.ts";
import { machinePower } from "../sleep/machine-power.ts";
import type { CommandContext } from "./context.ts";

export interface FleetOptions {
  readonly group?: string;
  readonly name?: string;
}

export function surroundingsOf({ loaded, out }: CommandContext): Surroundings {
  const power = machinePower.open();
  return {
    machine: thisMachine,
    power: loaded.config.run.keep_awake === false ? { ...power, blocker: undefined } : power,
    stateDir: loaded.stateDir,
    log: createLog(out.format === "json" ? loaded.config.log.level : "silent"),
    openPool: (options) => createPool({ ...options, idleMs: IDLE_MS }),
  };
}

/** Computes for a hub, until ctrl-C. */
export async function joinFleet(
  context: CommandContext,
  code: JoinCode,
  { group = DEFAULT_GROUP, name = hostname() }: FleetOptions = {},
): Promise<void> {
  const { loaded, out, signal } = context;
  const note = new SeatNote(loaded.stateDir, code.host);
  const seat = new Seat({
    ...surroundingsOf(context),
    code,
    group,
    name,
    id: seatId(name),
    progress: note,
    onState: (text, state) => {
      out.note(text);
      note.tell(text, state);
    },
  });
  out.result(
    { ready: true, hub: `${code.host}:${code.port}`, name, group, pid: process.pid },
    `${name} joins ${code.host}.`,
  );
  spareMemory(signal);
  try {
    await seat.run(signal);
  } finally {
    note.end();
  }
}
