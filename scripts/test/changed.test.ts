import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { mustRun } from "../lib/run.ts";
import { changedFiles, readUsers, testsOf, type Users } from "../suites/changed.ts";
import { entryPoints, sourcesIn } from "../suites/references.ts";
import { selectAffected } from "../suites/select.ts";

describe("tests of what was changed", () => {
  const imported = new Map([
    ["sdk/src/a.ts", ["sdk/src/b.ts", "sdk/test/a.test.ts"]],
    ["sdk/src/b.ts", ["sdk/src/a.ts", "sdk/test/b.test.ts", "sdk/test/b.heavy.test.ts"]],
    ["contracts/X.sol", ["test/solidity/X.t.sol"]],
  ]);

  it("are those that reach it through imports, the nearest first, circles or not", () => {
    expect(testsOf(["sdk/src/a.ts"], imported)).to.deep.equal([
      "sdk/test/a.test.ts",
      "sdk/test/b.test.ts",
      "sdk/test/b.heavy.test.ts",
    ]);
    expect(testsOf(["contracts/X.sol"], imported)).to.deep.equal(["test/solidity/X.t.sol"]);
    expect(testsOf(["sdk/test/new.test.ts", "docs/guides/typescript.md"], imported)).to.deep.equal([
      "sdk/test/new.test.ts",
    ]);
  });

  it("are found through packages that are imported by name, and programs that are started by path", () => {
    const files = new Set(["sdk/src/b.ts", "cli/src/main.ts", "cli/src/a.ts", "worker-node/src/main.ts"]);
    const text = [
      'import { a } from "./a.ts";',
      'import { type Client, con } from "@conun/sdk";',
      'import type { Program } from "@conun/vm";',
      'import { storage } from "@conun/sdk/node";',
      'import { expect } from "chai";',
      'start("src/main.ts"); start("worker-node/src/main.ts"); write("primes.ts");',
    ].join("\n");
    expect(sourcesIn(text, "cli/src/b.ts", entryPoints(), files)).to.have.members([
      "sdk/src/index.ts",
      "sdk/src/node/index.ts",
      "cli/src/a.ts",
      "cli/src/main.ts",
      "worker-node/src/main.ts",
    ]);
  });

  it("say what they do not cover, and why nothing ran", () => {
    expect(selectAffected([], imported)).to.deep.equal({ jobs: [], notes: ["nothing ran: no file has changed"] });
    expect(selectAffected(["notes.txt"], imported, ["soak"]).notes).to.include.members([
      "no test reaches notes.txt",
      "nothing ran: no test of this tier is affected",
    ]);
  });
});

describe("changed files", () => {
  it("are those edited, moved, deleted or added since the branch left a revision", async () => {
    using cleanUp = new DisposableStack();
    const cwd = cleanUp.adopt(mkdtempSync(join(tmpdir(), "conun-changed-")), (path) =>
      rmSync(path, { recursive: true }),
    );
    const identity = ["user.name=test", "user.email=test@example.org", "commit.gpgsign=false"].flatMap((one) => [
      "-c",
      one,
    ]);
    const git = (...args: string[]) => mustRun("git", [...identity, ...args], { cwd });
    const commit = async (...names: string[]) => {
      for (const name of names) writeFileSync(join(cwd, name), name);
      await git("add", ".");
      await git("commit", "-m", "step");
    };
    await git("init", "-b", "main");
    await commit("kept", "moved", "deleted");
    await commit("only-on-main");
    await git("checkout", "-b", "work", "HEAD~");
    await git("mv", "moved", "there");
    await commit();
    rmSync(join(cwd, "deleted"));
    writeFileSync(join(cwd, "새 파일"), "");
    expect(await changedFiles("HEAD", cwd)).to.have.members(["deleted", "새 파일"]);
    expect(await changedFiles("main", cwd)).to.have.members(["moved", "there", "deleted", "새 파일"]);
    expect(await changedFiles("nothing", cwd).catch(String)).to.contain('"nothing" is not a commit');
  });
});

describe("an edit in this repository", function () {
  this.timeout(120_000);
  // Changed file, a job that it affects, and one that it does not. As text, so that this file does not refer to them.
  const cases = `
    vm/src/trap.ts                     app/test/dispute.test.ts             solidity
    sdk/src/rpc/pool.ts                test/scenarios/kill.test.ts          vm/test/hash.test.ts
    cli/src/program.ts                 test/scenarios/commands.test.ts      sdk/test/odds.test.ts
    contracts/libraries/Lottery.sol    sdk/test/market.test.ts              vm/test/hash.test.ts
    contracts/libraries/Lottery.sol    solidity                             test/hosts/faults.heavy.test.ts
    app/src/core/new-draft.ts          app/test/new.test.ts                 sdk/test/odds.test.ts
    app/index.html                     worker-node/test/web/serve-app.test.ts  sdk/test/odds.test.ts
    python/src/conun/parcel.py         test/scenarios/python.heavy.test.ts  sdk/test/odds.test.ts
    subgraph/src/ids.ts                subgraph/test/network.test.ts        sdk/test/odds.test.ts
    examples/primes/primes.wasm        scripts/test/conun.test.ts           solidity
    sdk/test/fixtures/science/fit.py   sdk/test/published.heavy.test.ts     vm/test/hash.test.ts
    CONTRIBUTING.md                    test/docs.test.ts                    sdk/test/odds.test.ts
    pnpm-lock.yaml                     vm/test/hash.test.ts                 test/hosts/faults.heavy.test.ts`
    .trim()
    .split("\n")
    .map((line) => line.trim().split(/ +/) as [string, string, string]);
  let users: Users;
  before(async () => {
    users = await readUsers(cases.map(([file]) => file));
  });

  for (const [file, affected, unaffected] of cases) {
    it(`of ${file} selects ${affected}, and not ${unaffected}`, () => {
      expect(selectAffected([file], users).jobs.map(({ name }) => name))
        .to.include(affected)
        .and.not.include(unaffected);
    });
  }
});
