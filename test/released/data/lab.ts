import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { UsageReport } from "@conun/sdk/internal";
import type { Release } from "./release.ts";
import { saveValidator } from "./validator.ts";

export interface LabFacts {
  /** The validator's URL, with the pin of its certificate. */
  readonly url: string;
  /** The job that the student ran. */
  readonly jobId: string;
  /** The month of the recording, and what the administrator's report says of it. */
  readonly month: string;
  readonly usage: UsageReport["users"];
}

/** The first of the validator's ten ports. Tests keep it, so that the clients' files stay as they were written. */
const LAB_PORT = 24520;
export const START_LAB: readonly string[] = ["network", "start", "lab", "--no-index"];

/** Records the home folders of a lab's server, desktop and laptop, after one job. Needs geth and CometBFT. */
export async function recordLab(release: Release, folder: string, out: string): Promise<void> {
  const [server, desktop, laptop] = [join(folder, "server"), join(folder, "desktop"), join(folder, "laptop")];
  for (const home of [server, desktop, laptop]) mkdirSync(home);
  const administer = (...args: string[]) => release.run("conun", ["network", ...args], server);
  const invite = async (...args: string[]): Promise<string> => String((await administer("invite", ...args)).invitation);

  const founding = ["--closed", "--host", "127.0.0.1", "--port", String(LAB_PORT)];
  const validator = release.start("conun", [...START_LAB, ...founding], server);
  await validator.first();
  const forMachines = await invite("desktops", "--worker", "--machines", "2");
  const worker = release.start("conun-worker", ["join", "--name", "pc1"], desktop, forMachines);
  await worker.first();
  const invitation = await invite("student");
  await release.run("conun", ["login"], laptop, invitation);

  copyFileSync(release.path("examples/primes/primes.wasm"), join(laptop, "primes.wasm"));
  writeFileSync(join(laptop, "inputs.txt"), "1000\n");
  const map = ["job", "map", "primes.wasm", "--lines", "inputs.txt", "--pool", "lab", "--out", "results", "--yes"];
  const { jobId } = await release.run("conun", [...map, "--final"], laptop);
  await worker.end("SIGTERM");

  const [url = ""] = invitation.split("/invite/");
  const month = new Date().toISOString().slice(0, 7);
  const { users } = await administer("usage", "--month", month);
  await validator.end("SIGTERM");
  saveValidator(folder, join(out, "lab"), { url, jobId, month, usage: users });
}
