import { createClient, demandChunk, getJobState } from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { itWithAnvil } from "../../test/lib/chosen-node.ts";
import { echo } from "../../vm/test/lib/programs.ts";
import { createWorker } from "../src/node.ts";
import { shownBy } from "./lib/challenger.ts";
import { Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

/** Those of a network of one's own. */
const GAMES = { answerFloor: 300, gameFloor: 600 };
const [OWNER, OPERATOR, ASKER] = [1, 2, 6];
const [TASKS, BYTES, REQUESTS, WINDOW] = [16, 8 * 2 ** 20, 64, 120];

describe("a flood of data requests about a large result", function () {
  this.timeout(600_000);
  const stack = new AsyncDisposableStack();
  let stage: Stage;
  let posted: Awaited<ReturnType<Stage["post"]>>;

  const happened = (name: string) =>
    until(name, async () =>
      (await getJobState(stage.requester, { jobId: posted.jobId })).timeline.find((event) => event.name === name),
    );

  before(async () => {
    stage = stack.adopt(await Stage.open(GAMES), (one) => one.close());
    await stage.staff(OWNER, OPERATOR, 0n, 10n ** 21n);
    const dataDir = stage.folder();
    const worker = await createWorker({
      ...{ rpc: stage.node.url, deployment: stage.deployment, dataDir, lockDir: dataDir },
      ...{ operator: stage.wallet(OPERATOR), log: pino({ level: "warn" }) },
    });
    await stack.adopt(worker, (one) => one.stop()).start();
    posted = await stage.post({
      program: echo,
      inputs: Array.from({ length: TASKS }, (_, task) => ({ stdin: new Uint8Array(BYTES).fill(task) })),
      ...stage.provable({ batchSize: TASKS, challengeWindow: WINDOW, commitTimeout: 300 }),
      limits: { steps: 39_000_000n, pages: 64n, outputBytes: BigInt(BYTES) },
    });
    await happened("ResultRevealed");
  });
  after(() => stack.disposeAsync());

  it("is answered, each about another task than the one before", async () => {
    const { node, deployment } = stage;
    const asker = await createClient({ rpc: node.url, deployment, signer: stage.wallet(ASKER) });
    stack.defer(() => asker.close());
    const result = { spec: posted.spec, batch: 0n, slot: 0, turn: 0 };
    const ask = (index: number) =>
      demandChunk(asker, { ...result, kind: index % 3 ? "output" : "input", position: BigInt(index % TASKS), index });
    await Promise.all(Array.from({ length: REQUESTS }, (_, index) => ask(index)));
    const all = async () => ((await shownBy(asker)) < REQUESTS ? undefined : shownBy(asker));
    expect(await until("all are answered", all, GAMES.answerFloor)).to.equal(REQUESTS);
  });

  itWithAnvil("holds its pay up no longer than they may be followed up", async () => {
    await stage.pass(GAMES.answerFloor + 2 * WINDOW);
    expect(await happened("AssignmentPaid")).to.include({ owner: stage.wallet(OWNER).address });
  });
});
