// What must hold after every run. Apart from the results, it is read from the chain, whatever the programs report.
import { readdirSync, readFileSync } from "node:fs";
import { fromUnits, getAccount, getBalance } from "@conun/sdk";
import { expect } from "chai";
import { sum } from "../../sdk/src/protocol/amounts.ts";
import { checksKey, repostKey } from "../../sdk/src/requester/children/keys.ts";
import { saltOf } from "../../sdk/src/requester/track/salt.ts";
import { FUNDS } from "../guarantees/lib/user.ts";
import { STAKE } from "../lib/market.ts";
import type { Outages } from "./outages.ts";
import type { Requester } from "./requester.ts";
import type { World } from "./world.ts";

export interface Run {
  readonly world: World;
  readonly requesters: readonly Requester[];
  readonly outages: Outages;
}

const duplicatesIn = (keys: readonly string[]): string[] => keys.filter((key, at) => keys.indexOf(key) !== at);

/** How many results, or segments, a summary admits that nobody has checked. */
function uncheckedIn({ checked, steps, tasks }): number {
  if (steps !== undefined) return steps.reduce((all, step) => all + uncheckedIn({ ...step, tasks }), 0);
  if (checked === undefined) return Number.POSITIVE_INFINITY;
  const { recomputed, segments, unchecked } = checked;
  return Math.max(unchecked, segments === undefined ? tasks - recomputed : segments.total - segments.confirmed);
}

function resultsAreRight({ world, requesters }: Run): void {
  const forger = world.plan.workers.find(({ misbehaviour }) => /forges|lies/.test(misbehaviour));
  for (const { plan, command, outputs, summary, isStopped } of requesters) {
    const wrong = [...outputs].filter(([task, output]) => output !== command.expected[task]).map(([task]) => task);
    const what = `the wrong results of ${plan.user}`;
    if (forger === undefined) expect(wrong, what).to.deep.equal([]);
    if (summary === undefined) continue;
    if (!isStopped) expect(outputs.size, `the results of ${plan.user}`).to.equal(plan.sizes.length);
    const checked = (summary.steps ?? [summary]).flatMap((one) => one.checked ?? []);
    const named = checked.flatMap(({ liars }) => liars).map((owner) => world.nameOf(owner));
    expect(
      named.filter((name) => name !== forger?.name),
      "honest workers that are named",
    ).to.deep.equal([]);
    const unchecked = uncheckedIn({ ...summary, tasks: plan.sizes.length });
    expect(wrong.length, `${what}, beside those that it calls unchecked`).to.be.at.most(unchecked);
    // Each worker's first result is checked, and all of them once one is wrong.
    // A trusted lab does that only on request, except for quorum jobs and long tasks.
    const isTrusted = world.plan.isTrusted && !["quorum", "long"].includes(plan.kind);
    const mustFindAll =
      plan.flags.join(" ").includes("--check 1") ||
      (plan.kind !== "pipeline" && named.length > 0) ||
      (!isTrusted && forger?.misbehaviour !== "forges-some" && !plan.flags.join(" ").includes("--check 0"));
    const isAdmitted = checked.some(({ unchecked }) => unchecked > 0);
    if (mustFindAll && !isAdmitted) expect(wrong, `${what}, which its checks must find`).to.deep.equal([]);
  }
}

async function jobsHaveEnded({ requesters }: Run): Promise<void> {
  for (const { plan, books } of requesters) {
    const { free, reserved } = await books.money();
    expect({ free, reserved }, `what the jobs of ${plan.user} still hold`).to.deep.equal({ free: 0n, reserved: 0n });
  }
}

async function nothingIsPaidTwice({ world, requesters }: Run): Promise<void> {
  const { log } = world;
  const settled = log.named("BatchSettled").map(({ jobId, batch }) => `${jobId} ${batch}`);
  const paid = log.named("AssignmentPaid").map(({ jobId, batch, owner }) => `${jobId} ${batch} ${owner}`);
  expect(duplicatesIn([...settled, ...paid]), "batches that are paid twice").to.deep.equal([]);
  for (const { plan, user } of requesters) {
    const { address } = user.key;
    const posted = log.named("JobPosted").filter(({ requester }) => requester === address);
    const keys = posted.flatMap(({ jobId: id }) => [
      repostKey({ id }),
      ...posted.map((_, at) => checksKey({ id }, at)),
    ]);
    const children = new Set(keys.map((key) => saltOf(address, key)));
    const own = posted.filter(({ spec }) => !children.has(spec.salt));
    const isPaid = ({ jobId }) => settled.some((key) => key.startsWith(jobId));
    const what = `paid jobs of ${plan.user}, apart from checks and backups`;
    expect(own.filter(isPaid).length, what).to.be.at.most(plan.kind === "pipeline" ? 2 : 1);
  }
}

async function booksBalance({ world, requesters }: Run): Promise<void> {
  const { observer, log, workers } = world;
  const { market, registry } = await observer.solvency();
  expect([market.delta, registry.delta], "what market and registry hold beyond what they owe").to.deep.equal([0n, 0n]);
  for (const requester of requesters) {
    const what = `the wallet of ${requester.plan.user}, and what its jobs have paid`;
    expect(await requester.accountedFor(), what).to.equal(FUNDS);
  }
  const spent = sum([...log.named("BatchSettled"), ...log.named("BatchRefunded")].map(({ paid }) => paid));
  const earned = await Promise.all(
    workers.values().map(({ owner }) => getBalance(observer.client, { address: owner })),
  );
  expect(sum(earned) <= spent, `the workers' ${sum(earned)} wei are part of the ${spent} that were spent`).to.equal(
    true,
  );
}

async function honestWorkersKeepTheirStake({ world, outages }: Run): Promise<void> {
  for (const { name, misbehaviour } of world.plan.workers) {
    if (misbehaviour !== undefined || outages.hasAnySince([name, `rpc of ${name}`])) continue;
    const { stake } = await getAccount(world.observer.client, { owner: world.workers.get(name).owner });
    // Each worker has one stake for jobs with fraud proofs, and one for the others.
    expect(2n * STAKE - fromUnits(stake), `wei of stake lost by ${name}, which stayed online`).to.equal(0n);
  }
}

export function nothingHasCrashed({ world: { market } }: Pick<Run, "world">): void {
  const logs = readdirSync(market.folder, { recursive: true, encoding: "utf8" }).filter((name) =>
    name.endsWith(".log"),
  );
  const crashes = logs.flatMap((name) => {
    const [error] = /^Uncaught .*/m.exec(readFileSync(`${market.folder}/${name}`, "utf8")) ?? [];
    return error === undefined ? [] : [`${name}: ${error}`];
  });
  expect(crashes, "programs that have crashed").to.deep.equal([]);
}

export const RULES = [
  nothingHasCrashed,
  resultsAreRight,
  jobsHaveEnded,
  nothingIsPaidTwice,
  booksBalance,
  honestWorkersKeepTheirStake,
] as const;
