// One market holds several kinds of data, because each recorded market costs its test a chain, a storage service and a worker.
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Hex } from "@conun/vm";
import type { Statement } from "../../../worker-node/src/fleet/public/protocol.ts";
import { mixed, mixer, mixerInput } from "../../lib/programs.ts";
import { until } from "../../lib/until.ts";
import type { MarketFacts } from "../lib/recorded.ts";
import { writeImage } from "./images.ts";
import { AS_OWNER, home, nextBlock, postedBy, request, startMarket, stopClock } from "./market.ts";
import type { Release, Running } from "./release.ts";

/** A public coordinator, and its account of its only node. */
interface FleetFacts {
  readonly url: string;
  readonly node: string;
  readonly statement: Statement;
}

/** How far a long run has come. */
interface RunFacts {
  readonly segments: number;
  readonly confirmed: number;
  /** What its task must write, computed without the sandbox. */
  readonly output: string;
}

/** The container jobs. Each has its own name as the text of its input file. A large private one would not compress. */
type CopyJob = "largeCopy" | "privateCopy" | "waitingCopy";

export interface BusyMarketFacts extends MarketFacts<CopyJob | "reused" | "unpaid" | "long" | "interrupted"> {
  readonly fleet: FleetFacts;
  readonly run: RunFacts;
}

/** Bytes of the file that `copy.c` writes. */
export const COPY_BYTES: number = 11 * 2 ** 20;
/** Seconds for which the job `unpaid` can be challenged. */
export const UNPAID_WINDOW = 3600;
const SOON_FINAL = ["--window", "1", "--audit-rate", "0", "--yes"] as const;
const PRIMES = ["primes.wasm", "--budget", "5", ...SOON_FINAL] as const;
/** The command that fills the results folder `reused`. */
export const MAP_REUSED: readonly string[] = ["job", "map", ...PRIMES, "--lines", "reused.txt", "--out", "reused"];
/** The command that is killed after it has posted its job. */
export const RUN_INTERRUPTED: readonly string[] = ["job", "run", ...PRIMES, "--input", "interrupted.txt"];
/** A task of three segments. */
const LONG = { turns: 45_000_000, value: 0x5eed, segmentSteps: "160000000" } as const;
/** Large results, and Podman's stores, which the `images` recording covers. */
const LEFT_OUT = ["requester/downloads", "requester/.cache/conun/containers", "second/data/worker/containers"];

interface Stage extends Awaited<ReturnType<typeof startMarket>> {
  readonly release: Release;
  readonly folder: string;
  /** Runs a command of the requester, and returns the id of its job. */
  post(args: readonly string[]): Promise<string>;
}

/** Starts the second worker as the only member of the requester's pool. A coordinator could not run its containers. */
async function startPoolMember({ release, folder, requester, owners, account }: Stage): Promise<Running> {
  const conun = (args: readonly string[]) => release.run("conun", args, requester);
  await conun(["pool", "create", "lab", "--yes"]);
  await conun(["pool", "add", "lab", String(owners[1]), "--yes"]);
  const place = join(folder, "second");
  const settings = `[containers]\npools = [1]\nrequesters = ["${account}"]\nmemory_mib = 4096\n`;
  appendFileSync(join(place, "config", "worker.toml"), settings);
  const member = release.start("conun-worker", ["start"], place);
  await member.first();
  await until("the member offers containers", () => member.log.includes("published the worker's profile"));
  return member;
}

async function startCoordinator({ release, worker, sparePort }: Stage) {
  const url = `http://127.0.0.1:${sparePort}`;
  const settings = `[public]\nenabled = true\nurl = "${url}"\nport = ${sparePort}\n`;
  appendFileSync(join(worker, "config", "worker.toml"), settings);
  await release.run("conun-worker", ["stake", "payouts", "100", ...AS_OWNER], worker);
  const coordinator = release.start("conun-worker", ["start"], worker);
  await coordinator.first();
  return { coordinator, url };
}

/** Posts a container job with an input file. */
function postCopy({ requester, post }: Stage, image: string, name: CopyJob, ...more: string[]): Promise<string> {
  mkdirSync(join(requester, name));
  writeFileSync(join(requester, name, "sample.txt"), `${name}\n`);
  writeFileSync(join(requester, name, "files.txt"), "sample.txt\n");
  const inputs = ["--lines", `${name}/files.txt`, "--placeholders", "--arg", "{}"];
  return post(["job", "map", "--image", image, ...inputs, "--pool", "lab", "--budget", "5", "--yes", ...more]);
}

/** Has a public node compute one job that is paid, and one that can still be challenged. */
async function earn({ release, folder, map, post }: Stage, url: string) {
  const running = release.start("conun-worker", ["join", url, "--always"], home(folder, "node", {}));
  const node = String((await running.first()).address);
  await until("the node is ready", () => running.log.includes("It is accepting tasks."));
  const statementWhen = (what: string, holds: (statement: Statement) => boolean): Promise<Statement> =>
    until(what, async () => {
      const statement = (await (await fetch(`${url}/fleet/nodes/${node}`)).json()) as Statement;
      // The port limits the rate of requests.
      await nextBlock();
      return holds(statement) && statement;
    });
  const inputs = [1000, 2000, 3000, 4000, 5000, 6000];
  const terms = ["--task-fee", "0.05", "--batch-size", String(inputs.length), "--audit-rate", "0", "--no-wait"];
  await post(map("paid", inputs, ...terms, "--window", "1"));
  await statementWhen("the node is paid", ({ paid }) => paid !== "0");
  const unpaid = await post(map("unpaid", inputs, ...terms, "--window", String(UNPAID_WINDOW)));
  const statement = await statementWhen("the node has computed again", ({ pending }) => pending !== "0");
  await running.end("SIGTERM");
  const fleet: FleetFacts = { url, node, statement };
  return { fleet, unpaid };
}

/** Posts a long run, and kills both workers as soon as one of its segments is confirmed. */
async function startLongRun({ release, requester, connection, post }: Stage, workers: readonly Running[]) {
  await stopClock();
  writeFileSync(join(requester, "mixer.wasm"), mixer);
  mkdirSync(join(requester, "inputs"));
  writeFileSync(join(requester, "inputs", "seed"), mixerInput(LONG.turns, LONG.value));
  for (const worker of workers) worker.signal("SIGSTOP");
  const segments = ["--segment-steps", LONG.segmentSteps, "--budget", "5", "--no-wait"];
  const long = (await post(["job", "map", "mixer.wasm", "inputs", ...segments, ...SOON_FINAL])) as Hex;

  const { Conun } = await release.module<typeof import("@conun/sdk/node")>("sdk/src/node/index.ts");
  await using reader = await Conun.connect(connection);
  const longRun = await (await reader.attach(long)).longRun();
  if (longRun === undefined) throw new Error(`${long} is no long run`);
  // One block at a time, so that the workers are gone before they can finish.
  await request("evm_setAutomine", false);
  for (const worker of workers) worker.signal("SIGCONT");
  await until(
    "a segment is confirmed",
    () => nextBlock().then(async () => ((await longRun.state()).confirmed ?? 0) > 0),
    {
      seconds: 300,
      context: () => workers.map(({ log }) => log).join("\n"),
    },
  );
  await Promise.all(workers.map((worker) => worker.end("SIGKILL")));
  await request("evm_setAutomine", true);
  await nextBlock();
  const { segments: revealed, confirmed = 0 } = await longRun.state();
  const run: RunFacts = { segments: revealed, confirmed, output: mixed(LONG.turns, LONG.value) };
  return { run, long };
}

/**
 * Records a market with a results folder, container jobs with files and logs, a public coordinator that owes its node money, a
 * confirmed long run in progress, and an interrupted command. Needs gcc and Podman, on x64.
 */
export async function recordBusyMarket(release: Release, folder: string, out: string): Promise<void> {
  const market = await startMarket(release, folder, "market");
  const { requester } = market;
  const post: Stage["post"] = async (args) => String((await release.run("conun", args, requester)).jobId);
  const stage: Stage = { ...market, release, folder, post };

  const member = await startPoolMember(stage);
  writeFileSync(join(requester, "reused.txt"), "10\n1000\n100000\n");
  const reused = await post([...MAP_REUSED, "--final"]);
  const image = await writeImage(folder, "copy.c");
  const largeCopy = await postCopy(stage, image, "largeCopy", "--final", "--out", "downloads/public");
  const privateCopy = await postCopy(stage, image, "privateCopy", "--final", "--private", "--out", "downloads/private");

  // The coordinator must get the next jobs.
  member.signal("SIGSTOP");
  const { coordinator, url } = await startCoordinator(stage);
  const { fleet, unpaid } = await earn(stage, url);
  const { run, long } = await startLongRun(stage, [coordinator, member]);

  const waitingCopy = await postCopy(stage, image, "waitingCopy", "--no-wait");
  writeFileSync(join(requester, "interrupted.txt"), "2000");
  const command = release.start("conun", RUN_INTERRUPTED, requester);
  const interrupted = await postedBy(command);
  await command.end("SIGKILL");

  for (const path of LEFT_OUT) rmSync(join(folder, path), { recursive: true, force: true });
  const jobs = { reused, largeCopy, privateCopy, waitingCopy, unpaid, long, interrupted };
  await market.save(join(out, "market"), { jobs, fleet, run });
}
