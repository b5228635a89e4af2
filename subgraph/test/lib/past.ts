import {
  type Address,
  announce,
  answerDemand,
  answerInput,
  answerOutput,
  approve,
  burnQuarantined,
  type Conun,
  challengeAfter,
  close,
  closePrepaid,
  collectDemand,
  collectFees,
  con,
  deliver,
  demandAfter,
  demandChunk,
  expire,
  fund,
  getAllotmentOf,
  getAssignment,
  type Job,
  refund,
  release,
  revoke,
  settle,
  toUnits,
  unbond,
  withdraw,
  withdrawUnbonded,
} from "@conun/sdk";
import type { Demand } from "@conun/sdk/internal";
import { outputRoot, type ResultLeaf, resultTree } from "@conun/vm";
import { begun, stranger } from "../../../test/lib/dispute/affair.ts";
import { sayTree } from "../../../test/lib/dispute/forged-tree.ts";
import { Hand, type Said, say } from "../../../test/lib/dispute/hand.ts";
import { aiming, defending } from "../../../test/lib/dispute/rival.ts";
import { postProvable, WINDOW } from "../../../test/lib/dispute/stage.ts";
import { forging, honestly } from "../../../test/lib/dispute/story.ts";
import { travel } from "../../../test/lib/dispute/time.ts";
import { Truth } from "../../../test/lib/dispute/truth.ts";
import { type Market, post } from "../../../test/lib/market.ts";
import { mixerInput } from "../../../test/lib/programs.ts";
import type { Stage } from "../../../test/lib/scenario.ts";
import { trouble } from "./strangers.ts";

const STAKE = con("100");
/** Seconds from a claim to its commitment, on the slowest machine. */
const EXECUTE = 900;
const STEPS = 2_000_000_000n;

/** Who is there when payments are due, and for what. */
export interface Past {
  readonly requester: Conun;
  readonly honest: Hand;
  /** Was shown to have lied, and lost stake. */
  readonly forger: Hand;
  /** Has begun to unbond. */
  readonly leaving: Hand;
  /** By votes: its first batch waits for payment, its last was never touched. */
  readonly voted: Job;
  /** By proofs: its first and last batch wait for payment, the other one's result was refuted. */
  readonly proved: Job;
}

/** Jobs by votes and by proofs with honest workers, liars and idlers, up to where payments are due. */
export async function live(market: Market): Promise<Past> {
  const [requester, sponsor] = [await market.requester(con("1000")), await market.requester(con("50"))];
  const { market: votes, disputeGame: proofs } = market.deployment;
  const scopes = [votes, votes, votes, proofs, proofs];
  const hands = await Promise.all(scopes.map((scope) => Hand.hire(market, STAKE, market.node.url, scope)));
  const [ann, liar, leaving, honest, forger] = hands as [Hand, Hand, Hand, Hand, Hand];

  const stage = { market, requester };
  const inputs = [1, 2, 3, 4].map((value) => mixerInput(1000, value));
  const common = { batchSize: 1, replicas: 2, timeouts: { execute: EXECUTE } };
  const voted = await post(requester, inputs, { ...common, name: "voted", price: { stepPrice: con("0.1234567") } });
  const split = await post(requester, inputs.slice(0, 1), { ...common, retries: 0, onNoQuorum: "refund" });
  await requester.deposit(con("200"));
  const shared = await postProvable(stage, inputs.slice(0, 1), { prepaid: true });
  const price = { taskFee: 10n ** 12n, stepPrice: 123_456_789_012n };
  const proved = await postProvable(stage, inputs.slice(0, 3), { batchSize: 1, name: "proved", price });

  const judged = dispute(stage, proved, honest, forger);
  await disagree(split, ann, liar);
  await shareOut(shared, requester, sponsor);
  const late = await vote(voted, ann, liar, leaving);
  // A reveal needs a block after its commitment, and the votes make no more blocks.
  const mining = setInterval(() => market.request("evm_mine").catch(() => undefined), 2_000);
  await judged.finally(() => clearInterval(mining));
  await trouble(market, voted.spec);
  await travel(market, EXECUTE + 1);
  await settle(ann.client, { spec: split.spec, batches: [0n] });
  await late();
  for (const job of [voted, proved]) await confirm(requester, job, 0n);
  return { requester, honest, forger, leaving, voted, proved };
}

/** The requester says that it has the outputs of a batch's first result: these workers bring no receipts. */
async function confirm({ client }: Conun, { id: jobId, spec }: Job, batch: bigint): Promise<void> {
  const { commitmentOrRoot: resultRoot } = await getAssignment(client, { jobId, batch, slot: 0 });
  await deliver(client, { spec, receipts: [{ batch, resultRoot, signature: "0x" }] });
}

/** What a worker says of a task that it need not have run. */
export function saying(task: number, what: string, steps = STEPS): Said {
  const output = new TextEncoder().encode(what);
  const told = { outputRoot: outputRoot(output), outputLength: output.length };
  const leaves: ResultLeaf[] = [{ taskIndex: task, kind: "halted", code: 0, steps, ...told }];
  return { stories: [], leaves, tree: sayTree(leaves, 1) };
}

/** Workers say something of a batch, of whom the second one says something else. */
async function disagree(job: Job, ...hands: readonly Hand[]): Promise<void> {
  await Promise.all(
    hands.map((hand, slot) => hand.answer(job, saying(0, slot === 1 ? "wrong" : "right"), { slot, publish: false })),
  );
}

/** Somebody else pays too; then the job is closed, and each has back what was not reached, the requester as it paid. */
async function shareOut({ spec }: Job, requester: Conun, sponsor: Conun): Promise<void> {
  const { client } = requester;
  const amount = con("7");
  await approve(sponsor.client, { spender: client.deployment.market, amount });
  await fund(sponsor.client, { spec, amount });
  await closePrepaid(client, { spec });
  await refund(client, { spec, payer: sponsor.address as Address });
  await requester.withdrawPrepaid(con("3"));
}

/**
 * In the first batch a worker is to be outvoted, in the second one gives its claim back and another is idle, and in the
 * third somebody commits alone and leaves. @returns What comes when their time is over.
 */
async function vote(job: Job, ann: Hand, liar: Hand, leaving: Hand): Promise<() => Promise<void>> {
  const { spec } = job;
  await disagree(job, ann, liar, leaving);
  await ann.claim(job, 0, 1n);
  await release(ann.client, { spec, batch: 1n, slot: 0 });
  await liar.claim(job, 1, 1n);
  await leaving.commit(await leaving.claim(job, 0, 2n), saying(2, "right"));
  const { client, address: operator } = leaving;
  await revoke(client, { allotmentId: await getAllotmentOf(client, { operator }) });
  await unbond(client, { units: toUnits(con("30")) });
  return async () => {
    await settle(client, { spec, batches: [2n] });
    await expire(client, { spec, batch: 1n, slot: 1 });
  };
}

/**
 * One worker answers two batches, the other forges the third. It ignores one demand; what it shows for another leads to a
 * third, and that to a game, which it loses.
 */
async function dispute(stage: Stage, job: Job, honest: Hand, forger: Hand): Promise<void> {
  const { market } = stage;
  const truth = await Truth.of(stage, job);
  for (const task of [0, 2]) await honest.answer(job, say([await honestly(truth, task)]), { batch: BigInt(task) });
  await announce(honest.client, { jobId: job.id, batch: 0n, slot: 0, hint: "elsewhere" });
  const from = 4000;
  const said = say([await forging(truth, 1, { output: new Uint8Array(8) }, from)]);
  const seat = await forger.answer(job, said, { batch: 1n });
  const client = await stranger(market);
  const { spec } = job;
  const place = { jobId: job.id, batch: seat.batch, slot: seat.slot, turn: seat.turn, position: 0n };
  const asking = (kind: Demand["kind"]): Demand => ({ ...place, kind, index: 0 });
  const [code, output, input] = [asking("code"), asking("output"), asking("input")];
  await demandChunk(client, { spec, ...code });
  await demandChunk(client, { spec, ...output });
  const written = said.stories[0]?.result.output ?? new Uint8Array();
  const answer = answerOutput(resultTree(said.leaves), said.leaves, 0, written, 0);
  await answerDemand(forger.client, { spec, asked: output, answer });
  await demandAfter(client, { spec, shown: output, kind: "input" });
  const { region, path } = await truth.task(1);
  await answerDemand(forger.client, { spec, asked: input, answer: answerInput(region, path, 0) });
  const { id } = await challengeAfter(client, { spec, shown: input, position: 0n });
  const game = begun(market, client, seat, { id, game: { ...place, challenger: client.address as Address } });
  await Promise.all([game.attack(aiming(from)), game.defend(forger, defending(said, 0))]);
  await collectDemand(client, { asked: code });
}

/** Payments are made: some directly, one after it was withheld, some are withdrawn; fees go out, and so does stake that rested. */
export async function pay(market: Market, { requester, voted, proved, honest, leaving }: Past): Promise<void> {
  await travel(market, WINDOW);
  const client = await stranger(market);
  await settle(client, { spec: voted.spec, batches: [0n], payOut: true });
  await settle(client, { spec: proved.spec, batches: [0n, 2n], payOut: false });
  await confirm(requester, proved, 2n);
  await withdraw(client, { owner: honest.address });
  await collectFees(client);
  await travel(market, WINDOW); // a slash that several contested rests for two windows
  await burnQuarantined(client, { quarantineId: 1n });
  await withdrawUnbonded(client, { owner: leaving.address, unbondingId: 0n });
  await client.close();
}

/** Payments are made in another way, and the requester takes back what is left. */
export async function payOtherwise(market: Market, { requester, voted, proved }: Past): Promise<void> {
  await travel(market, WINDOW);
  const client = await stranger(market);
  await settle(client, { spec: proved.spec, batches: [2n], payOut: true });
  await settle(client, { spec: voted.spec, batches: [0n], payOut: false });
  await close(requester.client, { spec: voted.spec });
}
