import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { asTypedHere, SYSTEM_VARIABLE } from "@conun/cli-kit/internal";
import { expect } from "chai";
import { at } from "../../../scripts/lib/workspace.ts";
import { scriptOf } from "../../../test/lib/command.ts";
import { blocksOf, DOCUMENTS } from "../../../test/lib/documents.ts";
import { expectShown, stepOf } from "../../../test/lib/shown.ts";
import { insteadOfNewKey, systemWorkerNote } from "../../src/commands/key-advice.ts";
import { writeStatus } from "../../src/services/status/status-file.ts";
import { word } from "../lib/samples.ts";
import { statusOf } from "../lib/status.ts";

describe("conun-worker on a new machine", function () {
  this.timeout(240_000);
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-new-"));
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  function type(line: string, more: object = {}) {
    const clean = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("CONUN_")));
    const env = { ...clean, ...more, CONUN_CONFIG_DIR: folder, CONUN_DATA_DIR: folder, CONUN_WORK_CORES: "1" };
    const words = [...line.matchAll(/"([^"]*)"|\S+/g)].slice(1).map(([word, quoted]) => quoted ?? word);
    const main = ["--conditions=conun-source", scriptOf("worker-node/src/main.ts")];
    return spawnSync(process.execPath, [...main, ...words], { env, encoding: "utf8" });
  }

  for (const page of ["docs/operate/home.md", "docs/operate/earnings.md"]) {
    it(`prints the estimate that ${page} shows`, () => {
      const step = stepOf(page, "conun-worker simulate");
      const { status, stdout, stderr } = type(step.command);
      expect(status, stderr).to.equal(0);
      expectShown(step, stdout, { "2.89 * 10^9 steps": /[\d.]+ \* 10\^\d+ steps/g });
      expect(stdout).to.contain("--network ADDRESS");
    });
  }

  it("has the same first command on the Korean page for homes", () => {
    const english = stepOf("docs/operate/home.md", "conun-worker simulate").command;
    expect(blocksOf("docs/ko/home.md")[0]?.code.trim().replace(/".*"/, "")).to.equal(english.replace(/".*"/, ""));
  });

  it("stakes what simulate recommends in every example", () => {
    const named = DOCUMENTS.filter((page) => /stake (setup|add) \d/.test(readFileSync(at(page), "utf8")));
    expect(named).to.deep.equal([]);
  });

  it("advises the service's command where it is the Debian package's worker", () => {
    const env = parseEnv(readFileSync(at("scripts/release/debian/files/usr/lib/conun/environment"), "utf8"));
    const { stderr } = type("conun-worker status", { [SYSTEM_VARIABLE]: env[SYSTEM_VARIABLE] });
    expect(stderr).to.include("`sudo conun-worker-service init`");
    expect(asTypedHere("conun-worker doctor, then conun-worker start.", env)).to.equal(
      "sudo conun-worker-service doctor, then sudo systemctl start conun-worker.",
    );
    expect(asTypedHere("conun-worker containers off", { CONUN_WORKER_OF_SYSTEM: "1" })).to.equal(
      "sudo conun-worker-service containers off",
    );
    const elsewhere = "conun-worker stake authorise; conun-worker join CODE; sudo conun-worker-service why";
    expect(asTypedHere(elsewhere, env)).to.equal(elsewhere);
  });

  it("advises no new key beside the system's worker, or where results of another key are open", () => {
    expect(systemWorkerNote([join(folder, "none")])).to.equal(undefined);
    expect(systemWorkerNote([folder])).to.include("`sudo conun-worker-service`");
    const hidden = { job: word(1), batch: "0", status: "committed", why: "reveal", at: undefined, bond: "1" };
    const status = statusOf({ commitments: [hidden] });
    writeStatus(folder, status);
    expect(insteadOfNewKey({ stateDir: folder })).to.include(`Restore the key of ${status.operator},`);
  });
});
