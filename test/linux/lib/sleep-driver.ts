// Runs in the emulated machine, in place of a worker: its handling of sleep, without a chain. It has work while the
// file /run/work exists, and prints each step of a suspend. With `doctor`, it prints that check.
import { existsSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { sleepCheck } from "../../../worker-node/src/doctor/sleep.ts";
import { createLog } from "../../../worker-node/src/log.ts";
import { KeepAwake } from "../../../worker-node/src/sleep/keep-awake.ts";
import { machinePower } from "../../../worker-node/src/sleep/machine-power.ts";

const SAVING_MS = 10_000;

const print = (text) => process.stdout.write(`${text}\n`);

const listener = {
  async beforeSuspend(ms) {
    print(`step: saving within ${ms} ms`);
    await sleep(SAVING_MS);
    const addresses = Object.values(networkInterfaces()).flat();
    print(`step: saved ${addresses.some(({ address }) => address === "10.0.2.15") ? "online" : "offline"}`);
  },
  afterSuspend: () => print("step: awake"),
};

async function main(command) {
  if (command === "doctor") return print(JSON.stringify(await sleepCheck({ run: { keep_awake: true } }).run()));
  const { blocker, watchSuspends } = machinePower.open();
  const log = createLog("info");
  new KeepAwake({ blocker, isNeeded: () => existsSync("/run/work"), log }).start();
  watchSuspends(listener, log, new AbortController().signal);
}

void main(process.argv[2]);
