import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { keptAlone } from "../../src/installation/service/alone.ts";
import { keepRunning } from "../../src/installation/service/keeper.ts";
import { keeperFiles } from "../../src/installation/service/keeper-files.ts";
import { untilItWorks } from "../../src/installation/service/proof.ts";
import { until } from "../lib/wait.ts";

describe("a worker that is kept running", () => {
  let folder: string;
  const never = new AbortController().signal;
  const log = (): string => readFileSync(keeperFiles(folder).log, "utf8");
  const node = (code: string) => [process.execPath, "--eval", code] as const;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-keeper-"));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it("is not said to have ended while a busy PC still loads it", async () => {
    const patience = { since: Date.now() - 40_000, seconds: 0, steadySeconds: 0 };
    const error = await untilItWorks(keptAlone(folder), folder, patience).catch((cause) => cause);
    expect(error.message).to.include("did not report ready");
  });

  it("starts again when it fails, and ends with its standard input when somebody asks for it", async () => {
    const once = join(folder, "failed");
    const code = `
      const fs = require("node:fs");
      if (!fs.existsSync(${JSON.stringify(once)})) { fs.writeFileSync(${JSON.stringify(once)}, ""); throw new Error("first"); }
      console.log("works");
      process.stdin.resume().on("end", () => { console.log("drained"); process.exit(0); });`;
    const files = keeperFiles(folder);
    const kept = keepRunning(node(code), folder, never);
    await until("the second start", () => (existsSync(files.log) && log().includes("works")) || undefined);
    writeFileSync(files.stop, "");
    expect(await kept).to.equal(0);
    expect(log()).to.match(/Error: first.*works\ndrained\n$/s);
    expect(existsSync(files.stop)).to.equal(false);
  });

  it("is left alone where its configuration or key does not serve", async () => {
    expect(await keepRunning(node("process.exit(10)"), folder, never)).to.equal(10);
  });
});
