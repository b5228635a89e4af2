import { hostname } from "node:os";
import { isInvitation } from "@conun/sdk/members";
import { createPool } from "@conun/vm/pool";
import { DEFAULT_GROUP } from "../fleet/groups.ts";
import { seatId } from "../fleet/identity.ts";
import { joinLine, readJoinCode } from "../fleet/join-code.ts";
import { Seat } from "../fleet/seat.ts";
import { SeatNote } from "../fleet/seat-note.ts";
import { thisMachine } from "../idle/machine.ts";
import { createLog } from "../log.ts";
import { IDLE_MS, spareMemory } from "../runtime/spare-memory.ts";
import { VERSION } from "../version.ts";
import type { CommandContext } from "./context.ts";
import { givenCode } from "./given-code.ts";

interface JoinOptions {
  readonly codeFile?: string;
  readonly group?: string;
  readonly name?: string;
}

const SEEN = `Warning: other users of this machine can see the code in the process list. Use this instead: ${joinLine("CODE")}`;

/** Computes for a hub, or for the network that an invitation names, until ctrl-C. */
export async function joinCommand(
  context: CommandContext,
  argument: string | undefined,
  { codeFile, group = DEFAULT_GROUP, name = hostname() }: JoinOptions,
): Promise<void> {
  const { loaded, out, signal } = context;
  const given = argument ?? (await givenCode(codeFile, signal));
  const code = isInvitation(given) ? undefined : readJoinCode(given);
  if (argument !== undefined) out.note(SEEN);
  if (code === undefined) return (await import("./join-network.ts")).joinNetwork(context, given.trim());
  const note = new SeatNote(loaded.stateDir, code.host);
  const seat = new Seat({
    ...{ code, group, name, id: seatId(name), version: VERSION, machine: thisMachine },
    ...{ stateDir: loaded.stateDir, log: createLog(out.format === "json" ? loaded.config.log.level : "silent") },
    openPool: (options) => createPool({ ...options, idleMs: IDLE_MS }),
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
