import { execFile } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { writeKeystore } from "@conun/sdk/node";
import { expect } from "chai";
import { scriptOf } from "../../../test/lib/command.ts";

const fileOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const KEY = `0x${"17".repeat(32)}`;

describe("conun-worker service", function () {
  this.timeout(180_000);
  let folder: string;
  let unit: string;

  before(async function () {
    if (process.platform !== "linux") this.skip();
    folder = mkdtempSync(join(tmpdir(), "conun-service-"));
    unit = join(folder, ".config/systemd/user/conun-worker.service");
    const systemctl = `exec '${process.execPath}' '${fileOf("../lib/systemctl.ts")}' "$@"`;
    writeFileSync(join(folder, "systemctl"), `#!/bin/sh\n${systemctl}\n`, { mode: 0o755 });
    await writeKeystore(join(folder, "key.json"), KEY, [async () => "a password"], { scryptN: 2 });
    writeFileSync(join(folder, "password"), "a password\n", { mode: 0o600 });
  });
  after(() => folder && rmSync(folder, { recursive: true, force: true }));

  function run(...args: string[]): Promise<{ code: number; out: string; err: string }> {
    const env = { HOME: folder, PATH: `${folder}:${process.env.PATH}` };
    return new Promise((resolve) => {
      const words = ["--conditions=conun-source", scriptOf("worker-node/src/main.ts"), "service", ...args];
      const child = execFile(process.execPath, words, { env, cwd: folder }, (_error, out, err) =>
        resolve({ code: child.exitCode ?? -1, out, err }),
      );
      child.stdin?.end();
    });
  }

  it("shows what it would do, with the configuration that it is called with, and does nothing", async () => {
    const { code, out } = await run("install", "--dry-run", "--state-dir", "my state", "--drain-seconds", "300");
    expect(code).to.equal(0);
    expect(out).to.contain(`write ${unit}\n`).and.to.contain("TimeoutStopSec=330\n");
    expect(out).to.contain(`Environment="CONUN_STATE_DIR=${join(folder, "my state")}"\n`);
    expect(out).to.match(/run systemctl --user start conun-worker\.service\n$/);
    expect(existsSync(unit)).to.equal(false);
  });

  it("wants a key, and its password in a file", async () => {
    expect((await run("install")).err).to.match(/KEYSTORE_MISSING.*conun-worker init/s);
    expect((await run("install", "--key", "key.json")).err).to.match(/PASSWORD_MISSING.*--password-file/s);
  });

  it("leaves a unit alone that somebody else wrote, unless it is told otherwise", async () => {
    mkdirSync(join(unit, ".."), { recursive: true });
    writeFileSync(unit, "# mine\n");
    const install = await run("install", "--key", "key.json", "--password-file", "password");
    expect(install.code).to.equal(2);
    expect(install.err).to.match(/SERVICE_CHANGED.*--yes/s);
    expect((await run("uninstall")).err).to.contain("SERVICE_CHANGED");
    expect(readFileSync(unit, "utf8")).to.equal("# mine\n");
    expect((await run("uninstall", "--yes")).code).to.equal(0);
    expect(existsSync(unit)).to.equal(false);
    expect((await run("status")).out).to.contain("There is no service.");
  });
});
