import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { UsageReport } from "@conun/sdk/internal";
import { until } from "../../lib/until.ts";
import { writeImage } from "./images.ts";
import { START_LAB } from "./lab.ts";
import type { Release, Running } from "./release.ts";
import { saveValidator } from "./validator.ts";

type LabJob = "counts" | "finished" | "failed" | "private" | "running" | "privateRunning";

export interface TrustedLabFacts {
  /** When the server was stopped, in unix seconds. */
  readonly time: number;
  readonly jobs: Readonly<Record<LabJob, string>>;
  /** The jobs of the stream, and the texts of its results. */
  readonly stream: { readonly jobs: readonly string[]; readonly results: readonly string[] };
  /** The month of the recording, and what the administrator's report says of it. */
  readonly month: string;
  readonly usage: UsageReport["users"];
}

/** The first of the validator's ten ports. */
const PORT = 24530;
/** The command that fills the results folder `counts`. */
export const MAP_COUNTS: readonly string[] = ["job", "map", "primes.wasm", "--lines", "counts.txt", "--out", "counts"];
/** Podman's stores and the desktop's own checkpoints. Without them, a task has to resume from the server's copy. */
const LEFT_OUT = ["laptop/.cache/conun/containers", "desktop/data/worker/containers"];

/** The command that runs the image on the lines of `NAME.txt`. */
export const mapImage = (name: LabJob): string[] => ["job", "map", "--image", "layout", "--lines", `${name}.txt`];

/** Joins the lab with two threads, whatever this machine has. */
async function startDesktop(release: Release, desktop: string, invitation: string): Promise<Running> {
  const joining = release.start("conun-worker", ["join", "--containers", "--name", "pc1"], desktop, invitation);
  await joining.first();
  await joining.end("SIGTERM");
  const file = join(desktop, "config", "worker.toml");
  writeFileSync(file, readFileSync(file, "utf8").replace(/^(# )?cores = .*/m, "cores = 2"));
  const worker = release.start("conun-worker", ["start"], desktop);
  await worker.first();
  return worker;
}

/** Submits tasks to a stream until several have gone straight to the desktop. */
async function runStream(release: Release, laptop: string): Promise<TrustedLabFacts["stream"]> {
  const { Conun } = await release.module<typeof import("@conun/sdk/node")>("sdk/src/node/index.ts");
  process.env.CONUN_CONFIG_DIR = join(laptop, "config");
  process.env.CONUN_DATA_DIR = join(laptop, "data");
  await using conun = await Conun.connect();
  const stream = await conun.stream(join(laptop, "primes.wasm"));
  const results: string[] = [];
  for (let direct = 0; direct < 3;) {
    const result = await stream.submit(String(100 * (results.length + 1)));
    results.push(result.text());
    if ("batch" in result) await sleep(2000);
    else direct++;
  }
  return { jobs: (await stream.close()).jobs, results };
}

/**
 * Records the home folders of a trusted lab's server, desktop and laptop. The server stops while two tasks run, which have stored
 * their checkpoints. Needs geth, CometBFT, gcc and Podman, on x64.
 */
export async function recordTrustedLab(release: Release, folder: string, out: string): Promise<void> {
  const [server, desktop, laptop] = [join(folder, "server"), join(folder, "desktop"), join(folder, "laptop")];
  for (const home of [server, desktop, laptop]) mkdirSync(home);
  const administer = (...args: string[]) => release.run("conun", ["network", ...args], server);
  const invite = async (...args: string[]): Promise<string> => String((await administer("invite", ...args)).invitation);
  const post = async (...args: string[]): Promise<string> => {
    // The command also prints its job if a task has failed.
    const command = release.start("conun", args, laptop);
    await command.ended;
    return String((await command.first()).jobId);
  };
  const postImage = (name: LabJob, lines: string, ...more: string[]): Promise<string> => {
    writeFileSync(join(laptop, `${name}.txt`), lines);
    return post(...mapImage(name), ...more);
  };

  const founding = ["--closed", "--trusted", "--host", "127.0.0.1", "--port", String(PORT)];
  const validator = release.start("conun", [...START_LAB, ...founding], server);
  await validator.first();
  const forMachines = await invite("desktops", "--worker", "--machines", "2");
  const worker = await startDesktop(release, desktop, forMachines);
  await release.run("conun", ["login"], laptop, await invite("student"));
  await administer("quota", "student", "--compute", "5000h", "--storage-quota", "5GB");
  await invite("graduate");
  await administer("revoke", "graduate");

  copyFileSync(release.path("examples/primes/primes.wasm"), join(laptop, "primes.wasm"));
  await writeImage(laptop, "resume.c");
  writeFileSync(join(laptop, "counts.txt"), "10\n1000\n100000\n");
  const jobs = {
    counts: await post(...MAP_COUNTS, "--final"),
    finished: await postImage("finished", "one\ntwo\n", "--out", "finished"),
    failed: await postImage("failed", "good\nfaulty\n", "--out", "failed"),
    private: await postImage("private", "secret\n", "--out", "private", "--private"),
  };
  const stream = await runStream(release, laptop);
  const running = {
    running: await postImage("running", "wait\n", "--no-wait"),
    privateRunning: await postImage("privateRunning", "wait in private\n", "--no-wait", "--private"),
  };
  for (const job of Object.values(running)) {
    const logs = release.start("conun", ["job", "logs", job, "-f"], laptop);
    await until("the checkpoint is stored", () => logs.out.includes("a checkpoint is stored"), {
      context: () => logs.out + worker.log,
    });
    await logs.end("SIGTERM");
  }

  const month = new Date().toISOString().slice(0, 7);
  const { users } = await administer("usage", "--month", month);
  await validator.end("SIGTERM");
  await worker.end("SIGTERM");
  const time = Math.ceil(Date.now() / 1000);
  for (const path of LEFT_OUT) rmSync(join(folder, path), { recursive: true, force: true });
  saveValidator(folder, join(out, "trusted-lab"), { time, jobs: { ...jobs, ...running }, stream, month, usage: users });
}
