import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { decodeMessage, encodeMessage, steadyNow } from "@conun/sdk/internal";
import {
  clientMessageSchema,
  machineMessageSchema,
  SCHEDULER_LIMITS,
  type ToMachine,
} from "@conun/sdk/internal/scheduler";
import { type WebSocket, WebSocketServer } from "ws";
import type { Outgoing, Peer, Rules } from "./cluster.ts";
import type { Database } from "./database.ts";
import type { WaitReason } from "./placement.ts";
import { type Incoming, type Order, Scheduler, SWEEP_MS } from "./scheduler.ts";

export interface SchedulerServerOptions extends Rules {
  readonly database: Database;
  /** Hears why a transaction failed, as on a full disk. All peers then have to connect again. */
  onError(error: unknown): void;
}

interface Connection {
  readonly socket: WebSocket;
  readonly stream: Duplex;
  heardAt: number;
}

const SCHEMAS = { client: clientMessageSchema, machine: machineMessageSchema };
const { headBytes, payloadBytes, silenceMs } = SCHEDULER_LIMITS;
const POLICY_VIOLATION = 1008;

/** Connects a scheduler to WebSockets. All messages that arrive in one turn of the event loop share a commit. */
export class SchedulerServer implements Disposable {
  readonly #options: SchedulerServerOptions;
  readonly #server = new WebSocketServer({ noServer: true, maxPayload: headBytes + payloadBytes });
  readonly #connections = new Map<Peer, Connection>();
  readonly #ticking = setInterval(() => this.#tick(), SWEEP_MS / 2);
  #scheduler: Scheduler | undefined;
  #arrivals: Incoming[] = [];
  #turn: NodeJS.Immediate | undefined;

  constructor(options: SchedulerServerOptions) {
    this.#options = options;
  }

  /** Takes over an upgrade request whose sender the caller has authenticated. */
  accept(request: IncomingMessage, stream: Duplex, head: Buffer, identity: Peer): void {
    this.#server.handleUpgrade(request, stream, head, (socket) => {
      const peer = { ...identity };
      if (peer.role === "machine") this.#dropMachine(peer.name);
      const connection = { socket, stream, heardAt: steadyNow() };
      this.#connections.set(peer, connection);
      stream.on("data", () => {
        connection.heardAt = steadyNow();
      });
      socket.on("message", (bytes: Buffer) => this.#receive(peer, bytes));
      socket.on("error", () => this.#drop(peer));
      socket.on("close", () => this.#drop(peer));
    });
  }

  /** @returns Whether its effect is on disk. */
  carryOut(order: Order): boolean {
    this.#arrivals.push(order);
    this.#process();
    return this.#scheduler !== undefined;
  }

  tellMachines(message: ToMachine): void {
    const machines = [...this.#connections.keys()].filter(({ role }) => role === "machine");
    this.#send(machines.map((peer) => ({ peer, message })));
  }

  waitReasonOf(job: number): WaitReason | undefined {
    return this.#scheduler?.waitReasonOf(job);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#ticking);
    this.#reset();
  }

  #receive(peer: Peer, bytes: Buffer): void {
    const connection = this.#connections.get(peer);
    if (connection === undefined) return;
    try {
      const { said, payload } = decodeMessage(bytes, headBytes);
      if (payload.length > payloadBytes) throw new RangeError("The payload is too large.");
      this.#enqueue({ peer, message: SCHEMAS[peer.role].parse(said), payload });
    } catch {
      connection.socket.close(POLICY_VIOLATION, "The scheduler received a message that is invalid or too large.");
      this.#drop(peer);
    }
  }

  #drop(peer: Peer): void {
    if (this.#connections.delete(peer)) this.#enqueue({ peer, message: "closed" });
  }

  /** Ends a machine's earlier connection, whose late greeting would otherwise displace the new one. */
  #dropMachine(name: string): void {
    for (const [peer, { socket }] of this.#connections) {
      if (peer.role !== "machine" || peer.name !== name) continue;
      socket.terminate();
      this.#drop(peer);
    }
  }

  #enqueue(...arrivals: Incoming[]): void {
    this.#arrivals.push(...arrivals);
    this.#turn ??= setImmediate(() => this.#process());
  }

  #process(): void {
    const { database, onError } = this.#options;
    clearImmediate(this.#turn);
    this.#turn = undefined;
    try {
      this.#scheduler ??= new Scheduler(database, this.#options, steadyNow());
      this.#send(this.#scheduler.process(this.#arrivals.splice(0), steadyNow()));
    } catch (error) {
      this.#reset();
      onError(error);
    }
  }

  #send(messages: readonly Outgoing[]): void {
    for (const [peer, own] of Map.groupBy(messages, ({ peer }) => peer)) {
      const connection = this.#connections.get(peer);
      if (connection === undefined) continue;
      connection.stream.cork();
      for (const { message, payload } of own) connection.socket.send(encodeMessage(message, payload));
      connection.stream.uncork();
    }
  }

  #tick(): void {
    for (const { socket, heardAt } of this.#connections.values()) {
      const silence = steadyNow() - heardAt;
      if (silence > silenceMs) socket.terminate();
      else if (silence > silenceMs / 2) socket.ping();
    }
    this.#enqueue();
  }

  /** Forgets all but the database. */
  #reset(): void {
    clearImmediate(this.#turn);
    this.#turn = undefined;
    this.#scheduler = undefined;
    this.#arrivals = [];
    this.#connections.clear();
    for (const socket of this.#server.clients) socket.terminate();
  }
}
