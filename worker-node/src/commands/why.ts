import { count, duration, pairs, roughCon } from "@conun/cli-kit/internal";
import { batchRange, type Client, describeError, getGasTariff, getMarketEvents, type Hex } from "@conun/sdk";
import { meteringOf } from "@conun/sdk/internal/pools";
import { isMemberAddress } from "@conun/sdk/node";
import { decodeExtension, isProvable, speedOfPrice } from "@conun/sdk/protocol";
import { Account } from "../chain/account.ts";
import { MarketView } from "../chain/market-view.ts";
import { type PoolFacts, readPoolFacts } from "../chain/pool-facts.ts";
import { resolversOf } from "../chain/resolvers.ts";
import { costBasisOf } from "../config/cost-basis.ts";
import { policyOf } from "../config/policy.ts";
import { readNodeRecord } from "../fleet/public/node-record.ts";
import { remembered } from "../remembered.ts";
import { ranOut } from "../services/status/left-open.ts";
import { accountObstacles, type Obstacle, obstaclesIn } from "../services/status/obstacles.ts";
import { cannotTell, type ProfitStatus, profitOf, waitsText } from "../services/status/profit.ts";
import { RefusalBook, type RefusalSummary } from "../services/work/refusal-book.ts";
import { refillText } from "../strategy/gas-supply.ts";
import { judgeReckoning } from "../strategy/loss.ts";
import { pickBatches } from "../strategy/pick.ts";
import { judgeJob, judgeMembership } from "../strategy/policy.ts";
import { countsCosts, loadOf, reckonFewest } from "../strategy/reckoning.ts";
import { type RefusalReason, refuse } from "../strategy/refusal.ts";
import { type CommandContext, reading } from "./context.ts";
import { insteadOfNewKey } from "./key-advice.ts";
import { labObstacles, labRefusal, speaksOfLab } from "./lab-shown.ts";
import { seatText } from "./seat-shown.ts";
import { absenceOf, diskObstacles, type LocalState, localState } from "./status.ts";

const WATCHES: Obstacle = {
  code: "watching",
  what: "It only verifies results and takes no work, so it needs gas but no stake.",
  todo: "conun-worker status shows what it verified; to work, stop it and run conun-worker start.",
};

/** Seconds for which a loss explains missing pay. */
const LATELY = 7 * 86_400;

/** A worker writes no report while it waits for its network. */
const duringOutage = (obstacle: Obstacle): Obstacle =>
  obstacle.code === "silent"
    ? { ...obstacle, todo: "Leave it running: it continues by itself when the network answers." }
    : obstacle;

/** Answers "why am I not getting work, or pay". */
export async function whyCommand(context: CommandContext): Promise<void> {
  const state = await localState(context);
  let obstacles = obstaclesOf(state, context);
  const live = state.running && !state.stuck && state.status !== undefined;
  const watches = live && state.status?.works === false;
  let refusals: readonly RefusalSummary[] = live && !watches ? (state.status?.refusals ?? []) : [];
  let profit = live && !watches ? state.status?.profit : undefined;
  if (!live && state.operator !== undefined) {
    // What the worker last wrote about the chain is outdated, and the chain is asked now.
    obstacles = obstacles.filter(({ code }) => !code.startsWith("chain-"));
    try {
      const now = await judgeNow(context, state.operator as Hex);
      ({ profit, refusals } = now);
      if (!state.status?.stakesOnDemand)
        obstacles.push(...accountObstacles({ ...now, works: true }, context.loaded.config.gas.min_balance));
    } catch (error) {
      const { code, message, hint } = describeError(error);
      if (code === "CHAIN_UNAVAILABLE") obstacles = obstacles.map(duringOutage);
      obstacles.push({ code: "chain-error", what: `The chain cannot be read: ${message}`, todo: hint });
    }
  }
  const blind = cannotTell(profit);
  if (blind !== undefined) obstacles.push(blind);
  const containers = live ? state.status?.containers : undefined;
  if (containers?.state === "unavailable") {
    const what = `Container jobs are declined. ${containers.cause}`;
    obstacles.push({ code: "containers-unavailable", what, todo: containers.fix });
  }
  const pay = payOf(state);
  if (watches) obstacles.push(WATCHES);
  const value = { running: state.running, live, obstacles, refusals, pay, profit, status: state.status };
  if (speaksOfLab(context, state.status))
    return context.out.result(value, labText(labObstacles(obstacles), refusals.map(labRefusal)));
  const late = state.status && ranOut(state.status, Date.now() / 1000 - LATELY);
  const waits = profit?.waits === undefined ? "" : `The worker ${waitsText(profit.waits)}.\n\n`;
  const text = waits + whyText(obstacles, refusals, pay, live);
  context.out.result(value, late === undefined ? text : `${late}.\n\n${text}`);
}

/** What is in the way, as far as the worker's own state tells. */
export function obstaclesOf(state: LocalState, context: CommandContext): Obstacle[] {
  const { running, operator, seat, status } = state;
  const found = diskObstacles(state, context.loaded.stateDir);
  const node = operator === undefined ? readNodeRecord(context.loaded.stateDir) : undefined;
  if (operator === undefined && seat !== undefined) {
    found.push({
      code: "seat",
      what: seatText(seat, context.loaded.stateDir),
      todo: isMemberAddress(seat.hub)
        ? "Its coordinator hands out the tasks. For the pay so far: conun-worker earnings"
        : "The fleet coordinator gets the work and the pay: run conun-worker why there.",
    });
  } else if (node !== undefined) {
    found.push({ code: "off", what: "The public node is not running.", todo: `conun-worker join ${node.terms.url}` });
  } else if (operator === undefined) {
    const todo = insteadOfNewKey(context.loaded) ?? "conun-worker init";
    found.push({ code: "no-key", what: "There is no operator key.", todo });
  } else {
    const absence = absenceOf(state);
    if (absence !== undefined) found.push(absence);
  }
  // On a full disk, the status is an old one.
  if (status === undefined || !running || state.hasFullDisk) return found;
  if (status.finishing) {
    const what = "The worker takes no new work, so that this machine can be switched off.";
    found.push({ code: "finishing", what, todo: "conun-worker resume" });
  }
  return [...found, ...obstaclesIn(status, context.loaded.config.gas.min_balance)];
}

/** Judges the jobs on chain as a worker would, as far as that goes without fetching anything. */
async function judgeNow(context: CommandContext, operator: Hex): Promise<Judged> {
  return reading(context, async (client) => {
    const view = new MarketView(operator, client.deployment.asksInTurn);
    const fromBlock = client.deployment.block;
    for await (const { events, toBlock } of getMarketEvents(client, { fromBlock, signal: context.signal })) {
      view.apply(events, toBlock, undefined);
    }
    return summaryOf(context, client, view, operator);
  });
}

interface Judged {
  readonly profit: ProfitStatus;
  readonly refusals: readonly RefusalSummary[];
  readonly owner: string | undefined;
  readonly gas: bigint;
  readonly refill: string | undefined;
}

async function summaryOf(
  { loaded, signal }: CommandContext,
  client: Client,
  view: MarketView,
  operator: Hex,
): Promise<Judged> {
  const resolvers = resolversOf(loaded.config.accept.resolvers, client.deployment);
  const account = new Account(client, operator, resolvers);
  const { owner, gas } = await account.refresh(signal);
  const policy = policyOf(loaded.config, resolvers);
  const now = (await client.provider.getBlock("latest"))?.timestamp ?? 0;
  const basis = costBasisOf(loaded.config, client);
  const tariff = basis.coinsPerCon === undefined ? undefined : await getGasTariff(client, basis.coinsPerCon);
  const book = new RefusalBook();
  const pools = new Map<number, Promise<PoolFacts>>();
  for (const job of view.jobs) {
    const { providerFee } = await account.terms(job.spec);
    const { pool } = decodeExtension(job.spec);
    if (pool !== 0) view.annotate(job.id, await remembered(pools, pool, () => readPoolFacts(client, pool, signal)));
    const own = judgeJob(job, policy, { now, stepPrice: job.spec.maxStepPrice, providerFee });
    const refusal = judgeMembership(job, owner) ?? own;
    const self = account.for(job.spec)?.self;
    if (refusal !== undefined || self === undefined) {
      const { resolver } = job.spec;
      const missing = isProvable(job.spec) ? refuse("no-resolver-stake", resolver) : refuse("no-stake", "none");
      book.refused(job.id, refusal ?? missing);
      continue;
    }
    const { picks, skipped } = pickBatches(job, self, { want: 1, cursor: 0n, busy: new Set(), now });
    const [reason] = Object.keys(skipped) as RefusalReason[];
    // At best: its tasks take all the steps that they may, on an ordinary core.
    const { spec } = job;
    const metering = meteringOf(spec, undefined);
    const task = {
      steps: spec.limits.steps,
      seconds: Number(spec.limits.steps) / (metering?.stepsPerSecond ?? speedOfPrice(spec.maxStepPrice)),
    };
    const load = loadOf(batchRange(spec, 0n).count, task, spec.maxStepPrice);
    const best = reckonFewest({ spec, providerFee, claimsFirst: false }, load, basis, tariff);
    const loss = countsCosts(basis) ? judgeReckoning(best) : undefined;
    if (picks.length === 0 && reason !== undefined)
      book.refused(job.id, refuse(reason, count(skipped[reason] ?? 0, "batch", "batches")));
    else if (loss !== undefined) book.refused(job.id, loss);
    else book.accepted(job.id, {});
  }
  const refill = client.deployment.exchange === undefined ? undefined : refillText(operator);
  return { profit: profitOf(basis), refusals: book.summary(), owner, gas, refill };
}

interface Pay {
  readonly waiting: readonly { readonly what: string; readonly batches: number; readonly nextAt: number | undefined }[];
  readonly credit: bigint;
}

function payOf({ status }: LocalState): Pay {
  const commitments = status?.commitments ?? [];
  const reasons = [...new Set(commitments.map(({ why }) => why))];
  const waiting = reasons.map((what) => {
    const some = commitments.filter(({ why }) => why === what);
    const times = some.flatMap(({ at }) => (at === undefined ? [] : [at]));
    return { what, batches: some.length, nextAt: times.length === 0 ? undefined : Math.min(...times) };
  });
  return { waiting, credit: BigInt(status?.account.credit ?? 0) };
}

function headingOf({ code }: Obstacle): string {
  if (code === "seat") return "Status:";
  return ["endpoint-logs", "no-prices", "containers-unavailable"].includes(code) ? "Warnings:" : "Blocking all work:";
}

const obstacleTexts = (obstacles: readonly Obstacle[]): string[] =>
  [...Map.groupBy(obstacles, headingOf)].map(([heading, some]) =>
    [heading, ...some.map(({ what, todo }) => `  ${what}\n    -> ${todo}`)].join("\n"),
  );

function labText(obstacles: readonly Obstacle[], refusals: readonly RefusalSummary[]): string {
  const refused = ["Jobs and batches that are not worked on:", ...refusals.map(refusalText)].join("\n");
  const parts = [...obstacleTexts(obstacles), ...(refusals.length === 0 ? [] : [refused])];
  return parts.join("\n\n") || "No job is held back: none is waiting, or all are worked on.";
}

function whyText(obstacles: readonly Obstacle[], refusals: readonly RefusalSummary[], pay: Pay, live: boolean): string {
  const parts = obstacleTexts(obstacles);
  const from = live ? "as the worker sees it now" : "based on the chain alone; a running worker knows more";
  if (refusals.length === 0 && obstacles.length === 0)
    parts.push("No job is held back: there is none on the market, or all are worked on.");
  if (refusals.length > 0)
    parts.push([`Jobs and batches that are not worked on (${from}):`, ...refusals.map(refusalText)].join("\n"));
  const waits = pay.waiting.map(({ what, batches, nextAt }): [string, string] => {
    const left = (nextAt ?? 0) - Date.now() / 1000;
    const when = nextAt === undefined ? "" : left < 1 ? ", due now" : `, next in ${duration(left)}`;
    return [`  ${what}`, `${count(batches, "batch", "batches")}${when}`];
  });
  if (waits.length > 0) parts.push(`Pending pay:\n${pairs(waits)}`);
  if (pay.credit > 0n) {
    parts.push(
      `${roughCon(pay.credit)} are credited and are withdrawn when \`pay.withdraw_above\` is reached and gas costs at most 1% of the amount.`,
    );
  }
  return parts.join("\n\n");
}

function refusalText({ reason, meaning, jobs, batches, examples }: RefusalSummary): string {
  const counts = [jobs > 0 ? count(jobs, "job") : "", batches > 0 ? count(batches, "batch", "batches") : ""].filter(
    (part) => part !== "",
  );
  const lines = examples.map(({ job, detail }) => `      ${job.slice(0, 12)}..  ${detail}`);
  return [`  ${reason}: ${counts.join(", ")}`, `    ${meaning}`, ...lines].join("\n");
}
