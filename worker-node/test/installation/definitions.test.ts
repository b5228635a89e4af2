import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { plistOf } from "../../src/installation/service/launchd.ts";
import { loginItem, loginLine, wordsOf } from "../../src/installation/service/login-item.ts";
import type { Definition } from "../../src/installation/service/service.ts";
import { unitOf } from "../../src/installation/service/systemd-unit.ts";
import { isBelow } from "../../src/installation/windows/installed-copy.ts";
import { isNewer } from "../../src/installation/windows/update-copy.ts";

const definition: Definition = {
  program: { origin: "file", command: ['/home/zoë/my "own" 100%/conun-worker'] },
  environment: { CONUN_DATA_DIR: "/mnt/a & b" },
  drainSeconds: 90,
};

/** Fails unless each element of a document is closed where it has to be. */
function checkNesting(xml: string): void {
  const open: string[] = [];
  for (const [, slash, name, end] of xml.matchAll(/<(\/?)([A-Za-z]+)(?:\s[^<>]*?)?(\/?)>/g)) {
    if (slash === "/") expect(open.pop()).to.equal(name);
    else if (end !== "/") open.push(name ?? "");
  }
  expect(open).to.deep.equal([]);
  expect(xml.replace(/&(amp|lt|gt|quot);/g, "")).to.not.contain("&");
}

describe("definitions of the worker's service", () => {
  it("quote what systemd would read in its own way, and leave tasks the time to finish", () => {
    const unit = unitOf(definition, false);
    expect(unit).to.contain('\nExecStart="/home/zoë/my \\"own\\" 100%%/conun-worker" start --drain-seconds 90\n');
    expect(unit).to.contain('\nEnvironment="CONUN_DATA_DIR=/mnt/a & b"\n');
    expect(unit).to.contain("\nKillMode=mixed\nTimeoutStopSec=120\n");
    const [node, main] = ["/opt/node", "/srv/$HOME/main.js"];
    const fromNpm = unitOf({ ...definition, program: { origin: "npm", command: [node, main] } }, false);
    expect(fromNpm).to.contain('\nExecStart=/opt/node "/srv/$$HOME/main.js" start ');
  });

  it("give the system's worker a user of its own, and its password as a credential", () => {
    const unit = unitOf(definition, true);
    expect(unit)
      .to.match(/^User=conun$/m)
      .and.to.match(/^LoadCredential=conun-worker:\/etc\/conun\/operator-password$/m);
    expect(unit).to.match(/^WantedBy=multi-user.target$/m);
  });

  it("leave the worker, which has deadlines, above the tasks that it lowers, and on the fast cores", () => {
    const plist = plistOf(definition, "log");
    expect(plist).to.match(/<key>ProcessType<\/key>\s*<string>Standard</);
    expect(plist).to.not.match(/Nice|LowPriority/);
    expect(unitOf(definition, false))
      .to.match(/^CPUWeight=1$/m)
      .and.to.not.match(/^(Nice=|IOSchedulingClass=idle)/m);
  });

  it("are whole documents for launchd, whatever is in a path", () => {
    const plist = plistOf(definition, "/Users/zoë/Library/Logs/conun-worker.log");
    checkNesting(plist);
    expect(plist).to.contain("<string>/home/zoë/my &quot;own&quot; 100%/conun-worker</string>");
    expect(plist).to.contain("<string>/mnt/a &amp; b</string>");
  });

  it("give Windows a line for the login that reads back as its words, or refuse one that it would ignore", () => {
    const command = ["C:\\Users\\Zoë & 한글 100%\\node.exe", "--conditions=x", "D:\\my worker\\bin.js"] as const;
    expect(wordsOf(loginLine({ origin: "npm", command }))).to.deep.equal([...command, "service", "run"]);
    expect(() => loginLine({ origin: "file", command: [`C:\\${"x".repeat(250)}.exe`] })).to.throw("260 characters");
  });

  it("replace the scheduled task of an earlier release on Windows", () => {
    using notes = mkdtempDisposableSync(join(tmpdir(), "conun-notes-"));
    const service = loginItem(notes.path);
    const deletesTask = (steps) =>
      steps.some(({ run }) => run?.join(" ").endsWith("schtasks.exe /delete /f /tn conun-worker"));
    expect([service.install(definition), service.uninstall()].map(deletesTask)).to.deep.equal([false, false]);
    writeFileSync(join(notes.path, "service.xml"), "");
    expect([service.install(definition), service.uninstall()].map(deletesTask)).to.deep.equal([true, true]);
  });

  it("know on Windows whether a program is in a folder, and whether a download is newer", () => {
    const paths = ["c:\\program files\\A\\w.exe", "C:\\Program Files (x86)\\w.exe", "D:\\Program Files\\w.exe"];
    expect(paths.map((path) => isBelow(path, "C:\\Program Files"))).to.deep.equal([true, false, false]);
    expect(["0.10.0", "0.9.0", "0.2.11"].map((version) => isNewer(version, "0.9.0"))).to.deep.equal([
      true,
      false,
      false,
    ]);
  });
});
