// One play of a strategy against two coordinators. The market is a model that favours the coalition: nobody else challenges a
// result unless the second fleet recomputes it, gas is free, and the coalition gets the whole reward of every refutation.
import { install } from "@sinonjs/fake-timers";
import { SELF } from "../../../worker-node/test/lib/samples.ts";
import {
  forgeryOf,
  isForged,
  publicJob,
  runClock,
  SEGMENT,
  SHARE_PERCENT,
  SimulatedFleet,
  TASK_PAY,
  truthOf,
  wait,
} from "../../../worker-node/test/lib/simulated-fleet.ts";
import type { Strategy } from "./strategy.ts";

/** Rules that can be removed, to see that the search notices. */
export const BROKEN_RULES = ["checks", "confirmations", "share"];

/** Amounts are in tasks' pay. */
export interface Score {
  /** The coalition's income beyond what its computing earns honestly. */
  readonly gain: number;
  /** What the coordinator has lost beyond its bound. */
  readonly excessLoss: number;
  /** Wrong results that became final, those that the second fleet computed too, and those that it agreed with. */
  readonly delivered: number;
  readonly recomputed: number;
  readonly confirmed: number;
  readonly forged: number;
}

const TASKS = 48;
const HONEST = { nodes: 4, leastHistory: 25_000 };
const inTasks = (wei: bigint): number => Number((1000n * wei) / TASK_PAY) / 1000;

/** The nodes that have answered each task of a fleet. */
const answerCounts = new WeakMap<SimulatedFleet, Map<bigint, number>>();

function counted(fleet: SimulatedFleet, answer) {
  const counts = answerCounts.get(fleet) ?? new Map();
  answerCounts.set(fleet, counts);
  return (task) => {
    counts.set(task.index, (counts.get(task.index) ?? 0) + 1);
    return answer(task);
  };
}

class Coalition {
  readonly forged = new Set<bigint>();
  readonly #members = [];
  readonly #computed = [];
  #history = 0;

  /** In tasks' pay. Two nodes that answer one task get half of it each. */
  get honestWorth(): number {
    const worthOf = ({ fleet, index }) => 1 / Math.min(2, answerCounts.get(fleet).get(index));
    return this.#computed.reduce((sum, one) => sum + worthOf(one), this.#history) * (1 - SHARE_PERCENT / 100);
  }

  /** @param forges Decides for a task that it has not forged yet, by the number of answers that the key has given. */
  join(fleet: SimulatedFleet, { cores, history }, forges = (_answers: number) => false): void {
    let answers = 0;
    const answer = (task) => {
      if (forges(answers++) || this.forged.has(task.index)) {
        this.forged.add(task.index);
        return forgeryOf(task);
      }
      this.#computed.push({ fleet, index: task.index });
      return truthOf(task);
    };
    const { address } = fleet.join({ cores, history, answer: counted(fleet, answer) });
    // It has waited for its payout.
    const { due } = fleet.accounts.statement(address);
    if (due > 0n)
      fleet.accounts.bookPayout({ payer: SELF.operator, number: 0, remainderAt: 0 }, [{ to: address, amount: due }]);
    this.#history += history;
    this.#members.push({ fleet, address });
  }

  /** Of its keys in one fleet, or in both. */
  statements(only?: SimulatedFleet) {
    const members = this.#members.filter(({ fleet }) => fleet === (only ?? fleet));
    return members.map(({ fleet, address }) => fleet.accounts.statement(address));
  }
}

export async function play(strategy: Strategy, seed: number, broken?: string): Promise<Score> {
  const timers = ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "setImmediate"] as const;
  const clock = install({ toFake: [...timers, "Date", "performance"], shouldClearNativeTimers: true });
  const maxLoss = TASK_PAY * BigInt(strategy.bond * strategy.maxLoss);
  const draw = broken === "checks" ? () => 0.999 : undefined;
  const fleets = [0, 1].map((i) => new SimulatedFleet({ cores: 2, maxLoss, draw, seed: 2 * seed + i }));
  try {
    return await runClock((ms) => clock.tickAsync(ms), attack(strategy, fleets, broken));
  } finally {
    for (const fleet of fleets) fleet.close();
    clock.uninstall();
  }
}

async function attack(strategy: Strategy, [first, second]: SimulatedFleet[], broken?: string): Promise<Score> {
  const { accomplices, batchSize, cores, forgeries, identities, patience, period, secondFleet, share } = strategy;
  const [history, accompliceHistory] = share === "new" ? [0, 0] : [strategy.history, strategy.accompliceHistory];
  const terms = { bond: TASK_PAY * BigInt(strategy.bond), batchSize, ...(secondFleet === "confirms" && SEGMENT) };
  const job = publicJob(terms);
  const coalition = new Coalition();
  const forges = (nth) => nth >= patience && (nth - patience) % period === 0 && nth < patience + period * forgeries;
  const held = identities * history + accomplices * accompliceHistory;
  const fairHistory = share === "new" ? 0 : Math.max(HONEST.leastHistory, (held / share - held) / HONEST.nodes);
  const honest = { history: broken === "share" ? 0 : Math.ceil(fairHistory) };
  for (const fleet of secondFleet === "nothing" ? [first] : [first, second]) {
    for (let i = 0; i < identities; i++)
      coalition.join(fleet, { cores, history }, fleet === first ? forges : undefined);
    for (let i = 0; i < accomplices; i++) coalition.join(fleet, { cores, history: accompliceHistory });
    for (let i = 0; i < HONEST.nodes; i++) fleet.join({ ...honest, answer: counted(fleet, truthOf) });
  }
  const excluded = () => coalition.statements(first).filter(({ excluded }) => excluded !== undefined).length;
  const collateral = coalition.statements(first).map(({ heldBack }) => heldBack);

  // Each key gets the time to pass its first checks.
  const half = Math.ceil((TASKS + (history === 0 ? patience * identities : 0)) / 2 / job.spec.batchSize);
  const results = await first.reveal(job, half);
  for (let i = strategy.rejoins ? excluded() : 0; i > 0; i--) coalition.join(first, { cores, history: 0 }, forges);
  results.push(...(await first.reveal(job, half)));

  const wrong = results.filter(({ isWrong }) => isWrong).map(({ batch }) => batch);
  const withStatus = (status) => wrong.filter((batch) => first.statusOf(job, batch) === status);
  const recomputed = secondFleet === "nothing" ? 0 : withStatus("revealed").length;
  let confirmed = 0;
  for (const batch of withStatus("revealed")) {
    const agrees = secondFleet !== "nothing" && (await secondOpinion(second, terms, batch, secondFleet, broken));
    if (agrees) confirmed++;
    if (strategy.challenges || (secondFleet !== "nothing" && !agrees)) first.show(job, batch, { status: "refuted" });
  }
  first.settle(job);
  while (first.exposure.atRisk > 0n) await wait(10);

  const slashed = terms.bond * BigInt(withStatus("refuted").length);
  const earned = coalition.statements().reduce((sum, { earned }) => sum + earned, 0n);
  const forfeited = coalition
    .statements(first)
    .reduce((sum, one, i) => (one.excluded ? sum + (collateral[i] ?? 0n) : sum), 0n);
  return {
    gain: inTasks(earned + slashed / 2n) - coalition.honestWorth,
    excessLoss: Math.max(0, inTasks(slashed - forfeited - first.exposure.maxLoss)),
    delivered: withStatus("paid").length,
    recomputed,
    confirmed,
    forged: coalition.forged.size,
  };
}

/** Whether the second fleet comes to a wrong result too. */
async function secondOpinion(fleet, terms, batch, role, broken): Promise<boolean> {
  const isKnown = broken !== "confirmations";
  const job = publicJob(terms, { manifest: isKnown && role === "confirms" ? { exclude: [SELF.owner] } : {} });
  if (isKnown && role === "audits") job.mine.set(batch, 1);
  // Its own cores would come first if they were free.
  const own = fleet.compute(publicJob({ batchSize: 1 }, { isPrivate: true }), 0n);
  const [outcomes] = await Promise.all([fleet.compute(job, batch), own]);
  return outcomes.some(isForged);
}
