import { steadyNow } from "@conun/sdk/internal";
import type { ProgramId } from "@conun/vm";
import type { LoadedProgram, Pool } from "@conun/vm/internal/pool";
import { defaultPaths } from "../config/paths.ts";
import { workerError } from "../errors.ts";
import type { RunGate } from "../idle/gate.ts";
import type { Service, Shared } from "../services/service.ts";
import type { FleetStatus } from "../services/status/extension-status.ts";
import { FleetGate } from "./fleet-gate.ts";
import { Groups } from "./groups.ts";
import { Hub } from "./hub.ts";
import { newFleetKey, readPlace, writeJoinCode } from "./join-code.ts";
import { admittedOf } from "./out.ts";
import type { Scheduler } from "./scheduler.ts";
import { PATIENCE_MS } from "./seat-tasks.ts";
import { OWN, seatStatus } from "./status.ts";

interface Given extends Pick<Shared, "config" | "dataDir" | "log" | "notes"> {
  readonly scheduler: Scheduler;
  readonly gate: RunGate;
  readonly pool: Pool;
  /** Addresses of hubs that may take over. */
  readonly neighbours: () => readonly string[];
  /** Has the worker look again. */
  readonly wake: () => void;
}

/** The fleet keeps its key: seats come back after a restart. */
export const KEY = "fleet-key";
/** What an answer has beside its output. */
const SLACK_BYTES = 2 ** 20;

/** A hub that is killed knows this well since when its seats are gone. */
const SEEN_MS = 60_000;

export type Fleet = ReturnType<typeof openFleet>;

/** What a worker needs so that other machines compute for it. */
export function openFleet(given: Given) {
  const { config, dataDir, gate, log, neighbours, notes, pool, wake } = given;
  const { dispatcher, own, roster } = given.scheduler;
  roster.onChange = (seat) => hub.reconsider(seat);
  const groups = new Groups(config.fleet.file ?? defaultPaths().fleet);
  const key = Buffer.from(notes.get<string>(KEY)?.value ?? newFleetKey().toString("base64url"), "base64url");
  notes.set(KEY, key.toString("base64url"));

  const programs = new Map<ProgramId, Uint8Array>();
  const standstill = new FleetGate(
    () => dispatcher.cores,
    () => gate.hold,
  );
  dispatcher.standby = {
    who: own.who,
    get cores() {
      return standstill.hold?.reason === "no-seat" && gate.hold?.reason !== "wrong" ? own.size : 0;
    },
    run: (task, signal) => own.check(task, signal),
  };
  const look = () => {
    hub.rest(gate.hold?.reason === "paused");
    standstill.look();
    dispatcher.changed(own);
    wake();
  };
  const others = () => neighbours().flatMap((address) => readPlace(address) ?? []);
  const hub = new Hub({
    others,
    ...{ key, dispatcher, log, roster, policyOf: (group) => groups.policyOf(group), onChange: look },
    ...{
      programs: { bytes: (id) => programs.get(id) },
      maxBytes: Math.max(config.work.maxOutputBytes, config.work.maxCheckpointBytes) + SLACK_BYTES,
    },
  });
  const readGroups = () => {
    if (!groups.read()) return;
    if (groups.problem !== undefined)
      log.error({ problem: groups.problem }, "keeping the previous settings of fleet.toml");
    else hub.applyPolicies();
  };
  readGroups();

  let seenAt = 0;
  /** Groups are read again where their file changed, seats hear of other hubs, and the roster is kept. */
  const keepSeats: Service = {
    round() {
      hub.tellOthers();
      readGroups();
      if (gate.standsMs > PATIENCE_MS && gate.hold?.reason !== "paused") own.handBack();
      for (const seat of admittedOf(dataDir, roster.out)) roster.admit(seat);
      if (steadyNow() < seenAt + SEEN_MS) return;
      seenAt = steadyNow();
      for (const { hello } of hub.seats) roster.seen(hello);
    },
  };

  const startedAt = Date.now();
  let served: number | undefined;
  const joinCode = () =>
    served === undefined ? undefined : writeJoinCode({ host: config.fleet.host, port: served, key, others: others() });
  return {
    ...{ hub, keepSeats, look, standstill },
    status: (): FleetStatus => ({
      ...{ joinCode: joinCode(), problem: groups.problem, seats: [...hub.seats].map(seatStatus) },
      out: roster.out,
      own: { ...OWN, group: "", cores: config.work.cores, running: own.running, hold: gate.hold, since: startedAt },
    }),
    /** The pool as those see it who load programs: seats get them too. */
    programs: {
      async load(program: Uint8Array, options?: Parameters<Pool["load"]>[1]): Promise<LoadedProgram> {
        const loaded = await pool.load(program, options);
        programs.set(loaded.programId, program);
        return loaded;
      },
      has: (id: ProgramId): boolean => programs.has(id),
      run: (...given: Parameters<Pool["run"]>) => pool.run(...given),
      runMany: (...given: Parameters<Pool["runMany"]>) => pool.runMany(...given),
      unload(id: ProgramId): void {
        pool.unload(id);
        programs.delete(id);
        hub.unload(id);
      },
    },
    /** @returns The code with which machines join. Throws WorkerError `FLEET_UNREACHABLE`. */
    async start(): Promise<string> {
      look();
      const { host, port } = config.fleet;
      served = await hub.start(host, port).catch((cause: Error) => {
        const message = `Cannot listen on ${host}, port ${port}: ${cause.message}.`;
        throw workerError("FLEET_UNREACHABLE", message, { cause });
      });
      return joinCode() as string;
    },
  };
}
