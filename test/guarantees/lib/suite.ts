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

/** One test for each pairing. Those whose scenarios share a setting run at once, on one network. */
export function describeGuarantees(pairings: readonly Pairing[]): void {
  const grep = new RegExp(process.env.CONUN_TEST_GREP ?? "");
  const selected = pairings.filter((one) => grep.test(`guarantees ${titleOf(one)}`));
  for (const [setting, group] of Map.groupBy(selected, ({ scenario }) => scenario.setting))
    describeGroup(setting, group);
}

function describeGroup(setting: Setting, pairings: readonly Pairing[]): void {
  describe("guarantees", function () {
    this.timeout(900_000);
    const network = new Network();
    const barriers = new Barriers(pairings);
    const cells: Cell[] = [];
    let plays: Promise<void>[] = [];
    let hasFailed = false;

    async function play(pairing: Pairing, cell: Cell): Promise<void> {
      try {
        await pairing.scenario.play(cell);
      } catch (cause) {
        hasFailed = true;
        throw new Error(`${cause.message}\n${await cell.describe()}`, { cause });
      } finally {
        barriers.leave(pairing);
        await cell.user.kill();
      }
    }

    before(async () => {
      await network.open(setting);
      for (const pairing of pairings) {
        const user = await User.create(network, `user-${cells.length}`);
        cells.push(new Cell(pairing.subject, user, (name, event) => barriers.arrive(pairing, name, event)));
      }
      const trusted = cells.filter(({ subject }) => subject.needsContainers).map(({ user }) => user.key.address);
      await network.staff(setting, trusted);
      plays = pairings.map((pairing, at) => play(pairing, cells[at]));
      // Each failure is reported by its own test.
      void Promise.allSettled(plays);
    });

    after(async () => {
      await Promise.all(cells.map(({ user }) => user.kill()));
      await network.close();
      if (!hasFailed) network.market?.remove();
    });

    for (const [at, pairing] of pairings.entries()) {
      it(titleOf(pairing), async () => {
        await plays[at];
        for (const time of cells[at].times) process.stdout.write(`      ${pairing.subject.name}, ${time}\n`);
      });
    }
  });
}
