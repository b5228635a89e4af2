import { outputRoot, type ResultLeaf, resultTree } from "@conun/vm";
import { expect } from "chai";
import { id, randomBytes } from "ethers";
import { prepare } from "../../bench/dispute/play.ts";
import { reveal } from "../../bench/dispute/result.ts";
import { setDisputeStage } from "../../bench/dispute/stage.ts";
import { answerOutput } from "../../sdk/src/dispute/demand/demand.ts";
import { HARDFORKS } from "../lib/hardfork.ts";

const OUTPUTS = { noise: randomBytes(20_000), zeros: new Uint8Array(8_192), word: randomBytes(32) };
const WINDOW = 7_200;
/** Gas that the holder of a result may be paid beyond what a transaction took. */
const SLACK = 6_000;

describe("being asked for a chunk", function () {
  this.timeout(120_000);

  for (const hardfork of HARDFORKS) {
    it(`${hardfork}: costs the holder of a result nothing, and earns it next to nothing`, async () => {
      const stage = await setDisputeStage({ hardfork });
      const { chain, game } = stage;
      try {
        await prepare(stage);
        const [, requester, worker, watcher] = chain.accounts as [string, string, string, string];
        const leaves = Object.values(OUTPUTS).map((output, taskIndex): ResultLeaf => {
          const region = { outputRoot: outputRoot(output), outputLength: output.length };
          return { taskIndex, kind: "halted", code: 0, steps: 10n, ...region };
        });
        const tree = resultTree(leaves);
        const limits = { steps: 1_000_000n, pages: 256n, outputBytes: 1_048_576n };
        const tasks = { taskCount: 3n, batchSize: 3n, limits, taskFee: 1n, challengeWindow: BigInt(WINDOW) };
        const what = { ...tasks, programId: id("program"), tasksRoot: id("tasks") };
        const { spec, jobId } = await reveal(stage, [requester, worker], what, tree);
        // Whoever puts down more than is asked pays no more for it.
        const payment = 20n * (await game.call<bigint>("demandPayment"));
        const coins = async () => BigInt(await chain.request<string>("eth_getBalance", worker, "latest"));
        const gains: Record<string, number> = {};
        const move = async (name: string, call: string, ...args: unknown[]): Promise<void> => {
          const before = await coins();
          await stage.move(worker, 0n, call, ...args);
          const [{ gasPrice }] = (
            await chain.request<{ transactions: [{ gasPrice: string }] }>("eth_getBlockByNumber", "latest", true)
          ).transactions;
          gains[name] = Number(((await coins()) - before) / BigInt(gasPrice));
        };
        const answer = async (name: string, output: keyof typeof OUTPUTS, index: number) => {
          const position = Object.keys(OUTPUTS).indexOf(output);
          const asked = [jobId, 0, 0, 0, 0, position, index];
          await stage.move(watcher, payment, "demand", spec, ...asked.slice(1));
          await move(name, "answer", asked, spec, answerOutput(tree, leaves, position, OUTPUTS[output], index));
          return asked;
        };
        await answer("a first one", "noise", 0);
        await answer("noise", "noise", 1);
        await answer("zeros", "zeros", 0);
        await answer("a word", "word", 0);
        await answer("beyond the end", "word", 1);
        await stage.travel(WINDOW - 600);
        const held = await answer("one that is held", "word", 2);
        await stage.travel(WINDOW);
        await move("closing it", "closeDemand", held, spec);
        for (const gain of Object.values(gains)) expect(gain, JSON.stringify(gains)).to.be.within(0, SLACK);
      } finally {
        await chain.close();
      }
    });
  }
});
