import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { type Client, describeError } from "@conun/sdk";
import { threadMicrosOf, weiOfThreadMicros } from "@conun/sdk/internal";
import { SCHEDULER_LOGS_PATH } from "@conun/sdk/internal/pools";
import type { Access, Standing } from "../access/access.ts";
import { stateOf, totalOf } from "../access/ledger.ts";
import { type Period, periodOf } from "../access/periods.ts";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import { accountOf } from "../folder/keys.ts";
import type { Seat } from "../folder/seat.ts";
import { CODES } from "../gateway/calls.ts";
import { refuse } from "../gateway/http.ts";
import type { Logger } from "../log.ts";
import type { Roster } from "../member/roster.ts";
import { SchedulerAccounts } from "./accounts.ts";
import type { Peer, Quota } from "./cluster.ts";
import { Database, SCHEDULER_FILE } from "./database.ts";
import { JOBS_AT_ONCE, StatementLedger } from "./ledger.ts";
import { LOGS_FILE, type LogRequest, SchedulerLogs } from "./logs.ts";
import { answerQuery } from "./queries.ts";
import { SchedulerServer } from "./server.ts";
import { STATEMENT_MICROS, Statements } from "./statements.ts";
import { TaskTable, type Usage } from "./table.ts";

export interface SchedulerServiceOptions {
  readonly folder: MemberFolder;
  readonly access: Access;
  readonly roster: Pick<Roster, "seats">;
  /** Signs with the validator's account. */
  readonly treasury: () => Promise<Client>;
  readonly logger: Logger;
}

const PASS_MS = 2_000;
/** A market job's escrow is two statements and their fees. */
const POSTING_FUNDS = BigInt(JOBS_AT_ONCE) * weiOfThreadMicros(3 * STATEMENT_MICROS);

/** The scheduler as a part of a validator: it admits the lab's users and machines, and pays for their jobs. */
export class SchedulerService implements AsyncDisposable {
  readonly #options: SchedulerServiceOptions;
  readonly #account: string;
  readonly #database: Database;
  readonly #logs: SchedulerLogs;
  readonly #stopping = new AbortController();
  readonly #paying: Promise<void>;
  #server: SchedulerServer | undefined;
  #lastWarning = "";

  constructor(options: SchedulerServiceOptions) {
    this.#options = options;
    this.#account = accountOf(options.folder.keys);
    this.#database = new Database(dataPath(options.folder, SCHEDULER_FILE));
    const isShared = (user: string, job: string): boolean =>
      new TaskTable(this.#database).job(user, job)?.isShared === 1;
    this.#logs = new SchedulerLogs(dataPath(options.folder, LOGS_FILE), isShared);
    this.#paying = this.#keepPaying();
  }

  /** The validator that schedules: a lab's first one. Without machines, a pool that is not trusted has only the market's workers. */
  get host(): Seat | undefined {
    const { access, roster } = this.#options;
    const { closed, isTrusted, machines, pool } = access.ledger.state;
    const isLab = closed && pool !== undefined && (isTrusted || machines.size > 0);
    return access.wasRead && isLab ? roster.seats[0] : undefined;
  }

  /** Whether it takes connections. */
  get isOpen(): boolean {
    return this.host?.account === this.#account;
  }

  /** Takes over an upgrade request. @returns False if its sender is neither a user nor one of the lab's machines. */
  accept(request: IncomingMessage, stream: Duplex, head: Buffer, standing: Standing): boolean {
    const peer = peerOf(standing);
    if (peer === undefined || !this.isOpen) return false;
    // A refusal would cancel the client's job, which has to outlast a restart.
    if (this.#stopping.signal.aborted) {
      stream.destroy();
      return true;
    }
    this.#openServer().accept(request, stream, head, peer);
    return true;
  }

  /** Answers a request about jobs, tasks or logs. */
  async answer(request: IncomingMessage, response: ServerResponse, asked: LogRequest): Promise<void> {
    const { place, standing } = asked;
    if (!this.isOpen || this.#stopping.signal.aborted) refuse(response, 503, CODES.down, "the scheduler is closed");
    else if (place.pathname.startsWith(SCHEDULER_LOGS_PATH)) await this.#logs.answer(request, response, asked);
    else {
      const peer = peerOf(standing);
      const caller = peer?.role === "client" ? peer : undefined;
      const table = new TaskTable(this.#database);
      answerQuery(request, response, { place, caller, table, server: this.#openServer() });
    }
  }

  usageOf(user: string, period: Period): Usage {
    return new TaskTable(this.#database).usageIn(user, period);
  }

  /** Has the machines read the directory again, which they otherwise do only now and then. */
  announceDirectory(): void {
    this.#server?.tellMachines({ type: "directory" });
  }

  copyTo(path: string): void {
    this.#database.copyTo(path);
  }

  /** Ends its connections, and takes no more. */
  close(): void {
    this.#stopping.abort();
    this.#closeServer();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
    await this.#paying;
    this.#database[Symbol.dispose]();
    this.#logs[Symbol.dispose]();
  }

  #openServer(): SchedulerServer {
    this.#server ??= new SchedulerServer({
      database: this.#database,
      quotaOf: (user) => this.#quotaOf(user),
      isTrusted: () => this.#options.access.ledger.state.isTrusted,
      onError: (error) => this.#warn("the scheduler could not save its table", error),
    });
    return this.#server;
  }

  #closeServer(): void {
    this.#server?.[Symbol.dispose]();
    this.#server = undefined;
  }

  #quotaOf(name: string): Quota {
    const { ledger, now } = this.#options.access;
    const user = ledger.state.users.get(name);
    const period = periodOf(user?.per ?? "month", now());
    if (user === undefined || stateOf(user, now()) !== "active")
      return { micros: 0, period, bytes: 0, isRevoked: true };
    const left = user.compute === null ? undefined : BigInt(user.compute) - totalOf(user, "compute", period);
    const micros = left === undefined ? Number.POSITIVE_INFINITY : threadMicrosOf(left);
    return { micros, period, bytes: user.storage ?? Number.POSITIVE_INFINITY };
  }

  async #keepPaying(): Promise<void> {
    const { access } = this.#options;
    const { signal } = this.#stopping;
    const statements = new Statements(this.#database);
    await using stack = new AsyncDisposableStack();
    let pass: (() => Promise<unknown>) | undefined;
    while (!signal.aborted) {
      try {
        if (!this.isOpen) this.#closeServer();
        if (access.wasRead && statements.unsettledIds().length > 0) {
          pass ??= await this.#openLedger(stack);
          await pass();
        }
      } catch (error) {
        if (!signal.aborted) this.#warn("the scheduler's jobs could not be paid", error);
      }
      await sleep(PASS_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  /** @param owner Gets what has to be closed. @returns A function that makes one pass. */
  async #openLedger(owner: AsyncDisposableStack): Promise<() => Promise<unknown>> {
    const { folder, access, treasury } = this.#options;
    const { signal } = this.#stopping;
    await using stack = new AsyncDisposableStack();
    const { deployment } = access;
    const accounts = stack.use(
      new SchedulerAccounts({ folder, deployment, treasury, postingFunds: POSTING_FUNDS, signal }),
    );
    const { operator, pool } = await accounts.operator();
    const ledger = new StatementLedger({
      ...{ operator, pool, database: this.#database, stepPrice: weiOfThreadMicros(1e9) },
      posterOf: (user) => accounts.posterOf(user),
      onError: (error) => this.#warn("a job of the scheduler could not be paid", error),
    });
    owner.use(stack.move());
    return () => accounts.supplyGas(operator).then(() => ledger.pass(access.now(), signal));
  }

  /** Everything is tried again, so an error is logged only when it changes. */
  #warn(what: string, error: unknown): void {
    const warning = `${what}: ${describeError(error).message}`;
    if (warning !== this.#lastWarning) this.#options.logger.warn(warning);
    this.#lastWarning = warning;
  }
}

function peerOf({ user, machine }: Standing): Peer | undefined {
  if (machine !== undefined) return { role: "machine", name: machine.name };
  // The invitation that machines share is for joining only.
  if (user === undefined || user.machines !== undefined) return undefined;
  return { role: "client", name: user.name, isAdministrator: user.isAdministrator };
}
