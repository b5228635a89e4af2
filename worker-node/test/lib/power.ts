import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { con, getAccount, getJobState, type Hex, type JobId } from "@conun/sdk";
import { expect } from "chai";
import { type Program, start } from "../../../test/lib/process.ts";
import { until } from "../../../test/lib/until.ts";
import { endless } from "../../../vm/test/lib/programs.ts";
import { createLog } from "../../src/log.ts";
import { createWorker } from "../../src/node.ts";
import type { JobOptions, Stage } from "./stage.ts";

/** With less, a worker on a busy machine would first time a whole endless task instead of claiming it. */
export const MAX_TASK_SECONDS = 9_000;

/** One batch of tasks that run until their step limit. */
export function endlessJob(steps: bigint, tasks = 1): JobOptions {
  return {
    ...{ program: endless, inputs: Array(tasks).fill({ stdin: new Uint8Array(0) }), batchSize: tasks },
    ...{ limits: { steps, pages: 2n, outputBytes: 64n }, commitTimeout: 36_000 },
    ...{ minStepPrice: con("0.01"), maxStepPrice: con("0.01") },
  };
}

/** An owner's stake on chain, in units. */
export async function stakeOf(stage: Stage, owner: number): Promise<bigint> {
  return (await getAccount(stage.requester, { owner: stage.wallet(owner).address as Hex })).stake;
}

export async function eventsOf(stage: Stage, jobId: JobId): Promise<readonly string[]> {
  return (await getJobState(stage.requester, { jobId })).timeline.map(({ name }) => name);
}

/** `conun-worker join` as a process. */
export function startNode(folder: string, name: string, joinCode: string): Program {
  const env = { CONUN_CONFIG_DIR: folder, CONUN_DATA_DIR: folder, CONUN_JOIN_CODE: joinCode };
  return start("worker-node/src/main.ts", ["join", "--name", name], { name, folder, env });
}

/** A coordinator whose own machine is set never to compute, with two free nodes. */
export async function openFleet(stage: Stage, owner: number, stack: AsyncDisposableStack) {
  await stage.staff(owner, owner + 1);
  const dataDir = stage.folder();
  const file = join(dataDir, "fleet.toml");
  writeFileSync(file, '[groups.default]\nmode = "always"\ncores = 1\n');
  const hub = await createWorker({
    ...{ operator: stage.wallet(owner + 1), rpc: stage.node.url, deployment: stage.deployment },
    ...{ dataDir, lockDir: dataDir, log: createLog("silent") },
    config: {
      run: { mode: "never" },
      work: { cores: 1, short_batch_seconds: 0, max_task_seconds: MAX_TASK_SECONDS },
      fleet: { enabled: true, port: 0, file },
    },
  });
  stack.defer(() => hub.stop());
  await hub.start();
  const nodes = new Map(["pc-1", "pc-2"].map((name) => [name, startNode(stage.folder(), name, hub.joinCode ?? "")]));
  for (const node of nodes.values()) stack.defer(async () => void (await node.end("SIGKILL")));
  const seats = () => hub.status().fleet?.seats ?? [];
  await until("both nodes are free", () => seats().filter(({ hold }) => hold === undefined).length === 2);
  return { hub, nodes, seats };
}

/**
 * Has a fleet of two nodes claim a batch, cuts the power of one after the other in the middle of a task, and requires that the
 * batch is paid and no stake lost.
 *
 * @param signal SIGKILL closes the connection; after SIGSTOP it just stays silent, as after a power cut.
 */
export async function loseAllNodes(
  stage: Stage,
  owner: number,
  draw: () => number,
  signal: NodeJS.Signals,
  job = endlessJob(3n * 10n ** 9n, 4),
) {
  await using stack = new AsyncDisposableStack();
  const { hub, nodes, seats } = await openFleet(stage, owner, stack);
  const before = await stakeOf(stage, owner);
  const { jobId } = await stage.post(job);
  while (nodes.size > 0) {
    // The seed chooses the node, and at which look at a running task it goes.
    const name = [...nodes.keys()][Math.floor(draw() * nodes.size)] as string;
    let looks = 1 + Math.floor(draw() * 4);
    const runs = () => hub.status().claimed && seats().some((seat) => seat.name === name && seat.running > 0);
    await until(`${name} runs a claimed task`, () => runs() && --looks === 0);
    nodes.get(name)?.signal(signal);
    nodes.delete(name);
  }
  await until("the batch is paid", async () => (await eventsOf(stage, jobId)).includes("BatchSettled"));
  expect(seats()).to.deep.equal([]);
  expect(await eventsOf(stage, jobId))
    .to.include("AssignmentPaid")
    .and.not.include("AssignmentReleased");
  expect(await stakeOf(stage, owner)).to.equal(before);
}
