import type { DatabaseSync } from "node:sqlite";
import type { Hex } from "@conun/sdk";
import type { RunGate } from "../idle/gate.ts";
import type { Computes } from "../runtime/computer.ts";
import type { Execute } from "../runtime/execute.ts";
import type { Service, Shared } from "../services/service.ts";
import { SeatBooks } from "./books.ts";
import { CrossCheck } from "./cross-check.ts";
import { Dispatcher } from "./dispatcher.ts";
import { FleetComputer } from "./fleet-computer.ts";
import { LocalPlace } from "./local-place.ts";
import { MemberPolicy } from "./member-policy.ts";
import { MissedPayments } from "./missed-payments.ts";
import { Payments } from "./payments.ts";
import { Roster } from "./roster.ts";

interface Given extends Pick<Shared, "config" | "log"> {
  readonly database: DatabaseSync;
  readonly execute: Execute;
  readonly interpret: Execute;
  readonly gate: Pick<RunGate, "hold" | "workingMs">;
  /** This machine's own computer, where there is no private fleet. */
  readonly alone: Computes | undefined;
  /** Hears that other machines have outvoted this one, and about what. */
  readonly onHubWrong: (task: string) => void;
  /** Replaces the unpredictable numbers that choose the answers to check. */
  readonly draw?: (() => number) | undefined;
}

export type Scheduler = ReturnType<typeof openScheduler>;

/** The dispatcher of all machines, and the checks and books of members and phones. */
export function openScheduler({ alone, config, database, draw, execute, gate, interpret, log, onHubWrong }: Given) {
  const dispatcher = new Dispatcher();
  const books = new SeatBooks(database);
  const roster = new Roster({ books, log, risk: { node: config.fleet.risk, phone: config.phones.risk } });
  const own = new LocalPlace({ execute, interpret, cores: config.work.cores, gate });
  const checks = new CrossCheck({ dispatcher, own, roster, onHubWrong, draw });
  const members = new MemberPolicy({ books, checks, dispatcher, own, roster, hasFleet: alone === undefined });
  dispatcher.changed(own);
  return {
    ...{ books, dispatcher, members, own, roster },
    computer: new FleetComputer({ alone, dispatcher, members, hasPhones: config.phones.enabled }),
    isDoubtful: (job: Hex, batch: bigint): boolean =>
      roster.isAnyOut && books.uncheckedIn(job, batch).some((seat) => roster.isOut(seat)),
    services: ({ journal, market }: Pick<Shared, "journal" | "market">): readonly Service[] => [
      new MissedPayments({ books, journal, market, roster }),
      new Payments({ journal, books, crew: roster }),
      { round: () => roster.save() },
    ],
  };
}
