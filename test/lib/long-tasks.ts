// Tasks with checkpoints, as a user of the command sees them.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Conun, con, type Hex, type LongRun } from "@conun/sdk";
import type { LongRunState } from "@conun/sdk/internal";
import { filePassword, writeKeystore } from "@conun/sdk/node";
import { compileProgram, inputRegion, pin, Runner } from "@conun/vm";
import { expect } from "chai";
import { forProofs } from "./dispute/stage.ts";
import { start } from "./process.ts";
import { mixer, mixerInput, readMixed } from "./programs.ts";
import type { Stage } from "./scenario.ts";
import { StorageProcess } from "./storage.ts";
import { until } from "./until.ts";
import { PASSWORD_FILE, type WorkerProcess } from "./worker.ts";

/** The least length that the state allows. */
export const SHORTEST = ["--segment-steps", "1"];
export const QUICK = ["--window", "1", "--audit-rate", "0", "--yes"];

/** What the mixer writes when nothing interrupts it. */
export function mixedWhole(turns: number, value: number): string {
  const [region, limits] = [
    inputRegion({ stdin: mixerInput(turns, value) }),
    { steps: 2n ** 39n, pages: 2, outputBytes: 8 },
  ];
  return readMixed(new Runner().run(compileProgram(pin(mixer).module), region, limits).output);
}

/** Adds a relay, a worker and a user with a wallet to the scenarios around the call. */
export function longTaskUser(stage: () => Stage) {
  let relay: StorageProcess;
  let worker: WorkerProcess;
  let user: string;
  let commands = 0;
  const path = (name: string): string => join(stage().market.folder, name);
  const file = (name: string, content: string | Uint8Array): string => {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), content);
    return path(name);
  };
  function onlyOutput(folder: string): Buffer {
    const names = readdirSync(path(folder)).filter((name) => name !== "index.csv" && name !== ".conun-results");
    expect(names).to.have.length(1);
    return readFileSync(path(`${folder}/${names[0]}`));
  }
  const balance = () => stage().requester.balance(user);

  function conun(args: readonly string[], storage = relay.url) {
    const { market } = stage();
    const network = ["--rpc", market.node.url, "--deployment", path("deployment.json"), "--storage", storage];
    const wallet = ["--wallet", path("user.json"), "--password-file", path(PASSWORD_FILE)];
    const place = { name: `conun-${++commands}`, folder: market.folder };
    return start("cli/src/main.ts", [...args, ...network, ...wallet], place);
  }

  async function ended(command: ReturnType<typeof conun>, code = 0) {
    expect(await command.ended, command.out + command.log).to.equal(code);
    return command;
  }
  const json = async (args: readonly string[], storage?: string) =>
    JSON.parse((await ended(conun([...args, "--output", "json"], storage))).out);
  const jobIn = (command: ReturnType<typeof conun>): Promise<Hex> =>
    until("the job's id", () => /^job (0x\w{64})$/m.exec(command.log)?.[1], {
      context: () => command.log,
      seconds: 240,
    });

  /** The run as somebody without a key reads it. */
  async function runOf(jobId: Hex, storage = relay.url): Promise<LongRun> {
    const { market } = stage();
    const reader = await Conun.connect({ rpc: market.node.url, deployment: market.deployment, storage });
    market.defer(() => reader.close());
    return (await reader.attach(jobId)).longRun();
  }
  const when = (
    run: LongRun,
    what: string,
    holds: (state: LongRunState) => boolean,
    seconds = 120,
  ): Promise<LongRunState> => until(what, () => run.state().then((state) => holds(state) && state), { seconds });
  async function pass(seconds: number): Promise<void> {
    await stage().market.request("evm_increaseTime", seconds);
    await stage().market.request("evm_mine");
  }

  before(async () => {
    const { market } = stage();
    const chain = [
      "--rpc",
      market.node.url,
      "--deployment",
      file("deployment.json", JSON.stringify(market.deployment)),
    ];
    relay = new StorageProcess(market.folder, "relay", ["--relay", ...chain]);
    market.defer(() => relay.stop());
    [[worker]] = await Promise.all([market.staff(forProofs("ada")), relay.start()]);
    const account = await market.account();
    user = account.address;
    await market.give(user, con("100"));
    writeFileSync(path(PASSWORD_FILE), market.password, { mode: 0o600 });
    await writeKeystore(path("user.json"), account.privateKey, [filePassword(path(PASSWORD_FILE))], { scryptN: 4096 });
  });

  return { path, file, onlyOutput, balance, conun, ended, json, jobIn, runOf, when, pass, firstWorker: () => worker };
}
