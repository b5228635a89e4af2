// A lab on a virtual clock: the real scheduler, database and sessions, with queues in place of sockets.
import { JobSession, MachineSession } from "@conun/sdk/internal/scheduler";
import { Database } from "../../src/scheduler/database.ts";
import { Scheduler } from "../../src/scheduler/scheduler.ts";
import { TaskTable } from "../../src/scheduler/table.ts";

export const HOUR_MICROS = 3_600e6;
const SAVE_MS = 600_000;
const NOTHING = new Uint8Array(0);

/** The simulated program takes as many milliseconds as its input says, and returns its job's name with its input. */
export const outputOf = (name, input) => `${name}: ${input}`;

class Machine {
  running = new Set();
  isOffline = false;
  isFrozen = false;
  /** Whether its tasks store a checkpoint at their start and after each ten minutes, and continue from it. */
  isSaved = false;
  /** Replaces the outcome of each task. */
  alter = (outcome) => outcome;

  constructor(lab, name, offer) {
    Object.assign(this, { lab, identity: { role: "machine", name }, offer });
    this.restart();
  }

  restart() {
    this.lab.cut(this);
    this.running.clear();
    const run = (task, done) => {
      const input = Buffer.from(task.input).toString();
      const job = Buffer.from(task.job.description).toString();
      const outcome = { code: 0, output: Buffer.from(outputOf(job, input)) };
      const running = { ...task, job, outcome, done, startedAt: this.lab.now };
      const name = `${job} ${task.index}`;
      const earlierMs = this.lab.savedMs.get(name) ?? 0;
      running.endsAt = this.lab.now + Number.parseFloat(input) - earlierMs;
      this.running.add(running);
      const { index, isRepeated } = task;
      this.lab.starts.push({ job, index, isRepeated, machine: this.identity.name, at: this.lab.now });
      const needsOf = (one) => (one.isBackground ? { ...one, threads: 0, backgroundThreads: one.threads } : one);
      for (const [resource, offered] of Object.entries(this.offer)) {
        const used = [...this.running].reduce((sum, one) => sum + (needsOf(one)[resource] ?? 0), 0);
        if (used > offered) throw new Error(`${this.identity.name} uses ${used} ${resource}.`);
      }
      const progress = () => {
        const ms = this.lab.now - running.startedAt;
        const savedMs = earlierMs + ms - (ms % SAVE_MS);
        if (this.isSaved && !this.isOffline) this.lab.savedMs.set(name, savedMs);
        return { micros: 1000 * ms, savedSeconds: this.isSaved ? savedMs / 1000 : undefined };
      };
      return { stop: () => Object.assign(running, { endsAt: 0, outcome: undefined }), progress };
    };
    this.session = new MachineSession({ offer: this.offer, run, now: () => this.lab.now });
  }

  work() {
    if (this.isFrozen) return;
    for (const running of [...this.running].filter(({ endsAt }) => endsAt <= this.lab.now)) {
      this.running.delete(running);
      const micros = 1000 * (this.lab.now - running.startedAt);
      running.done(running.outcome && this.alter({ ...running.outcome, micros }));
    }
    this.session.tick();
  }
}

class Client {
  tasks = [];
  results = [];
  withdrawn = new Set();
  isOffline = false;

  constructor(lab, user, name, settings) {
    Object.assign(this, { lab, identity: { role: "client", name: user }, name, settings });
    this.restart();
  }

  /** Goes on as a new process does, from the counts that the last one saved. */
  restart() {
    this.lab.cut(this);
    const accepted = this.session?.accepted ?? 0;
    this.outcome = undefined;
    this.session = new JobSession({
      ...this.settings,
      name: this.name,
      description: Buffer.from(this.name),
      accepted,
      fetched: this.results.length,
      onResult: (result, output) =>
        this.results.push({ ...result, output: `${Buffer.from(output)}`, at: this.lab.now }),
      onBlocked: (obstacle, detail) => Object.assign(this, { obstacle, detail }),
      onEnd: (outcome) => Object.assign(this, { outcome }),
    });
    for (const { input, resources } of this.tasks.slice(accepted)) this.session.submit(Buffer.from(input), resources);
    for (const index of this.withdrawn) this.withdraw(index);
    if (this.ending !== undefined) this.session[this.ending]();
  }

  submit(count, ms, { threads = 1, memoryMib = 1, gpus = 0, seconds = 4 * 3_600, padding = 0, ...settings } = {}) {
    for (let done = 0; done < count; done++) {
      const task = {
        input: `${ms} ms, task ${this.tasks.length}${" ".repeat(padding)}`,
        resources: { threads, memoryMib, gpus, seconds, ...settings },
      };
      this.tasks.push(task);
      this.session.submit(Buffer.from(task.input), task.resources);
    }
    return this;
  }

  withdraw(index) {
    if (index >= this.tasks.length || this.results.some((result) => result.index === index)) return;
    this.withdrawn.add(index);
    this.session.withdraw(index);
  }

  /** @param how `end` or `cancel`. */
  finish(how = "end") {
    this.ending = how;
    this.session[how]();
    return this;
  }
}

/** Gets the results of a job that another client has submitted. */
class Reader {
  results = [];

  constructor(identity, { identity: { name: user }, name }) {
    this.identity = { role: "client", ...identity };
    this.session = new JobSession({
      user,
      name,
      onResult: (result, output) => this.results.push({ ...result, output: `${Buffer.from(output)}` }),
      onBlocked() {},
      onEnd: (outcome) => Object.assign(this, { outcome }),
    });
  }
}

export class SimulatedLab {
  now = Date.parse("2030-05-01T12:00:00Z");
  quota = { micros: 30_864 * HOUR_MICROS, period: { from: 0, until: 2 ** 20 }, bytes: 2 ** 30 };
  machines = [];
  clients = [];
  readers = [];
  starts = [];
  /** The running time of each task's stored checkpoint. */
  savedMs = new Map();
  failedCommits = 0;
  #links = new Map();
  #closed = [];
  #stops = [];

  constructor(database = new Database(":memory:")) {
    this.database = database;
    this.restart();
  }

  addMachine(threads, memoryMib = 1_024, gpus = 0, backgroundThreads = 0) {
    this.machines.push(
      new Machine(this, `pc-${this.machines.length}`, { threads, memoryMib, gpus, backgroundThreads }),
    );
    return this.machines.at(-1);
  }

  addJob(user, name = `job-${this.clients.length}`, settings = {}) {
    this.clients.push(new Client(this, user, name, settings));
    return this.clients.at(-1);
  }

  addReader(job, identity = job.identity) {
    this.readers.push(new Reader(identity, job));
    return this.readers.at(-1);
  }

  /** As the HTTP route does. */
  stop({ identity, name }, now) {
    this.#stops.push(() => {
      const job = new TaskTable(this.database).job(identity.name, name);
      return { jobs: job === undefined ? [] : [job], action: now ? "cancel" : "close" };
    });
  }

  /** Ends a connection, and loses the messages on their way. The server may not notice until later. */
  cut(side, isNoticed = true) {
    const link = this.#links.get(side);
    if (link === undefined) return;
    this.#links.delete(side);
    side.session.disconnect();
    this.#closed.push({ peer: link.peer, at: this.now + (isNoticed ? 0 : 10_000) });
  }

  restart() {
    for (const side of this.#links.keys()) this.cut(side);
    this.#closed = [];
    this.scheduler = new Scheduler(this.database, { quotaOf: () => this.quota, isTrusted: () => true }, this.now);
  }

  /** Makes SQLite refuse to let the database grow, as a full disk does. */
  setDiskFull(isFull) {
    this.database.get(`PRAGMA max_page_count = ${isFull ? 1 : 2 ** 30}`);
  }

  /** Hands over what the server has sent. The answers wait for the next step. */
  deliver() {
    for (const [{ session }, { down }] of this.#links) {
      for (const { message, payload = NOTHING } of down.splice(0)) session.receive(message, payload);
    }
  }

  /** Lets time pass, and then moves each message one way. What the server sends arrives in the next step. */
  step(ms) {
    this.now += ms;
    for (const machine of this.machines) machine.work();
    const arrivals = this.#closed.filter(({ at }) => at <= this.now).map(({ peer }) => ({ peer, message: "closed" }));
    this.#closed = this.#closed.filter(({ at }) => at > this.now);
    for (const side of [...this.machines, ...this.clients, ...this.readers]) {
      if (side.isOffline) this.cut(side);
      else if (!this.#links.has(side)) this.#connect(side);
    }
    this.deliver();
    for (const { peer, up } of this.#links.values()) arrivals.push(...up.splice(0).map((sent) => ({ peer, ...sent })));
    arrivals.push(...this.#stops.splice(0).map((read) => read()));
    this.process(arrivals);
  }

  /** One commit. @returns Whether it is on disk. */
  process(arrivals) {
    try {
      const byPeer = new Map(this.#links.values().map((link) => [link.peer, link]));
      for (const sent of this.scheduler.process(arrivals, this.now)) byPeer.get(sent.peer)?.down.push(sent);
      return true;
    } catch (error) {
      if (!/disk is full/.test(error.message)) throw error;
      this.failedCommits++;
      this.restart();
      return false;
    }
  }

  run(ms, stepMs = 100) {
    for (const end = this.now + ms; this.now < end;) this.step(stepMs);
  }

  runUntil(isDone, stepMs = 100) {
    for (let steps = 0; !isDone(); steps++) {
      if (steps === 20_000) throw new Error(`The lab stands still: ${isDone}`);
      this.step(stepMs);
    }
  }

  #connect(side) {
    const link = { peer: { ...side.identity }, up: [], down: [] };
    this.#links.set(side, link);
    side.session.connect((message, payload = NOTHING) => link.up.push({ message, payload }));
  }
}
