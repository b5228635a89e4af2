// Takes a training through an owner's return, a shutdown and a crash, while its requester is offline.
import { globSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import type { Computer, Lab } from "./lab.ts";
import type { Program } from "./process.ts";
import { until } from "./until.ts";

const MACHINES = ["pc1", "pc2"];
const SECONDS = 600;

export const storedCopies = (lab: Lab): string[] =>
  globSync("lab/**/checkpoints/*.json", { cwd: lab.server.folder }).map((path) => join(lab.server.folder, path));

/** The running time at the newest stored save. */
function storedProgress(lab: Lab): number {
  try {
    return Math.max(0, ...storedCopies(lab).map((path) => JSON.parse(readFileSync(path, "utf8")).record.progress));
  } catch {
    // A newer copy has replaced one.
    return 0;
  }
}

export async function joinDesktops(lab: Lab): Promise<Map<string, Program>> {
  const invitation = await lab.invite("desktops --machines 2");
  return new Map(await Promise.all(MACHINES.map(async (name) => [name, await lab.desktop(name, invitation)] as const)));
}

/**
 * @param command It posts one task that saves to /checkpoint. On its last machine, the task finds the file /tmp/last.
 * @returns The job's id, and the machines in the order in which they ran it.
 */
export async function moveTraining(lab: Lab, workers: Map<string, Program>, laptop: Computer, command: string) {
  const posted = await laptop.run(`${command} --yes --no-wait --output json`);
  const { jobId } = JSON.parse(posted.out);
  const context = () => [...workers].map(([name, { log }]) => `${name}:\n${log}`).join("\n");
  const wait = <T>(what: string, condition: () => T) => until(what, condition, { seconds: SECONDS, context });
  const found = (name: string, pattern: string) =>
    globSync(`data/**/containers/${pattern}`, { cwd: lab.computer(name).folder });
  const isRunningOn = (name: string) => found(name, "work/*/tmp").length > 0 && found(name, "copies/*").length > 0;
  const advances = async () => {
    const before = storedProgress(lab);
    await wait("a newer checkpoint is stored", () => storedProgress(lab) > before);
  };

  await advances();
  const first = MACHINES.find(isRunningOn) as string;
  const second = MACHINES.find((name) => name !== first) as string;

  await lab.computer(first).run("conun-worker pause");
  await wait("the paused task moves", () => isRunningOn(second) && !isRunningOn(first));
  await lab.computer(first).run("conun-worker resume");
  await advances();

  expect(await workers.get(second)?.end("SIGTERM"), context()).to.equal(0);
  await wait("the stopped task moves", () => isRunningOn(first));
  workers.set(
    second,
    lab.computer(second).start("conun-worker start", { env: { CONUN_CONTAINERS_MEMORY_MIB: "16384" } }),
  );
  await advances();

  await workers.get(first)?.end("SIGKILL");
  await wait("the killed task moves", () => isRunningOn(second));
  // The folder that was found may be left from the run before the shutdown, so every later one is marked too.
  const markLast = (tmp: string) => writeFile(join(lab.computer(second).folder, tmp, "last"), "");
  await wait("the task ends, and its copies are freed", async () => {
    await Promise.allSettled(found(second, "work/*/tmp").map(markLast));
    return storedCopies(lab).length === 0;
  });
  return { jobId, machines: [first, second, first, second] };
}
