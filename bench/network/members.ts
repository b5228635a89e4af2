import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type MemberFolder, urlOf } from "@conun/network-node/internal";
import { found } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { request } from "../../test/lib/node.ts";
import { type Program, startCommand } from "../../test/lib/process.ts";
import type { BenchContext } from "../lib/report.ts";

const COUNT = 4;

/** A member in a process of its own. */
export interface Host {
  readonly folder: MemberFolder;
  readonly url: string;
  process: Program;
  /** Starts it again, with these options of `network start`; `process.line()` tells when it is there. */
  start(...options: string[]): void;
  /** Asks its gateway. */
  ask<T>(method: string, ...params: unknown[]): Promise<T>;
}

export interface Members extends AsyncDisposable {
  readonly context: BenchContext;
  readonly path: string;
  readonly hosts: readonly [Host, Host, Host, Host];
  /** Starts the command line as people do. */
  conun(args: readonly string[], input?: string): Program;
}

/** Asks often until there is an answer. */
export async function poll<T>(ms: number, ask: () => Promise<T | null | false>, signal: AbortSignal): Promise<T> {
  for (; ; await sleep(ms, undefined, { signal })) {
    const answer = await ask();
    if (answer !== null && answer !== false) return answer;
  }
}

export async function startMembers(context: BenchContext): Promise<Members> {
  await using stage = new AsyncDisposableStack();
  const path = mkdtempSync(join(tmpdir(), "conun-network-"));
  stage.defer(() => rmSync(path, { recursive: true, force: true }));
  const env = { ...process.env, CONUN_CONFIG_DIR: join(path, "config"), CONUN_DATA_DIR: join(path, "data") };
  const conun: Members["conun"] = (args, input) =>
    startCommand(at("bin", "conun"), args, { name: args.slice(0, 2).join("-"), folder: path, env, input });
  const hosts = (await found(join(path, "test"), COUNT)).map((folder) => {
    const run = (options: readonly string[]) =>
      conun(["network", "start", folder.path, ...options, "--output", "json"]);
    const url = urlOf(folder.settings);
    const host: Host = {
      folder,
      url,
      process: run(["--no-index"]),
      start: (...options) => void Object.assign(host, { process: run(options) }),
      ask: (method, ...params) => request(`${url}/rpc`, method, params) as Promise<never>,
    };
    return host;
  });
  stage.defer(async () => void (await Promise.all(hosts.map((host) => host.process.end()))));
  await Promise.all(hosts.map((host) => host.process.line()));
  const all = stage.move();
  const end = () => all.disposeAsync();
  return { context, path, hosts: hosts as unknown as Members["hosts"], conun, [Symbol.asyncDispose]: end };
}
