import { claim, close, createClient, getJobState } from "@conun/sdk";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { CHEAP, staffedMarket } from "./lib/job-shapes.ts";
import { primesUpTo } from "./lib/stage.ts";

useSimulation();

describe("every job ends", function () {
  this.timeout(300_000);
  const { opened, hire, worstCaseOfBatch } = staffedMarket();

  it("also where all of its budget is held by a claim that somebody has left, far from where a worker looks first", async () => {
    const stage = opened();
    const tasks = 300;
    const { jobId, spec } = await stage.post({
      inputs: primesUpTo(...Array.from({ length: tasks }, (_, i) => i)),
      ...stage.provable({ ...CHEAP, commitTimeout: 10 }),
      budget: await worstCaseOfBatch(1),
    });
    const batch = 290n;
    const gone = await createClient({ rpc: stage.node.url, deployment: stage.deployment, signer: stage.wallet(4) });
    await claim(gone, { spec, claims: [{ batch, slot: 0 }] }).finally(() => gone.close());
    await stage.pass(11);
    const worker = await hire(0, "honest", 0);
    const isSettled = async () =>
      (await getJobState(stage.requester, { jobId })).batches.get(batch)?.status === "settled";
    await until("the batch is taken over", isSettled, { seconds: 60 }).finally(() => worker.stop());
    await close(stage.requester, { spec });
  });

  it("and its last, shorter batch does not wait for the others' pay where the budget holds exactly what all need", async () => {
    const stage = opened();
    const budget = (await worstCaseOfBatch(3)) * 2n + (await worstCaseOfBatch(1));
    const changes = stage.provable({ ...CHEAP, batchSize: 3, challengeWindow: 3_600 });
    const { jobId } = await stage.post({ inputs: primesUpTo(1, 2, 3, 4, 5, 6, 7), ...changes, budget });
    const worker = await hire(0, "honest", 0);
    const areShown = async () => {
      const { batches } = await getJobState(stage.requester, { jobId });
      return [...batches.values()].filter(({ status }) => status === "revealed").length === 3;
    };
    await until("all three are shown", areShown, { seconds: 60 }).finally(() => worker.stop());
  });
});
