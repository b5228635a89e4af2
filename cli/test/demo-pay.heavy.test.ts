import { mkdir, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { type Program, start } from "../../test/lib/process.ts";
import { until } from "../../test/lib/until.ts";
import type { Check } from "../src/demo/checks.ts";

describe("conun demo pay", function () {
  this.timeout(300_000);
  let [folder, temporary] = ["", ""];
  let demo: Program;

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "conun-demo-pay-test-"));
    temporary = join(folder, "tmp");
    await mkdir(temporary);
    // As bin/conun runs it: from a bundle, which has to carry all that the servers read.
    demo = start("scripts/conun.ts", ["demo", "pay", "--output", "json"], {
      name: "demo",
      folder,
      env: { TMPDIR: temporary },
    });
  });
  afterEach(async () => {
    await demo.end("SIGINT");
    await rm(folder, { recursive: true, force: true });
  });

  it("tells all five scenes with their figures, ends with a good report, and leaves nothing behind", async () => {
    expect(await demo.ended, demo.log).to.equal(0);
    const { ok, checks } = JSON.parse(demo.out) as { ok: boolean; checks: Check[] };
    expect(ok).to.equal(true);
    expect(checks.filter(({ holds }) => holds)).to.have.length(18);
    const story = [
      "seats 1 and 2 on the web for 4 CON; 16 CON are left",
      "refused, it was used",
      // 3.5 and 6, less a refund of 2 and half a percent of both.
      "the café's account has 7.4525 CON",
      "2,500 participants 0.2 CON each, 500 CON in all",
      '"Thank you for your answers, Sora."',
      "206, bytes 3000000-3099999/4000000; all of it cost her 0.5 CON",
      "it has 100 right results",
    ];
    for (const line of story) expect(demo.log).to.include(line);
    expect(demo.log).not.to.include("payments:");
    expect(await readdir(temporary)).to.deep.equal([]);
  });

  it("interrupted while the scenes play: exit 130, no report, nothing left behind", async () => {
    await until("everything is running", () => demo.log.includes("everything is running"));
    expect(await demo.end("SIGINT"), demo.log).to.equal(130);
    expect(demo.out).not.to.include("checks");
    expect(await readdir(temporary)).to.deep.equal([]);
  });
});
