// Follows docs/operate/upgrade.md with the real programs of both releases, while jobs are running.
import { globSync } from "node:fs";
import { con, type LongRun, sameAddress } from "@conun/sdk";
import { expect } from "chai";
import { ROOT } from "../../scripts/lib/workspace.ts";
import { mixedWhole, SHORTEST } from "../lib/long-tasks.ts";
import type { Program } from "../lib/process.ts";
import { mixerInput, readMixed } from "../lib/programs.ts";
import { describeOldNetwork, eventually, getCommand, upgradeValidator, upgradeWorker } from "./lib/old-network.ts";

/** The run gets money for a few segments at a time, so that it outlasts the upgrade on any machine. */
const SEGMENTS = 8;
const TURNS = 120_000_000;
/** The task fee of a segment, with the market's fee. */
const PRICE = con("0.0102");
const LONG = `conun job run mixer.wasm --input long.in --budget 0.05 --task-fee 0.01 --step-price 0 ${SHORTEST.join(" ")} --window 10 --audit-rate 0 --yes`;
/** Ends only when it is started again with its checkpoint. */
const TASK = "cat /checkpoint/saved || { cat > /checkpoint/saved; sleep 9000; }";
const CONTAINER = `conun job map --image image --lines secret.txt --pool ada --private --check 0 --out private --yes -- sh -c '${TASK}'`;

const jobIn = (command: Program) => eventually("the job's id", () => /^job (0x\w{64})$/m.exec(command.log)?.[1]);

describeOldNetwork("a running network that is upgraded by the manual", { validators: 1, pools: ["ada"] }, (network) => {
  let longJob: string;
  let containerJob: string;
  let run: LongRun;

  const pausedAfter = (segments: number) =>
    eventually("the relay has used up the budget", async () => {
      const state = await run.state();
      return state.status === "paused" && state.segments > segments;
    });

  async function whileTheRunAdvances(step: () => Promise<void>): Promise<void> {
    const { segments } = await run.state();
    expect(await network().user.json(`conun job fund ${longJob} 0.022 --yes`)).to.include({ relayed: true });
    await step();
    await pausedAfter(segments);
  }

  it("has a private container job and a long task in progress", async () => {
    const { user, ada, observer } = network();
    user.write("secret.txt", "secret\n");
    user.write("long.in", mixerInput(TURNS, 1));
    const container = user.start(CONTAINER);
    containerJob = await jobIn(container);
    const long = user.start(LONG);
    longJob = await jobIn(long);
    await eventually("the container's checkpoint", () => globSync("state/**/saved", { cwd: ada.folder }).length > 0);
    run = await (await observer.attach(longJob)).longRun();
    await pausedAfter(0);
    await Promise.all([container.end("SIGINT"), long.end("SIGINT")]);
  });

  it("continues through the upgrade of the validator", () =>
    whileTheRunAdvances(() => upgradeValidator(network().validators[0])));

  it("continues through the upgrade of a worker", () => whileTheRunAdvances(() => upgradeWorker(network().ada)));

  it("lets the new client resume the old one's command, whose task has kept its checkpoint", async () => {
    const { user } = network();
    user.release = ROOT;
    const resumed = user.start(CONTAINER);
    expect(await jobIn(resumed), resumed.log).to.equal(containerJob);
    expect(await resumed.ended, resumed.log).to.equal(0);
    expect(user.texts("private")).to.deep.equal(["secret"]);
  });

  it("gives the new client the long task's result, and has paid for each segment once", async () => {
    const { user, requester } = network();
    await user.run(`conun job fund ${longJob} 1 --yes`);
    const { spent } = await user.json(getCommand(longJob));
    expect(user.outputs("results").map(readMixed)).to.deep.equal([mixedWhole(TURNS, 1)]);

    const jobs = await network().jobs();
    const own = jobs.filter(({ spec }) => sameAddress(spec.requester, requester));
    expect(own.map(({ jobId }) => jobId)).to.have.members([containerJob, longJob]);
    const paid = jobs.filter((job) => job.jobId !== containerJob && job.spent > 0n);
    expect(paid).to.have.length(SEGMENTS);
    // The market audits some results even with a rate of 0, in a second slot.
    const results = paid.flatMap(({ batches }) => batches.get(0n).assignments).filter(({ resultRoot }) => resultRoot);
    expect(BigInt(spent)).to.equal(BigInt(results.length) * PRICE);
  });
});
