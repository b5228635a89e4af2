import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { buildFence } from "../node/fence/fence.ts";
import { whyNoGraphNode } from "../node/programs.ts";

const missing = whyNoGraphNode();
if (missing !== undefined) it.skip(`the fence around graph-node: ${missing}`);
else
  describe("the fence around graph-node", () => {
    const path = process.env.PATH;
    let folder = "";

    beforeEach(() => {
      folder = mkdtempSync(join(tmpdir(), "conun fence "));
    });
    afterEach(() => {
      process.env.PATH = path;
      rmSync(folder, { recursive: true });
    });

    it("is loaded, also from a folder with spaces in its name", () => {
      const env = buildFence("/bin/cat", folder);
      expect(execFileSync("/bin/cat", ["/proc/self/maps"], { env, encoding: "utf8" })).to.include(folder);
    });

    it("is refused where the loader would go on without it", () => {
      expect(() => buildFence("/bin/cat", join(folder, "a:b"))).to.throw(/cannot be loaded from .*a:b/);
    });

    it("says what to install where there is no compiler", () => {
      process.env.PATH = folder;
      expect(whyNoGraphNode()).to.include("no C compiler");
      expect(() => buildFence("/bin/cat", folder))
        .to.throw(/no C compiler/)
        .with.property("hint")
        .that.includes("apt install postgresql gcc");
    });

    it("tells what a compiler that fails has said", () => {
      writeFileSync(join(folder, "cc"), "#!/bin/sh\necho 'errno.h: not found' >&2\nexit 1\n", { mode: 0o755 });
      process.env.PATH = folder;
      expect(() => buildFence("/bin/cat", folder)).to.throw(/does not compile:\nerrno\.h: not found/);
    });
  });
