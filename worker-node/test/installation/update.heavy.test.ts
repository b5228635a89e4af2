import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { processOutput } from "@conun/cli-kit/internal";
import { PROTOCOL_VERSION } from "@conun/sdk/internal";
import { conunPaths, saveNetwork, writeKeystore } from "@conun/sdk/node";
import { expect, use } from "chai";
import chaiAsPromised from "chai-as-promised";
import { writeSums } from "../../../scripts/release/sums.ts";
import { scriptOf } from "../../../test/lib/command.ts";
import { replaceProgram } from "../../src/commands/update.ts";
import { loadConfig } from "../../src/config/load.ts";
import { startService, stopService } from "../../src/installation/service/control.ts";
import { writeNote } from "../../src/installation/service/note.ts";
import { untilItWorks } from "../../src/installation/service/proof.ts";
import { services } from "../../src/installation/service/services.ts";
import { perform } from "../../src/installation/step.ts";
import { readStatus } from "../../src/services/status/status-file.ts";
import { SCHEMA_VERSION } from "../../src/store/database.ts";
import { type OtherRelease, openOtherRelease } from "../lib/other-release.ts";
import { Stage } from "../lib/stage.ts";

use(chaiAsPromised);

const fileOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const node = (file: string): string => `'${process.execPath}' --conditions=conun-source '${file}' "$@"`;
const WORKER = node(scriptOf("worker-node/src/main.ts"));

describe("an update of a worker that runs as a service, in a network of another protocol", function () {
  this.timeout(600_000);
  const former = { ...process.env };
  let folder: string;
  let stage: Stage;
  let storage: OtherRelease;
  const path = (...parts: string[]): string => join(folder, ...parts);

  /** A program that says it is of a version, and does something when it is started as a worker. */
  const program = (version: string, start: string): string =>
    `#!/bin/sh\nif [ "$1" = --version ]; then echo ${version}; exit; fi\n${start}\n`;

  /** Makes a release of one, and updates to it. */
  const updateTo = async (version: string, start: string): Promise<void> => {
    rmSync(path("release"), { recursive: true, force: true });
    mkdirSync(path("release", "content"), { recursive: true });
    writeFileSync(path("release", "content", "conun"), program(version, start), { mode: 0o755 });
    const archive = path("release", "conun.tar.gz");
    execFileSync("tar", ["-C", path("release", "content"), "-czf", archive, "."]);
    rmSync(path("release", "content"), { recursive: true });
    writeSums(path("release"));
    await update(archive);
  };
  const update = (source: string | undefined): Promise<void> => {
    const out = { ...processOutput("text"), note: () => undefined, result: () => undefined };
    const context = { loaded: loadConfig(), out, yes: false, signal: new AbortController().signal };
    return replaceProgram(context, path("bin", "conun"), source, { back: source === undefined, wait: 60 });
  };
  const version = (): string => execFileSync(path("bin", "conun-worker"), ["--version"], { encoding: "utf8" }).trim();
  /** What the worker says, if it works. */
  const worker = () => {
    const status = readStatus(loadConfig().stateDir);
    return status?.state === "working" && process.kill(status.pid, 0) ? status : undefined;
  };

  before(async function () {
    if (process.platform !== "linux") this.skip();
    folder = mkdtempSync(join(tmpdir(), "conun update "));
    for (const name of Object.keys(process.env)) if (/^(CONUN|XDG)_/.test(name)) delete process.env[name];
    Object.assign(process.env, { HOME: folder, PATH: `${path("bin")}:${former.PATH}` });
    mkdirSync(path("bin"));
    writeFileSync(path("bin", "systemctl"), `#!/bin/sh\nexec ${node(fileOf("../lib/systemctl.ts"))}\n`, {
      mode: 0o755,
    });
    writeFileSync(path("bin", "conun"), program("0.0.1", `exec ${WORKER}`), { mode: 0o755 });
    symlinkSync("conun", path("bin", "conun-worker"));
    writeFileSync(path("password"), "a password\n", { mode: 0o600 });

    stage = await Stage.open();
    const { anvil, deployment } = stage;
    storage = await openOtherRelease(stage.storage.url, PROTOCOL_VERSION + 1);
    await saveNetwork({ name: "local", rpc: [anvil.url], storage: [storage.url], deployment });
    const key = stage.wallet(1).privateKey;
    await writeKeystore(join(conunPaths().keystores, "operator.json"), key, [async () => "a password"], { scryptN: 2 });

    const [service] = services("linux");
    const environment = { CONUN_KEY_PASSWORD_FILE: path("password") };
    const command = [path("bin", "conun-worker")] as const;
    const definition = { program: { origin: "file", command }, environment, drainSeconds: 30 } as const;
    await perform(service.install(definition), service.env);
    await writeNote(service, definition);
    const since = Date.now();
    await startService(service);
    await untilItWorks(service, loadConfig().stateDir, { since, seconds: 60, steadySeconds: 0 });
  });
  after(async () => {
    if (folder === undefined) return;
    await stopService(services("linux")[0]);
    await storage?.stop();
    await stage?.close();
    process.env = former;
    rmSync(folder, { recursive: true, force: true });
  });

  it("lets the new version work, and returns to the one before when it is told to", async () => {
    const before = worker()?.pid;
    await updateTo("0.0.2", `exec ${WORKER}`);
    expect(version()).to.equal("0.0.2");
    expect(worker()?.pid).to.be.a("number").and.not.equal(before);
    await update(undefined);
    expect(version()).to.equal("0.0.1");
    expect(worker()).to.not.equal(undefined);
  });

  it("changes nothing if the new version does not run here", async () => {
    const before = worker()?.pid;
    await expect(updateTo("none", "exit 1")).to.be.rejectedWith("does not run on this machine");
    expect([version(), worker()?.pid]).to.deep.equal(["0.0.1", before]);
  });

  it("puts the version before back if the new one ends at its start, with a journal that it can read", async () => {
    const { databaseFile } = loadConfig();
    const newer = [
      `const { DatabaseSync, backup } = require("node:sqlite");`,
      `const journal = new DatabaseSync(process.argv[1]);`,
      `backup(journal, process.argv[1] + ".v${SCHEMA_VERSION}.backup").then(() =>`,
      `  journal.exec("CREATE TABLE more (a); PRAGMA user_version = ${SCHEMA_VERSION + 1}"));`,
    ].join("\n");
    const start = `'${process.execPath}' -e '${newer}' '${databaseFile}'; exit 1`;
    await expect(updateTo("0.0.3", start)).to.be.rejectedWith(/was not kept; .* is back and works/);
    expect(version()).to.equal("0.0.1");
    expect(worker()).to.not.equal(undefined);
    expect(readdirSync(loadConfig().stateDir)).to.include(`worker.db.v${SCHEMA_VERSION + 1}.newer`);
  });

  it("does the same if it works at first, and then crashes", async () => {
    const start = `${WORKER} & child=$!\nsleep 8; kill -9 $child; exit 1`;
    await expect(updateTo("0.0.4", start)).to.be.rejectedWith(/was not kept; .* is back and works/);
    expect(version()).to.equal("0.0.1");
    expect(worker()).to.not.equal(undefined);
  });
});
