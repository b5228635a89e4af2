/** Prints what a start and `doctor` say of the state directory that is named. Root, whom no mode holds back, becomes nobody first. */

import { join } from "node:path";
import { describeError } from "@conun/sdk";
import { loadNetwork } from "@conun/sdk/node";
import { stateChecks } from "../../src/doctor/state.ts";
import { openDatabase } from "../../src/store/database.ts";
import { lockOperator } from "../../src/store/lock.ts";

const [uid = "", ...folders] = process.argv.slice(2);
if (uid !== "same") process.setuid?.(Number(uid));

const errorOf = (act: () => Promise<unknown>) => act().then(() => null, describeError);
const found = [];
for (const stateDir of folders) {
  const databaseFile = join(stateDir, "worker.db");
  const checks = [];
  for (const { run } of stateChecks({ stateDir, databaseFile })) checks.push(...(await run()));
  found.push({
    failed: checks.filter(({ level }) => level === "fail"),
    journal: await errorOf(async () => (await openDatabase(databaseFile)).close()),
    lock: await errorOf(async () => lockOperator(stateDir, "seat").release()),
    network: await errorOf(() => loadNetwork("any", { path: join(stateDir, "networks.json") })),
  });
}
process.stdout.write(JSON.stringify(found));
