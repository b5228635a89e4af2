import { readFile } from "node:fs/promises";
import {
  addPoolMember,
  approve,
  con,
  createClient,
  createPool,
  History,
  type HistorySource,
  type Job,
  offerPool,
  post,
  removePoolMember,
  settle,
} from "@conun/sdk";
import { account, disputes, events, job, workers } from "@conun/sdk/history";
import type { PastJobs, Provenance } from "@conun/sdk/internal";
import { encodeExtension } from "@conun/sdk/protocol";
import { expect } from "chai";
import { deals } from "../../sdk/src/history/answers.ts";
import { Hand } from "../../test/lib/dispute/hand.ts";
import { chainTime, travel } from "../../test/lib/dispute/time.ts";
import { undo } from "../../test/lib/reorg.ts";
import { until } from "../../test/lib/until.ts";
import { ask } from "../node/ask.ts";
import { whyNoGraphNode } from "../node/programs.ts";
import { compareAll } from "./lib/compare.ts";
import { type Indexed, openIndexed } from "./lib/indexed.ts";
import { BothSources } from "./lib/one-history.ts";
import { live, type Past, pay, payOtherwise, saying } from "./lib/past.ts";
import { EVERYTHING } from "./lib/random-market.ts";

/** Who requests and who works in the examples of docs/guides/subgraph.md. */
const REQUESTER = "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266";
const WORKER = "0x15d34aaf54267db7d7c367839aaf71a00a2c6a65";

/** The chain alone knows no names. */
const nameless = (answer: PastJobs & Provenance) => {
  return { ...answer, jobs: answer.jobs.map((job) => ({ ...job, name: undefined })) };
};

/** Whether an answer tells something: nothing in it is missing, and each list has an entry that tells. */
function tells(answer: unknown): boolean {
  if (Array.isArray(answer)) return answer.some(tells);
  if (answer === null || answer === undefined) return false;
  return typeof answer !== "object" || Object.values(answer).every(tells);
}

/** The subgraph on the real graph-node, beside a market with everything that can happen. */
describe("The subgraph of a network", function () {
  this.timeout(900_000);
  this.slow(60_000);
  const reason = whyNoGraphNode();
  if (reason !== undefined) {
    it.skip(reason);
    return;
  }
  let indexed: Indexed;
  let past: Past;
  let both: BothSources;
  /** Block in which payments begin. */
  let due = 0;

  before(async () => {
    indexed = await openIndexed();
  });
  after(() => indexed?.stop());

  const expectSame = async () =>
    expect(await compareAll(indexed, past.requester.client), "differences").to.deep.equal([]);

  it("says of everything what the chain says", async () => {
    const { market } = indexed;
    past = await live(market);
    due = Number(await market.request("eth_blockNumber")) + 1;
    await pay(market, past);
    await expectSame();
  });

  it("answers the SDK's questions about the past as the chain does", async () => {
    const { market } = indexed;
    const { deployment, node } = market;
    const client = await createClient({ rpc: node.url, deployment, subgraph: await indexed.url });
    market.defer(() => client.close());
    const history = new History(client);
    const { address: owner } = past.honest;
    // Files are read between blocks.
    const names = await until("the subgraph knows the names of jobs", async () => {
      await market.request("evm_mine");
      const { jobs } = await history.jobs({ source: "subgraph" });
      const known = jobs.flatMap(({ name }) => name || []);
      return known.length > 1 && known;
    });
    expect(names).to.deep.equal(["proved", "voted"]);
    await indexed.caughtUp();

    const from = (await client.provider.getBlock(due))?.timestamp;
    const ask = async (source: HistorySource) => {
      const answers = [
        nameless(await history.jobs({ source })),
        nameless(await history.jobs({ source, requester: past.requester.address, first: 2 })),
        await history.earnings({ source, owner }),
        await history.earnings({ source, owner: past.leaving.address, from }),
        await history.prices({ source }),
        await history.disputes({ source }),
      ];
      return answers.map(({ source: _, cursor: __, ...answer }) => answer);
    };
    expect(await ask("subgraph")).to.deep.equal(await ask("chain"));
  });

  it("tells what jobs have spent, the most first, for the median price", async () => {
    await indexed.caughtUp();
    const { deployment, node } = indexed.market;
    const client = await createClient({ rpc: node.url, deployment, subgraph: await indexed.url });
    indexed.market.defer(() => client.close());
    const { jobs } = await new History(client).jobs({ source: "chain" });
    const spent = jobs.map((job) => job.spent).filter((wei) => wei > 0n);
    const found = await deals(client, 0, undefined);
    expect(found.map((deal) => deal.spent)).to.deep.equal(spent.sort((a, b) => Number(b - a)));
    expect(found.map((deal) => deal.stepPrice)).to.include(con("0.1234567"));
    expect(await deals(client, 2 ** 40, undefined)).to.deep.equal([]);
  });

  it("answers the questions of pages as the chain does", async () => {
    both = await BothSources.of(indexed);
    await both.expectEqual(100);
  });

  it("answers the questions of its document", async () => {
    const document = await readFile(new URL("../../docs/guides/subgraph.md", import.meta.url), "utf8");
    const questions = [...document.matchAll(/```graphql\n(.*?)```/gs)].map((match) => match[1] ?? "");
    expect(questions).to.have.length(5);
    const { requester, honest, forger } = past;
    for (const question of questions) {
      // One worker earned, the other one lost stake.
      const answers = await Promise.all(
        [honest, forger].map(async (worker) => {
          const own = question.replace(REQUESTER, String(requester.address).toLowerCase());
          return ask(await indexed.url, own.replace(WORKER, worker.address.toLowerCase()));
        }),
      );
      const told = answers.some(({ data }) => tells(data));
      expect(told, `${question}is answered by ${JSON.stringify(answers)}`).to.equal(true);
    }
  });

  it("refuses a query that is too complex or too deep, and names the limit", async () => {
    const refusal = async (query: string) => (await ask(await indexed.url, query)).errors?.[0]?.message;
    const wide = "jobs(first: 1000) { batches(first: 1000) { assignments { id } } }";
    expect(await refusal(`{ ${wide} }`)).to.contain("exceeds the limit of `10000000`");
    expect(await refusal(`{ ...all } fragment all on Query { ${wide} }`)).to.contain("exceeds the limit");
    const deep = `{ ${"jobs(first: 1) { requester { ".repeat(9)} id ${"} }".repeat(9)} }`;
    expect(await refusal(deep)).to.contain("depth");
    expect(await refusal("{ jobs { unknown } }")).to.match(/field [`"]unknown[`"]/);
  });

  it("says the same as the chain after several blocks were undone and others came", async () => {
    await undo(indexed.market, due);
    await payOtherwise(indexed.market, past);
    await expectSame();
    await both.expectEqual(100);
  });

  it("indexes pools, and leaves their jobs out of prices", async () => {
    const { market } = indexed;
    const { deployment, node } = market;
    const reader = await createClient({ rpc: node.url, deployment, subgraph: await indexed.url });
    market.defer(() => reader.close());
    const prices = async () => {
      await indexed.caughtUp();
      const sources = ["subgraph", "chain"] as const;
      const found = await Promise.all(sources.map((source) => new History(reader).prices({ source, hours: 10_000 })));
      return [
        await deals(reader, 0, undefined),
        ...found.map(({ batches, percentiles }) => ({ batches, percentiles })),
      ];
    };
    const before = await prices();

    const { client } = past.requester;
    const member = await Hand.hire(market, con("100"), node.url, deployment.market);
    const { pool } = await createPool(client, { name: "lab", members: [past.honest.address] });
    await addPoolMember(client, { pool, owner: member.address });
    await removePoolMember(client, { pool, owner: past.honest.address });
    await offerPool(client, { pool, to: member.address });
    const postingDeadline = (await chainTime(market)) + 86_400;
    const extension = encodeExtension({ pool });
    const spec = { ...past.voted.spec, version: 2, extension, replicas: 1, maxReplicas: 1, postingDeadline };
    await approve(client, { spender: deployment.market, amount: spec.budget });
    const { jobId: id } = await post(client, { spec, hint: "" });
    await member.answer({ id, spec } as Job, saying(0, "right"), { publish: false });
    await travel(market, spec.challengeWindow + 1);
    expect((await settle(client, { spec, batches: [0n] })).events.map(({ name }) => name)).to.include("BatchSettled");

    expect(await prices()).to.deep.equal(before);
    await expectSame();
    await both.expectEqual(100);
    expect(await both.chronicle.ask(job(id), new AbortController().signal)).to.include({ pool });
  });

  it("answers as the chain does on random markets, with votes, audits and refutations", async () => {
    await both.expectEqualOnRandomMarkets(1, EVERYTHING);
    const ask = both.chronicle.ask.bind(both.chronicle);
    const { signal } = new AbortController();
    const accounts = await Promise.all(
      (await ask(workers(), signal)).map(({ id }) =>
        ask(
          account(id, () => ({ starts: [] })),
          signal,
        ),
      ),
    );
    const mistakes = accounts.flatMap(({ provider }) => provider?.mistakes ?? []);
    expect(mistakes.map(({ why }) => why)).to.include.members([
      "step",
      "silent",
      "conceded",
      "withheld",
      "notShown",
      "outvoted",
    ]);
    const others = (await ask(disputes(100), signal)).disputes.filter(({ id }) =>
      mistakes.every(({ dispute }) => dispute !== id),
    );
    expect(
      others.filter(({ end }) => end !== undefined && end.taken > 0n && end.reward === 0n),
      "games that were won beside another, and have no reward",
    ).to.not.deep.equal([]);
    expect(await ask(events({ first: 1, names: ["AuditOpened"] }), signal)).to.have.length(1);
  });
});
