import { join } from "node:path";
import { deployLocalPay } from "@conun/contracts/deploy";
import { con, getJobState } from "@conun/sdk";
import { challenge } from "@conun/sdk/dispute";
import { expect } from "chai";
import { echo } from "../../../vm/test/lib/programs.ts";
import { NodeAccounts } from "../../src/fleet/public/accounts.ts";
import { PATHS } from "../../src/fleet/public/protocol.ts";
import { createWorker } from "../../src/node.ts";
import { openDatabase } from "../../src/store/database.ts";
import { compute, newKey, publicSection, TestNode } from "../lib/public-nodes.ts";
import { echoInputs, spoiled } from "../lib/seats.ts";
import { giveHistory } from "../lib/simulated-fleet.ts";
import { Stage } from "../lib/stage.ts";
import { until } from "../lib/wait.ts";

const LIMITS = { steps: 1_000_000n, pages: 2n, outputBytes: 64n };

describe("a public coordinator whose checks have missed a forgery", function () {
  this.timeout(180_000);
  /** One forgery in twenty is checked, and then the next key tries. */
  const keys = Array.from({ length: 8 }, newKey);
  const nodes = [];
  let stage: Stage;
  let coordinator: Awaited<ReturnType<typeof createWorker>>;
  let section: Awaited<ReturnType<typeof publicSection>>;

  before(async () => {
    stage = await Stage.open({ gameFloor: 3600 });
    await deployLocalPay(stage.node.url);
    await stage.staff(1, 2, 0n, con("1000"));
    const dataDir = stage.folder();
    const database = await openDatabase(join(dataDir, "worker.db"));
    const accounts = new NodeAccounts({ database, sharePercent: 15, oldestUnchecked: () => undefined });
    for (const { address } of keys) giveHistory(accounts, address, 1_000_000);
    database.close();
    section = await publicSection();
    coordinator = await createWorker({
      rpc: stage.node.url,
      deployment: stage.deployment,
      operator: stage.wallet(2),
      dataDir,
      lockDir: stage.folder(),
      config: {
        log: { level: "silent" },
        run: { mode: "always" },
        work: { cores: 1 },
        public: section,
      },
    });
    await coordinator.start();
  });
  after(async () => {
    await Promise.all(nodes.map((node) => node.leave()));
    await coordinator?.stop();
    await stage?.close();
  });

  const post = () => {
    const terms = stage.provable({ batchSize: 5, limits: LIMITS, challengeWindow: 3600, commitTimeout: 600 });
    return stage.post({ program: echo, inputs: echoInputs(5), ...terms });
  };
  const attemptsOf = async ({ jobId }) => (await getJobState(stage.requester, { jobId })).batches.get(0n)?.assignments;
  const reaches = (job, status) =>
    until(`the result is ${status}`, async () => (await attemptsOf(job))?.[0]?.status === status || undefined);

  /** A revealed result whose task 1 is forged. The coordinator runs task 0 itself, as its sample. */
  async function forged() {
    const run = async (task, input, program) => {
      const outcome = await compute(task, input, program);
      return `${Buffer.from(outcome.output)}`.includes("task 1") ? spoiled(outcome) : outcome;
    };
    const node = new TestNode({
      url: section.url,
      key: keys[nodes.length],
      cores: 4,
      run,
      client: `10.0.0.${nodes.length}`,
    });
    nodes.push(node);
    await until("the node has joined", () => node.statement);
    const job = await post();
    await reaches(job, "revealed");
    expect(node.answers).to.be.above(0);
    return (await statementOf(node)).excluded ? forged() : { job, node };
  }

  const statementOf = async ({ key }) => (await fetch(`${section.url}${PATHS.statement}${key.address}`)).json();

  it("concedes the forger's challenge, and keeps its held-back earnings", async () => {
    const { job, node } = await forged();
    await challenge(stage.requester, { spec: job.spec, batch: 0n, slot: 0, turn: 0, position: 1n });
    await reaches(job, "refuted");
    const { excluded, heldBack } = await statementOf(node);
    expect([excluded, heldBack]).to.deep.equal([
      `its answer to task 1 of job ${job.jobId.slice(0, 12)}.. was wrong`,
      "0",
    ]);
  });

  it("retracts the result itself when the forger is caught on another task", async () => {
    const { job, node } = await forged();
    node.isWrong = true;
    await post();
    await reaches(job, "refuted");
    await until("nothing is at risk", () => coordinator.status().public.live.atRisk === "0" || undefined);
    expect(coordinator.status().public.live.loss).to.equal("0");
    const [wrong, ...later] = await attemptsOf(job);
    expect(later.map(({ resultRoot }) => resultRoot)).not.to.include(wrong.resultRoot);
  });
});
