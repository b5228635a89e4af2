import { mkdir, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { roughAmount, roughCon, untilAborted } from "@conun/cli-kit/internal";
import { type Address, con, createClient, type JobState, type Solvency } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import type { Worker } from "@conun/worker-node/internal";
import type { HDNodeWallet } from "ethers";
import { writePng } from "../demo/picture.ts";
import { type DemoReport, judge, storyOf } from "../demo/report.ts";
import { assemble, drawHere, fromBehind, inputs, LIMITS, PICTURE } from "../demo/scene.ts";
import { batchesOf, show } from "../demo/show.ts";
import type { Character, Story } from "../demo/story.ts";
import { createView, type View, workerTable } from "../demo/view.ts";
import { cliError } from "../errors.ts";
import type { Context } from "../globals.ts";
import { primesPath, raytracer } from "../installed.ts";
import { startApp } from "../local/app.ts";
import { hireCrew } from "../local/crew.ts";
import { Forger } from "../local/forger.ts";
import { type LocalMarket, startLocalMarket } from "../local/market.ts";
import { COMMAND } from "../name.ts";
import { pairs } from "../output/output.ts";

export interface DemoOptions {
  /** Folder of the picture, and of the evidence against the forger. */
  readonly out: string;
  /** Whether the web app stays open at the end until ctrl-C, where there is a terminal. */
  readonly wait?: boolean;
}

const NAMES = ["Ada", "Grace", "Emmy", "Mallory"] as const;
const FORGER = NAMES.length - 1;
const WATCHER = "Vera";
/** Which of the chain's accounts are whose: 0 holds all CON. */
const REQUESTER = 1;
const FIRST_OWNER = 2;
const BUDGET = con("200");
const BATCH_SIZE = 5;
/** What a worker risks with each batch, and all that the forger has. */
const BOND = con("50");
const JOB = {
  name: "An image in 100 tiles",
  mediaType: "application/octet-stream",
  budget: BUDGET,
  resolver: "proofs",
  batchSize: BATCH_SIZE,
  limits: LIMITS,
  price: { taskFee: con("0.01"), stepPrice: con("1") },
  bond: BOND,
  // Nobody waits for its end: the chain's clock is set forward.
  timeouts: { verify: 300 },
} as const;
const EVIDENCE = "evidence.json";
/** `conun demo`: the whole market on this machine, with a liar in it. Leaves behind the picture and the evidence. */
export async function demoCommand(context: Context, options: DemoOptions): Promise<void> {
  const view = createView(context.out);
  try {
    await perform(context, options, view);
  } catch (error) {
    if (!context.signal.aborted) throw error;
    throw cliError("INTERRUPTED", "The demo was interrupted; all of its processes were stopped.");
  } finally {
    view.end();
  }
}

async function perform(context: Context, options: DemoOptions, view: View): Promise<void> {
  const { signal } = context;
  const began = performance.now();
  const seconds = () => (performance.now() - began) / 1000;
  await using stage = new AsyncDisposableStack();

  const market = await startLocalMarket({ signal });
  stage.defer(() => market.stop());
  view.line(`a chain, the contracts and a storage service are running on this machine (${seconds().toFixed(1)} s)`);
  const app = await startApp(market);
  stage.defer(() => app?.stop());
  if (app !== undefined) view.line(`watch it in the web app: ${app.url}`);
  const requester = market.account(REQUESTER).address as Address;
  const owners = NAMES.map((_, index) => market.account(FIRST_OWNER + index));
  const characters = NAMES.map((name, index): Character => ({ name, owner: owners[index]?.address as Address }));
  const forger = new Forger(fromBehind);
  const applicants = owners.map((owner, index) =>
    index === FORGER ? { owner, modules: forger.modules, proofs: BOND } : { owner, modules: forger.neighbours },
  );
  const watching = { owner: market.account(FIRST_OWNER + NAMES.length), watches: requester };
  // With one batch at a time for each, some are left for the forger.
  const crew = await hireCrew(market, [...applicants, watching], { logLevel: "silent", shares: true, signal });
  stage.defer(() => crew.stop());
  view.line(
    `${NAMES.join(", ")} staked CON and are waiting for work; ${NAMES[FORGER]} forges results; ${WATCHER} checks everyone's results (${seconds().toFixed(1)} s)`,
  );

  const conun = await hireRequester(market, signal);
  stage.defer(() => conun.close());
  const program = await raytracer();
  const job = await conun.map(program, inputs(), { ...JOB, signal });
  view.line(
    `posted: ${PICTURE.columns * PICTURE.rows} tiles, one worker each, ${roughCon(BUDGET)} in escrow (${seconds().toFixed(1)} s)`,
  );
  const liar = await createClient({
    rpc: market.chain.rpc,
    deployment: market.deployment,
    signer: owners[FORGER] as HDNodeWallet,
    signal,
  });
  stage.defer(() => liar.close());
  const watcher = { name: WATCHER, worker: crew.workers[NAMES.length] as Worker };
  const { outputs, settlement, evidence } = await show(
    { conun, job, market, watcher, crew, liar: { client: liar, forger } },
    { characters, view, seconds, signal },
  );

  const picture = assemble(outputs);
  const expected = await drawHere(program, signal);
  const folder = resolve(options.out);
  await mkdir(folder, { recursive: true });
  const file = join(folder, "picture.png");
  await writePng(file, PICTURE, picture);
  const artifacts = [file];
  if (evidence !== undefined) {
    const bundle = join(folder, EVIDENCE);
    await writeFile(bundle, `${JSON.stringify(evidence, undefined, 2)}\n`);
    artifacts.push(bundle);
  }

  const [state, solvency] = await Promise.all([job.state({ signal }), conun.solvency({ signal })]);
  const story = storyOf(state, characters, batchesOf(job));
  const stays = context.out.live && options.wait !== false ? app : undefined;
  if (stays === undefined) await stage.disposeAsync();
  const samePicture = Buffer.compare(picture, expected) === 0;
  const decidedAt = evidence?.step?.place;
  const findings = { state, settlement, solvency, samePicture, seconds: seconds(), artifacts, decidedAt };
  const { report, problems } = judge(findings, story, characters, characters[FORGER] as Character);
  view.end();
  context.out.result(report, describe(report, state, story, solvency, join(options.out, EVIDENCE)));
  if (!report.ok) throw cliError("DEMO_FAILED", `The demo did not end as expected: ${problems.join("; ")}.`);
  if (stays === undefined) return;
  context.out.note(`\nExplore it in the web app: ${stays.url}#/job/${job.id}\nPress Ctrl-C to stop.`);
  await untilAborted(signal);
}

async function hireRequester(market: LocalMarket, signal: AbortSignal): Promise<Conun> {
  const signer = market.account(REQUESTER);
  await market.give(signer.address, BUDGET);
  const { chain, deployment, storage } = market;
  return Conun.connect({ rpc: chain.rpc, deployment, signer, storage: storage.url, signal });
}

function describe(
  report: DemoReport,
  state: JobState,
  story: Story,
  { market, registry, delta }: Solvency,
  bundle: string,
): string {
  const held = market.balance + registry.balance;
  const owed = market.liabilities + registry.liabilities;
  const [picture = ""] = report.artifacts;
  return [
    "",
    workerTable(story),
    "",
    pairs([
      ["image", `${picture}${report.ok ? " (byte for byte the same as a local render)" : ""}`],
      ["tasks", `${report.settled} of ${report.tasks} settled in ${report.seconds} s`],
      [
        "budget",
        `${roughCon(state.funded)}: ${roughAmount(state.spent)} spent, ${roughAmount(report.refunded)} refunded`,
      ],
      [
        "workers",
        `earned ${roughCon(report.paid)}; the dishonest worker lost ${roughCon(report.slashed)} of its stake`,
      ],
      ["decided at", report.decidedAt],
      ["solvency", `the contracts hold ${roughCon(held)} and owe ${roughCon(owed)}: difference ${delta} wei`],
    ]),
    "",
    "Try next:",
    `  ${COMMAND} dispute verify-evidence ${bundle}    # verifies the fraud proof offline`,
    `  ${COMMAND} dev`,
    `  ${COMMAND} validate ${primesPath()}`,
    `  echo 1000000 | ${COMMAND} job run ${primesPath()} --input - --yes    # while dev runs`,
  ].join("\n");
}
