import { signal } from "@preact/signals";
import { OBJECTIONS, remembered } from "../browser/remembered.ts";
import { type Objection, parseObjections, withObjection, withoutObjection } from "../core/objection.ts";
import { askForPersistence } from "./persistence.ts";

const read = (): readonly Objection[] => parseObjections(remembered.get(OBJECTIONS));

/** What readers of this browser object to, on all networks; the same in all of its windows. */
export const objections = signal(read());

const write = (next: readonly Objection[]): void => {
  objections.value = next;
  remembered.set(OBJECTIONS, next.length === 0 ? "" : JSON.stringify(next));
};

export function keepObjection(one: Objection): void {
  write(withObjection(read(), one));
  askForPersistence();
}

export const dropObjection = (one: Objection): void => write(withoutObjection(read(), one));

addEventListener("storage", () => {
  objections.value = read();
});
