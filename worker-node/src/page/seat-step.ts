import { readFileSync } from "node:fs";
import { isMemberAddress } from "@conun/sdk/node";
import { modeOf } from "../commands/join-public.ts";
import type { LocalState } from "../commands/status.ts";
import type { LoadedConfig } from "../config/load.ts";
import { readJoinCode } from "../fleet/join-code.ts";
import { readNodeRecord } from "../fleet/public/node-record.ts";
import { coordinatorUrl } from "../fleet/public/protocol.ts";
import { isSavedSeat, savedCodeFile } from "../fleet/saved-code.ts";
import { readPause } from "../idle/pause.ts";
import { ownService } from "../installation/service/own-service.ts";
import type { SeatStep } from "./owner-view.ts";
import { publicNodeOf } from "./public-node.ts";
import { settingsFormOf } from "./settings.ts";

/** A machine that computes for another; undefined if this is none. */
export async function seatStep(loaded: LoadedConfig, { seat }: LocalState): Promise<SeatStep | undefined> {
  const hub = seat?.hub ?? (isSavedSeat(loaded) ? savedHub() : undefined);
  if (hub === undefined) return undefined;
  const isPublic = isMemberAddress(hub);
  return {
    ...{ name: "seat", hub, running: seat !== undefined, withMachine: ownService(loaded) !== undefined },
    paused: readPause(loaded.stateDir, Date.now()) !== undefined,
    state: seat && { code: seat.code ?? "seeks-hub", text: seat.state },
    publicNode: isPublic ? await publicNodeOf(loaded, hub) : undefined,
    settings: isPublic
      ? settingsFormOf(loaded, modeOf(loaded, { always: readNodeRecord(loaded.stateDir)?.always }))
      : undefined,
  };
}

function savedHub(): string | undefined {
  try {
    const saved = readFileSync(savedCodeFile(), "utf8");
    return coordinatorUrl(saved) ?? readJoinCode(saved).host;
  } catch {
    return undefined; // The page asks for the line again.
  }
}
