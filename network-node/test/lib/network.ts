import { randomInt } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { JsonRpcProvider, Wallet } from "ethers";
import { guard } from "../../../cli/src/local/guard.ts";
import { startAnvil } from "../../../test/lib/anvil.ts";
import { findEngines, howToGet, locate } from "../../src/engines/find.ts";
import type { MemberFolder } from "../../src/folder/folder.ts";
import { PORTS_OF_A_MEMBER, parseSettings, type SettingsInput } from "../../src/folder/settings.ts";
import { type FoundingOptions, foundNetwork } from "../../src/founding/found.ts";
import type { Logger } from "../../src/log.ts";
import { type Member, startMember } from "../../src/member/member.ts";
import { requirePorts } from "../../src/member/ports.ts";

/** Tests that need geth and CometBFT; where one is missing each is listed as left out. */
export function describeWithEngines(title: string, tests: (this: Mocha.Suite) => void): void {
  describe(title, function () {
    this.timeout(240_000);
    before(function () {
      const missing = (["geth", "cometbft"] as const).filter((name) => locate(name) === undefined);
      if (missing.length === 0) return;
      process.stdout.write(`Left out: ${title}. ${missing.map((name) => howToGet(name)).join(" ")}\n`);
      this.skip();
    });
    tests.call(this);
  });
}

/** Holds a port until this process exits, so that test files running beside it choose another range. */
function reserve(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    createServer()
      .unref()
      .once("error", () => resolve(false))
      .listen(port, "127.0.0.1", () => resolve(true));
  });
}

/** Settings of members on this machine, with ports that are free, below those that the system gives out. */
export async function membersHere(count: number): Promise<SettingsInput[]> {
  for (;;) {
    const first = 10_000 + 100 * randomInt(100);
    if (!(await reserve(first + 99))) continue;
    const members = Array.from({ length: count }, (_, index) => ({
      ...{ name: `member-${first + index}`, country: "KR", host: "127.0.0.1", listen: "127.0.0.1" },
      port: first + index * PORTS_OF_A_MEMBER,
    }));
    const checks = members.map((member) => requirePorts(parseSettings(member, (problems) => new Error(problems))));
    if ((await Promise.allSettled(checks)).every(({ status }) => status === "fulfilled")) return members;
  }
}

/** Writes the folders of a new network into `path`. */
export async function found(path: string, count: number, more: Partial<FoundingOptions> = {}) {
  return foundNetwork({
    ...{ name: "test", path, chainId: 4021, members: await membersHere(count) },
    startAnvil: (hardfork) => startAnvil("--hardfork", hardfork).then(({ url, stop }) => ({ rpc: url, stop })),
    signal: new AbortController().signal,
    ...more,
  });
}

/** A network whose members run in this process, each with engines of its own. */
export interface TestNetwork {
  readonly path: string;
  readonly folders: readonly MemberFolder[];
  /** Those that run, by the place of their folder. */
  readonly members: Member[];
  /** All that they have told. */
  readonly log: string[];
  /** Starts a member that was stopped, or a new one. */
  start(folder: MemberFolder): Promise<Member>;
  /** A member's node through its gateway, and its account there. */
  provider(index?: number): JsonRpcProvider;
  wallet(index?: number): Wallet;
  stop(): Promise<void>;
}

/** Founds a network, and resolves when its contracts are there. */
export async function startNetwork(count: number, more: Partial<FoundingOptions> = {}): Promise<TestNetwork> {
  await using started = new AsyncDisposableStack();
  const path = mkdtempSync(join(tmpdir(), "conun-network-"));
  started.defer(() => rmSync(path, { recursive: true, force: true }));
  const [folders, engines] = await Promise.all([found(join(path, "test"), count, more), findEngines()]);
  const { signal } = new AbortController();
  const log: string[] = [];
  const running: Member[] = [];
  started.defer(async () => void (await Promise.all(running.map((member) => member.stop()))));
  const start = async (folder: MemberFolder): Promise<Member> => {
    const note: Logger["info"] = (message, fields) =>
      log.push(`${folder.settings.name}: ${message} ${JSON.stringify(fields ?? {})}`);
    const logger = { debug: () => undefined, info: note, warn: note };
    const member = await startMember({ folder, engines, guard, logger, signal });
    running.push(member);
    return member;
  };
  const members = await Promise.all(folders.map(start));
  await Promise.all(members.map((member) => member.founded(AbortSignal.timeout(120_000))));
  const { chainId } = (folders[0] as MemberFolder).genesis.deployment;
  const asked = { staticNetwork: true, cacheTimeout: -1, pollingInterval: 100 };
  const providers = members.map(({ url }) => new JsonRpcProvider(`${url}/rpc`, chainId, asked));
  for (const one of providers) started.defer(() => one.destroy());
  const provider = (index = 0) => providers[index] as JsonRpcProvider;
  const wallet = (index = 0) => new Wallet((folders[index] as MemberFolder).keys.account, provider(index));
  const all = started.move();
  return { path, folders, members, log, start, provider, wallet, stop: () => all.disposeAsync() };
}
