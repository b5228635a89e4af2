import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { scriptOf } from "../../../test/lib/command.ts";
import { expectShown, stepOf } from "../../../test/lib/shown.ts";
import { joinText } from "../../src/commands/fleet-shown.ts";
import { Dispatcher } from "../../src/fleet/dispatcher.ts";
import { Groups } from "../../src/fleet/groups.ts";
import { Hub } from "../../src/fleet/hub.ts";
import { newFleetKey, writeJoinCode } from "../../src/fleet/join-code.ts";
import { createLog } from "../../src/log.ts";
import { until } from "../lib/wait.ts";

const MAIN = scriptOf("worker-node/src/main.ts");

describe("commands on a seat", function () {
  this.timeout(120_000);
  const folder = mkdtempSync(join(tmpdir(), "conun-seat-"));
  const clean = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("CONUN_")));
  const env = { ...clean, CONUN_CONFIG_DIR: folder, CONUN_DATA_DIR: folder };
  const key = newFleetKey();
  const groups = new Groups(join(folder, "fleet.toml"));
  const hub = new Hub({
    ...{ key, dispatcher: new Dispatcher(), log: createLog("silent"), maxBytes: 10_000 },
    ...{ programs: { bytes: () => undefined }, others: () => [], onChange: () => undefined },
    policyOf: (group) => groups.policyOf(group),
  });
  let seat: ChildProcess;
  let code: string;

  before(async () => {
    writeFileSync(join(folder, "fleet.toml"), '[groups.default]\nmode = "always"\ncores = 1\n');
    groups.read();
    code = writeJoinCode({ host: "127.0.0.1", port: await hub.start("127.0.0.1", 0), key });
    seat = spawn(process.execPath, ["--conditions=conun-source", MAIN, "join"], {
      env,
      stdio: ["pipe", "ignore", "ignore"],
    });
    seat.stdin?.write(`${code} \r\n`); // as `echo` of Windows has it
  });
  after(async () => {
    seat.kill("SIGKILL");
    await hub.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  function run(...args: string[]): Promise<{ code: number; out: string; err: string }> {
    return new Promise((resolve) => {
      const child = execFile(process.execPath, ["--conditions=conun-source", MAIN, ...args], { env }, (_, out, err) =>
        resolve({ code: child.exitCode ?? -1, out, err }),
      );
      child.stdin?.end();
    });
  }

  it("say whose seat it is and what it does, and ask for no key", async () => {
    await until(
      "it computes",
      async () => (await run("status")).out.includes("It is accepting tasks.") || undefined,
      60,
    );
    const status = await run("status");
    expect(status.code).to.equal(0);
    const examples = { "conun://192.168.0.10:8557/KEY": code, "192.168.0.10": "127.0.0.1" };
    expectShown(stepOf("docs/operate/fleet.md", "conun-worker status"), status.out, examples);
    expectShown(stepOf("docs/operate/fleet.md", "conun-worker fleet --code"), joinText(code), examples);
    expect((await run("why")).out)
      .to.match(/fleet node of 127\.0\.0\.1/)
      .and.not.match(/init|Blocking/);
    expect((await run("pause", "2h")).out).to.match(
      /^This machine is a fleet node of 127\.0\.0\.1\. It is paused until .+\.$/m,
    );
    expect((await run("status")).out).to.match(/It is paused until/);
    const { seat: told } = JSON.parse((await run("status", "--output", "json")).out);
    expect(told).to.include({ hub: "127.0.0.1" });
  });

  it("know that it has ended, also by a power cut", async () => {
    seat.kill("SIGKILL");
    await once(seat, "exit");
    expect(existsSync(join(folder, "worker", "seat.json"))).to.equal(true);
    expect(await run("status")).to.deep.include({ code: 10, out: "" });
    expect((await run("pause")).out).to.match(/The worker is not running/);
  });

  it("take the code from a file or a variable too, and warn where it is an argument", async () => {
    const file = join(folder, "code");
    writeFileSync(file, code);
    /** What it says on standard error until it has joined. */
    const joins = async (args: readonly string[], more = {}) => {
      const child = spawn(process.execPath, ["--conditions=conun-source", MAIN, "join", ...args], {
        env: { ...env, ...more },
      });
      const said = child.stderr.toArray();
      const [line] = await Promise.race([once(child.stdout, "data"), once(child, "exit")]);
      child.kill("SIGKILL");
      expect(String(line)).to.contain("joins 127.0.0.1");
      return (await said).join("");
    };
    expect(await joins(["--code-file", file])).to.not.contain("Warning");
    expect(await joins([], { CONUN_JOIN_CODE: code })).to.not.contain("Warning");
    expect(await joins([code])).to.match(/Warning: .* echo CODE \| conun-worker join/);
    expect((await run("join")).err).to.match(/JOIN_CODE_WRONG: No code was given/);
  });
});
