import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { filePassword, writeKeystore } from "@conun/sdk/node";
import { expect } from "chai";
import { Wallet } from "ethers";
import { conun } from "../../../cli/test/lib/cli.ts";
import { start } from "../../../test/lib/process.ts";
import type { TestNetwork } from "./network.ts";

/** The administrator and the users of a closed network. Users are processes: this one has the validators' credentials. */
export async function peopleOf(network: TestNetwork, opened: AsyncDisposableStack) {
  const home = (name: string) => {
    const folder = join(network.path, name);
    mkdirSync(folder, { recursive: true });
    return { name, folder, env: { CONUN_CONFIG_DIR: folder, CONUN_DATA_DIR: folder } };
  };
  const run = async (name: string, args: string[]) => {
    const program = start("cli/src/main.ts", args, home(name));
    await program.ended;
    return program;
  };
  const password = join(home("user").folder, "password");
  writeFileSync(password, "secret", { mode: 0o600 });
  const wallet = join(home("user").folder, "wallet.json");
  await writeKeystore(wallet, Wallet.createRandom().privateKey, [filePassword(password)], { scryptN: 4096 });
  const administer = async (...args: string[]) => {
    const ended = await conun(["network", ...args, "--member", network.folders[0].path], home("administrator").env);
    expect(ended.code, ended.stderr).to.equal(0);
    return ended.stdout.trim();
  };
  return {
    administer,
    invite: (...args: string[]) => administer("invite", ...args),
    /** Runs `conun` with a wallet that starts empty. */
    type: (to: string, ...args: string[]) => run("user", [...args, "--network", to, "--password-file", password]),
    stranger: (...args: string[]) => run("stranger", args),
    /** Runs `conun-worker doctor` on the machine that has joined. */
    async doctor() {
      const doctor = start("worker-node/src/main.ts", ["doctor"], home("worker"));
      await doctor.ended;
      return doctor.out;
    },
    /** Runs `conun-worker join` on a machine that has nothing, until the worker runs. */
    async join(invitation: string) {
      const worker = start("worker-node/src/main.ts", ["join"], { ...home("worker"), input: `${invitation}\n` });
      opened.defer(async () => void (await worker.end("SIGKILL")));
      expect(await worker.line()).to.match(/The worker \w+ runs/);
      return worker;
    },
  };
}
