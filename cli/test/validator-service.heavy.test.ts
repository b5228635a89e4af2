// With a real validator, and a stand-in for systemctl: tests cannot count on systemd.
import { execFile, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { locate } from "@conun/network-node/internal";
import { expect } from "chai";
import { membersHere } from "../../network-node/test/lib/network.ts";
import { scriptOf } from "../../test/lib/command.ts";

const SYSTEMCTL = fileURLToPath(new URL("../../worker-node/test/lib/systemctl.ts", import.meta.url));
/** Root would install a unit of this machine's system. */
const AS_USER = process.getuid?.() === 0 ? ["/usr/bin/unshare", "--user", "--map-user=65534"] : [];

describe("conun network start --service", function () {
  this.timeout(600_000);
  let home: string;
  let port: number;
  let unit: string;
  const engines = [locate("geth"), locate("cometbft")];
  const script = (name, line) => writeFileSync(join(home, "bin", name), `#!/bin/sh\n${line}\n`, { mode: 0o755 });
  const pid = () => readFileSync(join(home, "systemctl/pid"), "utf8");

  function network(...args) {
    const [program, ...words] = [
      ...AS_USER,
      process.execPath,
      "--conditions=conun-source",
      scriptOf("cli/src/main.ts"),
    ];
    const PATH = [join(home, "bin"), ...engines.map((engine) => dirname(engine))].join(":");
    const env = { HOME: home, PATH, NODE_COMPILE_CACHE: join(home, "compiled") };
    return new Promise((resolve) => {
      execFile(program, [...words, "network", ...args], { cwd: home, env }, (_, out, err) => resolve(out + err));
    });
  }
  const start = (folder = "lab") => network("start", folder, "--service", "--no-index");

  before(async function () {
    if (process.platform !== "linux" || engines.includes(undefined)) this.skip();
    if (spawnSync("env", [...AS_USER, "true"]).status !== 0) this.skip();
    home = mkdtempSync(join(tmpdir(), "conun service-"));
    unit = join(home, ".config/systemd/user/conun-validator-lab.service");
    mkdirSync(join(home, "bin"));
    [{ port }] = await membersHere(1);
    await network("new", "lab", "--here", "1", "--closed", "--port", String(port));
  });
  after(async () => {
    if (home === undefined) return;
    if (existsSync(unit)) await network("stop", "lab");
    rmSync(home, { recursive: true, force: true });
  });

  it("says what to do without systemd", async () => {
    expect(await start()).to.match(/SERVICE_UNAVAILABLE.*Nothing was changed/s);
    expect(existsSync(unit)).to.equal(false);
  });

  describe("with a service manager", () => {
    before(() => {
      script("systemctl", `exec '${process.execPath}' '${SYSTEMCTL}' "$@"`);
      script("journalctl", '/bin/cat "$HOME/systemctl/log"');
    });

    it("shows why the validator ended, and leaves no service", async () => {
      await using taken = createServer().listen(port, "127.0.0.1");
      await once(taken, "listening");
      expect(await start()).to.match(new RegExp(`SERVICE_FAILED.*needs port ${port}`, "s"));
      expect(existsSync(unit)).to.equal(false);
    });

    it("returns when invitations work, restarts nothing when repeated, and is removed by `stop`", async () => {
      cpSync(join(home, "lab"), join(home, "old/copies/lab"), { recursive: true });
      expect(await start()).to.include("sudo loginctl enable-linger");
      expect(await network("invite", "ada", "--member", "lab")).to.include("/invite/");
      const first = pid();
      script("loginctl", "echo yes");
      expect(await start()).to.include("conun-validator-lab starts at boot");
      expect(await start("old/copies/lab")).to.include("conun-validator-lab exists, and runs");
      expect(pid()).to.equal(first);
      expect(await network("stop")).to.include("stopped and removed");
      expect(existsSync(unit)).to.equal(false);
      expect(readFileSync(join(home, "systemctl/log"), "utf8")).to.match(/stopped\n$/);
    });
  });
});
