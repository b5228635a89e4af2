import { writeFile } from "node:fs/promises";
import { con } from "@conun/sdk";
import { expect } from "chai";
import { processesOf } from "../../sdk/test/support/containers.ts";
import { blocksOf } from "../../test/lib/documents.ts";
import { testImage } from "../../test/lib/podman.ts";
import { until } from "../../test/lib/until.ts";
import { onContainerNetwork } from "./lib/containers.ts";

const block = (text) => blocksOf("docs/guides/pipelines.md").find(({ code }) => code.includes(text)).code;
const WORDS = 'require("fs").readFileSync(0, "utf8").trim().split(/\\s+/)';

describe("the pipelines of the guide", function () {
  this.timeout(300_000);
  const { conun, read, folderOf, path } = onContainerNetwork(0);
  const command = (verb, ...more) =>
    conun("pipeline", verb, path("pipeline.toml"), "--yes", "--output", "json", ...more);
  async function run(text, ...more) {
    await writeFile(path("pipeline.toml"), text);
    const { code, stdout, stderr } = await command("run", ...more);
    expect(code, stdout + stderr).to.equal(0);
    return { ...JSON.parse(stdout), stderr };
  }

  before(async () => {
    await folderOf("texts", { a: "To be or not to be", b: "BE quick", c: "one ONE" });
    await folderOf(".", {
      "count.js": `console.log(${WORDS}.length)`,
      "sum.js": `console.log(${WORDS}.reduce((sum, text) => sum + Number(text), 0))`,
      "distinct.py": block("tarfile"),
    });
    await testImage(path("tools.oci"));
  });

  it("count words, in a chain and in branches", async () => {
    await run(block('"totals"'));
    await run(block('out = "report"'));
    const files = ["totals/0.out", "report/total/0.out", "report/pairs/0.out", "report/pairs/1.out"];
    expect(await Promise.all(files.map((file) => read(file)))).to.deep.equal(["10\n", "10\n", "8\n", "2\n"]);
  });

  it("pass private files from an image to a native script, and publish only its counts", async () => {
    const text = block('"vocabulary"');
    await writeFile(path("pipeline.toml"), text.replace("private = false", ""));
    expect((await command("run", "--dry-run")).stderr).to.contain("Step 3: The outputs of a private step");

    const { steps, totalSpent, stderr } = await run(text, "--final");
    expect(await read("vocabulary/0.out")).to.equal("6\n");
    expect(steps.map(({ guarantee }) => `${guarantee.kind} ${guarantee.isPrivate}`)).to.deep.equal([
      "pool true",
      "pool true",
      "fraud-proof false",
    ]);
    expect(stderr).to.match(/^step 2: trust in pool 1; private; checked: passed; \d results? checked$/m);
    expect(BigInt(totalSpent) < con("5")).to.equal(true);
    const facts = (all) => all.map(({ jobId, spent, evidence }) => [jobId, spent, evidence]);
    expect(facts((await run(text)).steps)).to.deep.equal(facts(steps));
    expect(facts(JSON.parse((await command("explain")).stdout).steps)).to.deep.equal(facts(steps));
  });

  it("stop from another terminal, also after an edit", async () => {
    const step = '[[step]]\nimage = "tools.oci"\ncommand = ["sleep", "1234"]\npool = "lab"\n';
    await writeFile(path("pipeline.toml"), `folder = "texts"\n${step}${step}`);
    const running = command("run");
    await until("a running task", () => processesOf("sleep", "1234").length > 0, { seconds: 240 });
    const text = await read("pipeline.toml");
    await writeFile(path("pipeline.toml"), text.replace("1234", "12"));
    const { stdout, stderr } = await command("cancel", "--now");
    await writeFile(path("pipeline.toml"), text);
    expect(JSON.parse(stdout).jobs, stdout + stderr).to.have.length(1);
    expect((await running).stderr).to.contain("The pipeline was cancelled");
    await until("the end of the tasks", () => processesOf("sleep", "1234").length === 0);
    expect(JSON.parse((await command("explain")).stdout)).to.include({ waiting: 1 });
  });
});
