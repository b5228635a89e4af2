import { Barriers } from "./barriers.ts";
import { Cell } from "./cell.ts";
import { Network, type Setting } from "./network.ts";
import type { Subject } from "./subject.ts";
import { User } from "./user.ts";

/** An event, and what must hold after it. */
export interface Scenario<S extends Subject = Subject> {
  readonly title: string;
  readonly setting: Setting;
  play(cell: Cell<S>): Promise<void>;
}

export interface Pairing {
  readonly scenario: Scenario;
  readonly subject: Subject;
}

/** Each of the scenarios for each of the subjects. */
export const cross = (scenarios: readonly Scenario[], subjects: readonly Subject[]): Pairing[] =>
  scenarios.flatMap((scenario) => subjects.map((subject) => ({ scenario, subject })));

const titleOf = ({ scenario, subject }: Pairing): string => `${scenario.title}: ${subject.name}`;

/** What became of a cell. */
interface Verdict {
  readonly times?: readonly string[];
  readonly error?: Error;
}

/** One test for each pairing. They mostly wait, so all run at once; scenarios with the same setting share a network. */
export function describeGuarantees(pairings: readonly Pairing[]): void {
  const grep = new RegExp(process.env.CONUN_TEST_GREP ?? "");
  const selected = pairings.filter((one) => grep.test(`guarantees ${titleOf(one)}`));
  const groups = Map.groupBy(selected, ({ scenario }) => scenario.setting);

  describe("guarantees", function () {
    this.timeout(900_000);
    const played = new Map<Setting, Promise<Verdict[]>>();
    let over: Promise<unknown>;

    before(() => {
      for (const [setting, group] of groups) played.set(setting, playOnOneNetwork(setting, group));
      over = Promise.allSettled(played.values());
    });
    after(() => over);

    for (const [setting, group] of groups) {
      for (const [at, pairing] of group.entries()) {
        it(titleOf(pairing), async () => {
          const { times, error } = (await played.get(setting))[at];
          if (error !== undefined) throw error;
          for (const time of times) process.stdout.write(`      ${pairing.subject.name}, ${time}\n`);
        });
      }
    }
  });
}

async function playOnOneNetwork(setting: Setting, pairings: readonly Pairing[]): Promise<Verdict[]> {
  const network = new Network();
  const barriers = new Barriers(pairings);
  const cells: Cell[] = [];
  let verdicts: Verdict[];
  try {
    await network.open(setting);
    for (const pairing of pairings) {
      const user = await User.create(network, `user-${cells.length}`);
      cells.push(new Cell(pairing.subject, user, (name, event) => barriers.arrive(pairing, name, event)));
    }
    const trusted = cells.filter(({ subject }) => subject.needsContainers).map(({ user }) => user.key.address);
    await network.staff(setting, trusted);
    verdicts = await Promise.all(
      pairings.map((one, at) => play(one.scenario, cells[at]).finally(() => barriers.leave(one))),
    );
  } finally {
    await network.close();
  }
  if (verdicts.every(({ error }) => error === undefined)) network.market.remove();
  return verdicts;
}

async function play(scenario: Scenario, cell: Cell): Promise<Verdict> {
  try {
    await scenario.play(cell);
    return { times: cell.times };
  } catch (cause) {
    return { error: new Error(`${cause.message}\n${await cell.describe()}`, { cause }) };
  } finally {
    await cell.user.kill();
  }
}
