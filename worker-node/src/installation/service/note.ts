import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { writeWhole } from "../../store/whole-file.ts";
import type { Definition, Service } from "./service.ts";

/** What was installed last. */
export interface Note {
  readonly environment: Readonly<Record<string, string>>;
  readonly drainSeconds: number;
  /** Of the steps that installed it. */
  readonly wanted: string;
  /** Of the definition that the manager had afterwards. */
  readonly held: string;
}

export const digestOf = (value: unknown): string => createHash("sha256").update(JSON.stringify(value)).digest("hex");

/** Undefined if nothing was installed. */
export function readNote({ noteFile }: Pick<Service, "noteFile">): Note | undefined {
  try {
    return JSON.parse(readFileSync(noteFile, "utf8")) as Note;
  } catch {
    return undefined;
  }
}

/** Notes what is installed now. */
export async function writeNote(service: Service, definition: Definition): Promise<void> {
  const { environment, drainSeconds } = definition;
  const held = digestOf(await service.current());
  const note: Note = { environment, drainSeconds, wanted: digestOf(service.install(definition)), held };
  await writeWhole(service.noteFile, Buffer.from(JSON.stringify(note)));
}
