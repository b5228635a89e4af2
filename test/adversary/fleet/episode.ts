// One play of a strategy against two coordinators. The market is a model that favours the coalition: nobody else challenges a
// result unless the second fleet recomputes it, gas is free, and the coalition gets the whole reward of every refutation.
import { install } from "@sinonjs/fake-timers";
import { assignmentOf, batchOf, SELF } from "../../../worker-node/test/lib/samples.ts";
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
export const BROKEN_RULES = ["checks", "confirmations"];

/** Amounts are in tasks' pay. */
export interface Score {
  /** The coalition's income beyond what its computing earns honestly. */
  readonly gain: number;
  /** What the coordinator has lost beyond its bound. */
  readonly excessLoss: number;
  /** Wrong results that became final, and those of them that the second fleet agreed with. */
  readonly delivered: number;
  readonly confirmed: number;
  readonly forged: number;
}

const TASKS = 48;
const inTasks = (wei: bigint): number => Number((1000n * wei) / TASK_PAY) / 1000;

class Coalition {
  computed = 0;
  readonly forged = new Set<bigint>();
  readonly #members = [];

  /** @param forges Decides for a task, and the number of answers that the key has given. */
  join(fleet: SimulatedFleet, history: number, forges: (index: bigint, answers: number) => boolean): void {
    let answers = 0;
    const answer = (task) => {
      if (forges(task.index, answers++)) {
        this.forged.add(task.index);
        return forgeryOf(task);
      }
      this.computed++;
      return truthOf(task);
    };
    const { address } = fleet.join({ history, answer });
    // It has waited for its payout.
    const { due } = fleet.accounts.statement(address);
    if (due > 0n)
      fleet.accounts.bookPayout({ payer: SELF.operator, number: 0, remainderAt: 0 }, [{ to: address, amount: due }]);
    this.computed += history;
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
  const { batchSize, forgeries, history, identities, patience, period, secondFleet } = strategy;
  const terms = { bond: TASK_PAY * BigInt(strategy.bond), batchSize, ...(secondFleet === "confirms" && SEGMENT) };
  const job = publicJob(terms);
  const coalition = new Coalition();
  const forges = (_, nth) => nth >= patience && (nth - patience) % period === 0 && nth < patience + period * forgeries;
  for (let i = 0; i < identities; i++) {
    coalition.join(first, history, forges);
    if (secondFleet !== "nothing") coalition.join(second, history, (index) => coalition.forged.has(index));
  }
  const excluded = () => coalition.statements(first).filter(({ excluded }) => excluded !== undefined).length;
  const collateral = coalition.statements(first).map(({ heldBack }) => heldBack);
  first.join({ history: 100_000 });

  const half = TASKS / 2 / job.spec.batchSize;
  const results = await first.reveal(job, half);
  for (let i = strategy.rejoins ? excluded() : 0; i > 0; i--) coalition.join(first, 0, forges);
  results.push(...(await first.reveal(job, half)));

  const wrong = results.filter(({ isWrong }) => isWrong).map(({ batch }) => batch);
  const withStatus = (status) => wrong.filter((batch) => first.statusOf(job, batch) === status);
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
    gain: inTasks(earned + slashed / 2n) - coalition.computed * (1 - SHARE_PERCENT / 100),
    excessLoss: Math.max(0, inTasks(slashed - forfeited - first.exposure.maxLoss)),
    delivered: withStatus("paid").length,
    confirmed,
    forged: coalition.forged.size,
  };
}

/** Whether the second fleet comes to a wrong result too. */
async function secondOpinion(fleet, terms, batch, role, broken): Promise<boolean> {
  const isKnown = broken !== "confirmations";
  const job = publicJob(terms, { manifest: isKnown && role === "confirms" ? { exclude: [SELF.owner] } : {} });
  if (isKnown && role === "audits") job.batches.set(batch, batchOf([assignmentOf()], { batch }));
  return (await fleet.compute(job, batch)).some(isForged);
}
