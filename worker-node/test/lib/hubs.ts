import { type ChildProcess, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { getAccount, getJobState, type Hex, type JobId } from "@conun/sdk";
import { expect } from "chai";
import { freePorts } from "../../../subgraph/node/ports.ts";
import { scriptOf } from "../../../test/lib/command.ts";
import type { ConfigInput } from "../../src/config/schema.ts";
import { type JoinCode, readJoinCode } from "../../src/fleet/join-code.ts";
import { Seat } from "../../src/fleet/seat.ts";
import { createLog } from "../../src/log.ts";
import { createWorker } from "../../src/node.ts";
import type { Worker } from "../../src/worker.ts";
import { TAKEOVER_SECONDS } from "./journal-place.ts";
import { testPostgres } from "./postgres.ts";
import { primesUpTo, Stage } from "./stage.ts";
import { until } from "./wait.ts";
import type { ProcessOptions } from "./worker-process.ts";

const SCRIPT = scriptOf("worker-node/test/lib/worker-process.ts");
const [OWNER, OPERATOR, BATCHES] = [1, 2, 4];
const log = createLog("silent");

/** A standby listens only when it takes over, so its port lies below those that the system gives to other processes. */
async function portForStandby(): Promise<number> {
  const [port] = await freePorts(randomInt(31_000, 32_000)).catch(() => []);
  return port ?? portForStandby();
}

/** A hub and where seats reach it. */
export interface Standby {
  readonly hub: Worker;
  readonly port: number;
  /** Resolves when it has taken over. */
  readonly active: Promise<void>;
}

/** Hubs of one operator, seats that compute for them, and jobs. They compute nothing themselves. */
export class Hubs {
  readonly #stage: Stage;
  readonly #stopping = new AbortController();
  readonly #ends: (() => Promise<unknown>)[] = [];

  private constructor(stage: Stage) {
    this.#stage = stage;
  }

  static async open(): Promise<Hubs> {
    const stage = await Stage.open();
    await stage.staff(OWNER, OPERATOR);
    return new Hubs(stage);
  }

  async close(): Promise<void> {
    this.#stopping.abort();
    await Promise.all(this.#ends.map((end) => end()));
    await this.#stage.close();
  }

  /** A hub in a process of its own, as soon as it is active. */
  async process(): Promise<{ readonly child: ChildProcess; readonly code: JoinCode }> {
    const stage = this.#stage;
    const options: ProcessOptions = {
      ...(await this.#settings(await testPostgres())),
      ...{ privateKey: stage.wallet(OPERATOR).privateKey as Hex, rpc: stage.node.url, deployment: stage.deployment },
      ...{ lockDir: stage.folder(), kill: undefined },
    };
    const child = spawn(process.execPath, ["--conditions=conun-source", SCRIPT, JSON.stringify(options)], {
      stdio: ["ignore", "pipe", "ignore"],
    });
    this.#ends.push(async () => child.kill("SIGKILL"));
    const [ready] = (await once(child.stdout, "data")) as [Buffer];
    return { child, code: readJoinCode(String(ready).split(" ")[1] ?? "") };
  }

  /** A hub that takes over when the one before it ends. */
  async standBy(postgres: string): Promise<Standby> {
    const { node, deployment } = this.#stage;
    const { port, ...settings } = await this.#settings(postgres);
    const operator = this.#stage.wallet(OPERATOR);
    const hub = await createWorker({
      ...{ ...settings, rpc: node.url, deployment, log, operator },
      lockDir: settings.dataDir,
    });
    this.#ends.push(() => hub.stop());
    return { hub, port, active: hub.start() };
  }

  seat(code: JoinCode): void {
    const seat = new Seat({
      ...{ code, id: "5".repeat(16), name: "pc", group: "default", log, stateDir: this.#stage.folder() },
      machine: () => expect.fail(),
    }).run(this.#stopping.signal);
    this.#ends.push(() => seat);
  }

  /** Posts a job, and waits until a result of it is promised. */
  async begin(): Promise<JobId> {
    const inputs = primesUpTo(...Array.from({ length: BATCHES }, (_, i) => 2000 + i));
    const { jobId } = await this.#stage.post({ inputs, batchSize: 1 });
    const isPromised = async () => {
      const { timeline } = await getJobState(this.#stage.requester, { jobId });
      return timeline.some(({ name }) => name === "ResultCommitted") || undefined;
    };
    await until("something is promised", isPromised, 60);
    return jobId;
  }

  /** Each batch was claimed, committed to and revealed once, and is paid; no bond is lost. */
  async expectPaid(jobId: JobId): Promise<void> {
    const { requester } = this.#stage;
    const { timeline } = await until("all is paid", async () => {
      const state = await getJobState(requester, { jobId });
      const paid = [...state.batches.values()].filter(({ status }) => status === "settled");
      return paid.length === BATCHES ? state : undefined;
    });
    const count = (name: string) => timeline.filter((event) => event.name === name).length;
    expect(["BatchClaimed", "ResultCommitted", "ResultRevealed"].map(count)).to.deep.equal([BATCHES, BATCHES, BATCHES]);
    expect(["AssignmentReleased", "AssignmentExpired", "AssignmentRefuted"].map(count)).to.deep.equal([0, 0, 0]);
    const { stake } = await getAccount(requester, { owner: this.#stage.wallet(OWNER).address as Hex });
    expect(stake).to.equal(1_000_000_000n);
  }

  async #settings(postgres: string): Promise<{ dataDir: string; port: number; config: ConfigInput }> {
    const dataDir = this.#stage.folder();
    const file = join(dataDir, "fleet.toml");
    writeFileSync(file, '[groups.default]\nmode = "always"\ncores = 1\n');
    const port = await portForStandby();
    const fleet = { enabled: true, port, file };
    const store = { postgres, takeover_seconds: TAKEOVER_SECONDS };
    const config = { store, fleet, run: { mode: "never" }, work: { cores: 1 }, pay: { direct: true } } as const;
    return { dataDir, port, config };
  }
}
