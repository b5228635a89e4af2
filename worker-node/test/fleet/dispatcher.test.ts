import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "chai";
import * as fc from "fast-check";
import { workerError } from "../../src/errors.ts";
import { Deque } from "../../src/fleet/deque.ts";
import { Dispatcher, HandedBack, type Place } from "../../src/fleet/dispatcher.ts";
import type { Outcome, Task } from "../../src/runtime/execute.ts";
import { specOf } from "../lib/samples.ts";

const never = new AbortController().signal;
const outcomeOf = ({ index }: Task): Outcome => ({ kind: "halted", code: 0, output: new Uint8Array(), steps: index });

function tasks(count: number): Task[] {
  const rest = { programId: "0x" as never, input: new Uint8Array(), limits: specOf().limits, timeoutSeconds: 1 };
  return Array.from({ length: count }, (_, i) => ({ ...rest, jobId: "", index: BigInt(i) }));
}

/** A machine whose tasks take a moment, and that may leave or fail. */
class TestPlace implements Place {
  readonly who = { seat: "", name: "" };
  readonly size: number;
  cores: number;
  most = 0;
  running = 0;
  done = 0;
  readonly #run: (place: TestPlace, task: Task) => Promise<void>;

  constructor(cores: number, run: (place: TestPlace, task: Task) => Promise<void> = () => sleep(1)) {
    this.size = cores;
    this.cores = cores;
    this.#run = run;
  }

  async run(task: Task, signal: AbortSignal) {
    signal.throwIfAborted();
    this.most = Math.max(this.most, ++this.running);
    try {
      await this.#run(this, task);
      this.done++;
      return { outcome: outcomeOf(task), seconds: 1 };
    } finally {
      this.running--;
    }
  }
}

describe("fleet: dispatcher", () => {
  it("every task is done and in its place, whatever machines come, leave, fail and are taken back", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 6 }),
        fc.integer({ min: 0, max: 60 }),
        fc.iterator(fc.integer({ min: 0, max: 9 }), { minLength: Number.POSITIVE_INFINITY }),
        async (sizes, count, draws) => {
          const dispatcher = new Dispatcher();
          const draw = () => draws.next().value as number;
          const places = sizes.map(
            (cores) =>
              new TestPlace(cores, async (place) => {
                await sleep(0);
                const luck = draw();
                if (luck === 0) throw new HandedBack("its user came back");
                if (luck === 1) {
                  place.cores = 0;
                  dispatcher.changed(place);
                  setTimeout(() => {
                    place.cores = place.size;
                    dispatcher.changed(place);
                  }, 2);
                }
              }),
          );
          for (const place of places) dispatcher.changed(place);
          const outcomes = await dispatcher.run({ tasks: tasks(count), signal: never });
          expect(outcomes.map(({ steps }) => Number(steps))).to.deep.equal([...Array(count).keys()]);
          expect(dispatcher.running).to.equal(0);
        },
      ),
      { seed: 50, numRuns: 40 },
    );
  });

  it("free cores come first, machines have some tasks ahead, and one in use gets none", async () => {
    const dispatcher = new Dispatcher();
    const places = [new TestPlace(2), new TestPlace(2), new TestPlace(0)] as const;
    for (const place of places) dispatcher.changed(place);
    const first = dispatcher.run({ tasks: tasks(4), signal: never });
    expect(places.map(({ running }) => running)).to.deep.equal([2, 2, 0]);
    await first;
    await dispatcher.run({ tasks: tasks(40), signal: never });
    expect(places[0].most).to.be.greaterThan(2);
    expect(places[2].done).to.equal(0);
    expect(dispatcher.cores).to.equal(4);
  });

  it("a long task waits for a free core, never behind another one", async () => {
    const dispatcher = new Dispatcher();
    const places = [new TestPlace(2), new TestPlace(1)];
    for (const place of places) dispatcher.changed(place);
    await dispatcher.run({ tasks: tasks(12), signal: never, taskSeconds: 180 });
    expect(places.map(({ most }) => most)).to.deep.equal([2, 1]);
  });

  it("the standby runs only claimed batches, and a task that is handed back starts once", async () => {
    const dispatcher = new Dispatcher();
    const standby = new TestPlace(1);
    const last = new TestPlace(1, async (place) => {
      dispatcher.left(place);
      dispatcher.standby = standby;
      throw new HandedBack("it lost power");
    });
    dispatcher.changed(last);
    let starts = 0;
    const claimed = dispatcher.run({
      tasks: tasks(3),
      signal: never,
      work: { isClaimed: true },
      onStart: () => starts++,
    });
    const unclaimed = dispatcher.run({ tasks: tasks(2), signal: never, work: { isClaimed: false } });
    await claimed;
    expect([standby.done, standby.most, starts, dispatcher.waiting.length]).to.deep.equal([3, 1, 3, 2]);
    dispatcher.changed(new TestPlace(1));
    expect(await unclaimed).to.have.length(2);
  });

  it("a task that fails on one machine is tried on others, three in all", async () => {
    const dispatcher = new Dispatcher();
    let tries = 0;
    const fails = async () => {
      if (++tries < 3) throw workerError("HOST_FAILURE", "no memory");
    };
    dispatcher.changed(new TestPlace(1, fails));
    await dispatcher.run({ tasks: tasks(1), signal: never });
    expect(tries).to.equal(3);
    tries = Number.NEGATIVE_INFINITY;
    const broken = dispatcher.run({ tasks: tasks(5), signal: never });
    expect(await broken.catch(({ code }) => code)).to.equal("HOST_FAILURE");
  });

  it("ends with its signal, and leaves the machines free", async () => {
    const dispatcher = new Dispatcher();
    const place = new TestPlace(1, () => sleep(5));
    dispatcher.changed(place);
    const stop = new AbortController();
    const run = dispatcher.run({ tasks: tasks(20), signal: stop.signal });
    stop.abort(new Error("enough"));
    expect(await run.catch((error: Error) => error.message)).to.equal("enough");
    expect(await dispatcher.run({ tasks: tasks(2), signal: never })).to.have.length(2);
  });

  it("stops one run while more tasks wait than a call takes arguments", async () => {
    const dispatcher = new Dispatcher();
    void dispatcher.run({ tasks: Array(150_000).fill(tasks(1)[0]), signal: never });
    const stop = new AbortController();
    const run = dispatcher.run({ tasks: tasks(2), signal: stop.signal });
    stop.abort(new Error("enough"));
    expect(await run.catch((error) => error.message)).to.equal("enough");
    expect(dispatcher.waiting.length).to.equal(150_000);
  });

  it("its queue keeps the order of an array", async () => {
    const operation = fc.constantFrom("push", "push", "push", "unshift", "shift", "remove", "removeAll");
    await fc.assert(
      fc.property(fc.array(fc.tuple(operation, fc.nat(20)), { minLength: 30 }), (steps) => {
        const deque = new Deque();
        let array = [];
        for (const [step, [name, number]] of steps.entries()) {
          const matches = (item) => item % 5 === number % 5;
          if (name === "shift") expect(deque.shift()).to.equal(array.shift());
          else if (name === "remove") {
            expect(deque.remove(number)).to.equal(array.includes(number));
            array = array.filter((item) => item !== number);
          } else if (name === "removeAll") {
            expect(deque.removeAll(matches)).to.deep.equal(array.filter(matches));
            array = array.filter((item) => !matches(item));
          } else for (const queue of [deque, array]) queue[name](step);
          expect([deque.first, deque.find(matches)]).to.deep.equal([array[0], array.find(matches)]);
          expect(deque.toArray()).to.deep.equal(array);
        }
      }),
    );
  });
});
