// Ties servers, requests and databases to the simulated process that opened them, so that they end with it.
import { Server, type Socket } from "node:net";
import { DatabaseSync } from "node:sqlite";
import { inCurrentProcess, outsideProcesses, whenScheduled } from "./process.ts";
import { replaceMethod } from "./replace.ts";

function ownServers(): void {
  replaceMethod(Server.prototype, "listen", function (this: Server, { resources }, original) {
    const emit = this.emit.bind(this) as (...given: unknown[]) => boolean;
    const deliver = inCurrentProcess(emit);
    this.emit = (name: string, ...given: unknown[]) => {
      if (name !== "request") return emit(name, ...given);
      deliver(name, ...given);
      return true;
    };
    // This time-out would run on the system's clock.
    Object.assign(this, { keepAliveTimeout: 0 });
    resources.connections.add(() => this.close());
    this.on("connection", (socket: Socket) => {
      const reset = (): void => void socket.destroy();
      resources.connections.add(reset);
      socket.once("close", () => resources.connections.delete(reset));
    });
    return original();
  });
}

/** The connections of `fetch` and their timers are shared by all processes. */
function ownRequests(): void {
  replaceMethod(globalThis, "fetch", async (_owner, original) => {
    await whenScheduled();
    try {
      return await outsideProcesses(original);
    } finally {
      await whenScheduled();
    }
  });
}

/** Closing a database rolls back its open transaction and drops its locks, as the end of a process does. */
function ownDatabases(): void {
  const owned = new WeakSet<DatabaseSync>();
  for (const method of ["exec", "prepare"] as const) {
    replaceMethod(DatabaseSync.prototype, method, function (this: DatabaseSync, { resources }, original) {
      if (!owned.has(this)) resources.files.add(() => this.isOpen && this.close());
      owned.add(this);
      return original();
    });
  }
}

export function ownResources(): void {
  ownServers();
  ownRequests();
  ownDatabases();
}
