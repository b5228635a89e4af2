import { DatabaseSync } from "node:sqlite";
import { parseConfig } from "../../src/config/load.ts";
import { openScheduler } from "../../src/fleet/scheduler.ts";
import { createLog } from "../../src/log.ts";
import { Crew, TOKEN } from "../../src/phones/crew.ts";
import { Computer } from "../../src/runtime/computer.ts";
import type { Execute } from "../../src/runtime/execute.ts";
import { MIGRATIONS } from "../../src/store/migrations.ts";
import { Notes } from "../../src/store/notes.ts";
import { seeded } from "./seeded.ts";

/** The scheduler and the crew of a worker without a fleet. */
export function crewOf(
  execute: Execute,
  { cores = 1, risk = 0n, token = "", clock = Date.now, database = journal(), draw = seeded(1) },
) {
  const log = createLog("silent");
  const config = parseConfig({ work: { cores } });
  const scheduler = openScheduler({
    ...{
      database,
      draw,
      execute,
      interpret: execute,
      log,
      config: { ...config, phones: { ...config.phones, enabled: true, risk } },
    },
    ...{ alone: new Computer(execute, cores, clock), gate: { hold: undefined, workingMs: clock } },
    onHubWrong: (task) => {
      throw new Error(`a phone has outvoted the worker in ${task}`);
    },
  });
  const notes = new Notes(database);
  notes.set(TOKEN, token);
  return { ...scheduler, crew: new Crew({ ...scheduler, now: clock, log, notes }) };
}

export function journal(version = MIGRATIONS.length): DatabaseSync {
  const database = new DatabaseSync(":memory:");
  for (const step of MIGRATIONS.slice(0, version)) database.exec(step);
  return database;
}
