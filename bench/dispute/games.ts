import { toQuantity } from "ethers";
import type { Hardfork } from "../../test/lib/hardfork.ts";
import { type Moves, play, prepare } from "./play.ts";
import { byHardfork, type RowGroup, row } from "./rows.ts";
import { type DisputeStage, type StageOptions, setDisputeStage } from "./stage.ts";

const sum = (moves: Moves, ...names: readonly string[]): number =>
  moves.filter(([name]) => names.length === 0 || names.includes(name)).reduce((total, [, gas]) => total + gas, 0);
const mean = (moves: Moves, name: string): number => sum(moves, name) / moves.filter(([move]) => move === name).length;
const ofDefender = (moves: Moves): number => sum(moves, "open", "divide", "prove");
const ofChallenger = (moves: Moves): number => sum(moves, "challenge", "pick", "pickAndProve");

const GOALS: Readonly<Record<Hardfork, number>> = { cancun: 1_460_000, osaka: 1_460_000, amsterdam: 1_800_000 };

/**
 * All moves of a game over 2^40 steps, from the challenge to the payment of the winner, on a real program with the real
 * machine, sent as the SDK sends them: docs/design/disputes.md, section 10.
 */
export const gameRows: RowGroup = byHardfork(async (hardfork, { log }) => {
  log("a game that a lying defender loses, one that an honest defender wins, and the first once more");
  const [deployment, lost, won, again] = await onStage({ hardfork }, async (stage) => {
    const deployed = await gasSoFar(stage);
    await prepare(stage);
    return [deployed, await play(stage, true), await play(stage, false), await play(stage, true)] as const;
  });
  const plain = await onStage({ hardfork, plain: true }, (stage) => prepare(stage).then(() => play(stage, true)));
  return [
    row("dispute_gas", Math.max(sum(lost), sum(won)), GOALS[hardfork], "gas", "the challenger's first reward"),
    row("dispute_again", Math.max(sum(again), sum(won)), GOALS[hardfork], "gas", "its further ones"),
    row("dispute_plain", sum(plain), null, "gas", "the first, with no move packed"),
    row("dispute_txs", Math.max(lost.length, won.length), 16, "transactions"),
    row("open_gas", sum(lost, "challenge", "open")),
    row("round_gas", mean(won, "divide") + mean(won, "pick")),
    row("step_gas", sum(won, "prove")),
    row("lying_defender", sum(lost)),
    row("honest_defender", sum(won)),
    row("defender_gas", Math.max(ofDefender(lost), ofDefender(won))),
    row("challenger_gas", Math.max(ofChallenger(lost), ofChallenger(won))),
    ...lost.map(([name, gas], i) => row(`move${i + 1}.${name}`, gas)),
    row("deployment_gas", deployment, null, "gas", "all contracts of the market"),
  ];
});

async function onStage<T>(options: StageOptions, work: (stage: DisputeStage) => Promise<T>): Promise<T> {
  const stage = await setDisputeStage(options);
  return work(stage).finally(() => stage.chain.close());
}

/** Gas of all transactions of a chain. */
async function gasSoFar({ chain }: DisputeStage): Promise<number> {
  let gas = 0;
  for (let number = Number(await chain.request("eth_blockNumber")); number > 0; number--) {
    const block = await chain.request<{ transactions: string[] }>("eth_getBlockByNumber", toQuantity(number), false);
    for (const hash of block.transactions) {
      gas += Number((await chain.request<{ gasUsed: string }>("eth_getTransactionReceipt", hash)).gasUsed);
    }
  }
  return gas;
}
