import { randomBytes } from "node:crypto";
import type { DatabaseSync } from "node:sqlite";
import type { Execute } from "../runtime/execute.ts";
import type { Shared } from "../services/service.ts";
import { PhoneBooks } from "./books.ts";
import { Crew } from "./crew.ts";
import { HelpedComputer } from "./helped-computer.ts";
import { Judge } from "./judge.ts";
import { Offers } from "./offers.ts";
import { Payments } from "./payments.ts";

interface Given extends Pick<Shared, "computer" | "config" | "journal" | "log" | "notes"> {
  readonly database: DatabaseSync;
  readonly execute: Execute;
}

/** The crew keeps its token: phones come back after a restart. */
export const TOKEN = "phones-token";

/** What a worker needs so that phones compute for it. */
export function openCrew(given: Given) {
  const { computer, config, database, execute, log, notes } = given;
  const { cores } = config.work;
  const books = new PhoneBooks(database);
  const offers = new Offers();
  // The other half goes on with what no phone has.
  const judge = new Judge({ execute, cores: Math.ceil(cores / 2) });
  const token = notes.get<string>(TOKEN)?.value ?? randomBytes(18).toString("base64url");
  notes.set(TOKEN, token);
  const crew = new Crew({ books, offers, judge, cores, log, token, risk: config.phones.risk });
  return {
    crew,
    /** For those who choose batches and run them. */
    work: {
      computer: new HelpedComputer({ computer, offers, books }),
      helped: (taskSeconds: number) => crew.ahead(taskSeconds),
    },
    isDoubtful: books.isDoubtful.bind(books),
    payments: new Payments({ ...given, books, crew }),
  };
}
