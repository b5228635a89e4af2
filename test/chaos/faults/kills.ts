import { setTimeout as sleep } from "node:timers/promises";
import type { Cafe } from "../cafe.ts";
import type { Moment } from "../fleet/endpoint.ts";
import type { Fault } from "./fault.ts";

/** A moment comes within this time, or the hub is killed at any other. */
const PATIENCE_SECONDS = 60;
const COMMIT = ["commit", "claimFreeAndCommit"];
const REVEAL = ["reveal", "revealAndDeliver"];

/** What the hub did last, by what it was about to say or had said to the chain. */
const STAGES: readonly (readonly [name: string, moment: Moment, calls: readonly string[]])[] = [
  ["while it computes what it claimed", "sent", ["claimFree"]],
  ["when its journal has a commitment", "planned", COMMIT],
  ["when it has signed a commitment", "signed", COMMIT],
  ["when it has sent a commitment", "sent", COMMIT],
  ["before it reveals", "signed", REVEAL],
  ["when it has revealed", "sent", REVEAL],
  ["before it settles", "signed", ["settle"]],
  ["when it has settled", "sent", ["settle"]],
];

async function killAt(cafe: Cafe, moment: Moment, calls: readonly string[]): Promise<void> {
  const { endpoint, hub } = cafe;
  const sprung = Promise.withResolvers<void>();
  const forget = endpoint.await(moment, calls, () => {
    hub.kill();
    sprung.resolve();
  });
  await Promise.race([sprung.promise, sleep(PATIENCE_SECONDS * 1000, undefined, { ref: false })]);
  forget();
  await hub.stop("SIGKILL");
  await hub.start();
}

export const kills: readonly Fault[] = STAGES.map(([name, moment, calls]) => ({
  name: `hub killed ${name}`,
  said: /did not shut down cleanly/,
  strike: (cafe) => killAt(cafe, moment, calls),
}));
