import { randomBytes } from "node:crypto";
import { chownSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "@conun/cli/internal/local";
import { startChild } from "./child.ts";
import { freePorts } from "./ports.ts";
import { findPostgres } from "./programs.ts";

export interface Postgres {
  /** Its address, with user and password. */
  readonly url: string;
  /** Aborts, with a SubgraphError `GRAPH_ENDED`, when it ends without having been stopped. */
  readonly lost: AbortSignal;
  /** Ends it and removes its data. */
  stop(): Promise<void>;
}

/** The data is worth nothing once we are gone, so nothing waits for the disk. */
const SETTINGS = {
  listen_addresses: "127.0.0.1",
  unix_socket_directories: "",
  fsync: "off",
  synchronous_commit: "off",
  full_page_writes: "off",
  max_wal_size: "2GB",
} as const;
/** PostgreSQL refuses to run as root; of all other users this one is there everywhere. */
const NOBODY = 65534;

/**
 * Starts a database for graph-node, on the loopback interface, in a temporary folder.
 *
 * @throws SubgraphError `GRAPH_UNAVAILABLE`, `GRAPH_NOT_STARTED`.
 */
export async function startPostgres({ signal }: { readonly signal: AbortSignal }): Promise<Postgres> {
  const programs = findPostgres();
  signal.throwIfAborted();
  await using started = new AsyncDisposableStack();
  const folder = temporaryFolder("conun-postgres-");
  started.defer(() => folder.remove());
  const inside = (name: string) => join(folder.path, name);
  const password = randomBytes(16).toString("hex");
  writeFileSync(inside("password"), password, { mode: 0o600 });
  const root = process.getuid?.() === 0;
  if (root) for (const path of [folder.path, inside("password")]) chownSync(path, NOBODY, NOBODY);
  const start = (program: string, args: readonly string[]) =>
    startChild(join(programs, program), args, {
      name: "PostgreSQL",
      atOnce: "SIGQUIT", // with this it ends its own processes and gives back shared memory
      cwd: folder.path,
      env: { LC_ALL: "C" },
      ...(root ? { uid: NOBODY, gid: NOBODY } : {}),
    });

  const access = ["--username=graph", `--pwfile=${inside("password")}`, "--auth=scram-sha-256"];
  const initdb = start("initdb", ["--pgdata=data", ...access, "--locale=C", "--encoding=UTF8", "--no-sync"]);
  started.defer(() => initdb.end("SIGTERM", 1_000));
  await initdb.until(() => initdb.says("Success"), signal);
  await initdb.ended;

  const [port] = await freePorts(0);
  const settings = Object.entries(SETTINGS).flatMap(([name, value]) => ["-c", `${name}=${value}`]);
  const server = start("postgres", ["-D", "data", "-p", String(port), ...settings]);
  started.defer(() => server.end("SIGINT", 5_000));
  await server.until(() => server.says("ready to accept connections"), signal);
  const all = started.move();
  const url = `postgresql://graph:${password}@127.0.0.1:${port}/postgres`;
  return { url, lost: server.lost, stop: () => all.disposeAsync() };
}
