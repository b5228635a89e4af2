import { randomBytes } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { Conun, loadNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { blocksOf } from "../../test/lib/documents.ts";
import { until } from "../../test/lib/until.ts";
import { onContainerNetwork } from "./lib/containers.ts";
import { endOf } from "./lib/network.ts";

describe("container jobs in an honest pool", function () {
  this.timeout(600_000);
  const { conun, poll, read, folderOf, path, image, network } = onContainerNetwork(0);

  it("has workers that offer containers as soon as the network has started", async () => {
    const { members } = JSON.parse((await conun("pool", "show", "lab", "--output", "json")).stdout);
    expect(members.map(({ workers }) => workers[0]?.containers?.threads)).to.eql([1, 1]);
    expect(members.map(({ workers }) => workers[0].status)).to.eql(["online", "online"]);
  });

  it("runs an image's command, lets a task over its limit fail alone, and retries it with a higher one", async () => {
    const sizes = await folderOf("sizes", { large: "100M\n", small: "1M\n" });
    const command = [
      "sh",
      "-c",
      'read size; echo "filling $size" >&2; exec dd if=/dev/zero of=/dev/null bs=$size count=1',
    ];
    const options = ["--pool", "lab", "--memory", "48", "--check", "0", "--out", path("filled"), "--yes"];
    const first = await conun(
      "job",
      "map",
      "--image",
      image(),
      ...options,
      "--output",
      "json",
      sizes,
      "--",
      ...command,
    );
    const { jobId, failed, written, guarantee } = JSON.parse(first.stdout || expect.fail(first.stderr));
    expect([first.code, written, guarantee.kind, guarantee.isPrivate]).to.eql([1, 2, "pool", false]);
    expect(failed.map(({ input, trap }) => [input, trap])).to.eql([["large", "memoryLimit"]]);
    expect(first.stderr).to.include("spot checks are off");
    expect(first.stderr).to.match(/filling 100M.*memory limit.*--memory/s);
    expect(await read("filled", ".stderr", "0.txt")).to.include("filling 100M");

    const again = await conun("job", "retry", jobId, "--failed", "--memory", "256", "--check", "0", "--yes");
    expect(again.code, again.stderr).to.equal(0);
    expect(again.stderr).not.to.include("running it locally");
    expect(first.stderr).to.contain(`job retry ${jobId.slice(0, 10)} --failed`);
    expect((await conun("job", "describe", jobId)).stdout).to.match(/^retry +0x\w{8}, 1 task$/m);
    expect(await read("filled", "index.csv")).to.match(/\nlarge,large,0,.*,"trust in pool 1; public"\nsmall,small,0,/);

    const logs = await conun("job", "logs", jobId);
    expect(logs.stdout, logs.stderr).to.match(
      /^\[0] filling 100M\n.*^\[1] filling 1M\n.*^\[0.2 retry] filling 100M\n/ms,
    );
    expect(logs.stderr).to.match(/task 0 exceeded its memory limit after [\d.]+ s, peak memory 48 MiB/);
    const { runs } = JSON.parse((await conun("job", "explain", jobId, "0", "--output", "json")).stdout);
    expect(runs.map(({ purpose, exitCode }) => `${purpose} ${exitCode}`)).to.eql(["task undefined", "retry 0"]);

    await folderOf("sizes", { small: "2M\n" });
    const rerun = await conun("job", "map", "--image", image(), ...options, "--disk", "64", sizes, "--", ...command);
    expect(rerun.stdout, rerun.stderr).to.match(/^1 task in .*^reused +1 of 2 results/ms);
    const partial = /^job (0x\w+)/m.exec(rerun.stderr)[1];
    expect((await conun("job", "logs", partial, "1")).stdout).to.match(/^filling 2M/);
  });

  it("keeps a job's models in a retry with another command, and adds none without a command", async () => {
    const model = "sentence-transformers/all-MiniLM-L6-v2";
    const options = ["--image", image(), "--pool", "lab", "--check", "0", "--out", path("modelled"), "--yes"];
    const inputs = await folderOf("texts", { one: "" });
    const first = await conun("job", "map", ...options, "--models", `${model}:config.json`, inputs, "--", "false");
    const [, jobId] = /^job (0x\w+)/m.exec(first.stderr) ?? expect.fail(first.stderr);
    expect((await poll("job", "retry", jobId, "--failed", "--models", "a/b")).stderr).to.include("changes the image");
    const script = 'cat "$HF_HUB_CACHE"/*/snapshots/*/config.json';
    const again = await conun("job", "retry", jobId, "--failed", ...options, "--", "sh", "-c", script);
    expect(again.stderr).to.include(`using the model ${model}@`);
    expect(await read("modelled", "one"), again.stderr).to.include("BertModel");
  });

  it("returns a private job's large failed output, and its checkpoints with the command that it shows", async () => {
    const runs = await folderOf("runs", { crashes: "3\n", ends: "0\n" });
    const script = `read code; head -c $((code * 4194304)) /dev/zero >/out/weights
      echo best $code >/checkpoint/best.ckpt; echo done; exit $code`;
    const options = ["--image", image(), "--pool", "lab", "--private", "--out", path("trained"), "--yes"];
    const { stdout, stderr } = await conun("job", "map", ...options, runs, "--", "sh", "-c", script);
    expect(stdout, stderr).to.include(`exit code 3; output in ${path("trained", ".failed", "crashes")}`);
    expect(stdout).to.match(/^checked +passed/m);
    const [, jobId] =
      /2 tasks left .* in \/checkpoint.*`conun job checkpoints (0x\w+)`/.exec(stdout) ?? expect.fail(stdout);
    await conun("job", "get", jobId, "--out", path("trained"));
    expect(await read("trained", ".failed", "crashes", "weights")).to.have.length(12 * 2 ** 20);
    expect((await readdir(path("trained"), { recursive: true })).join()).not.to.match(/failed-2|ckpt/);

    const one = await conun("job", "checkpoints", jobId, "ends", "--out", path("saved"));
    expect(await readdir(path("saved")), one.stderr).to.eql(["ends"]);
    const all = await conun("job", "checkpoints", jobId, "--out", path("saved"));
    expect([one.code, all.code], all.stderr).to.eql([0, 0]);
    expect(await read("saved", "crashes", "best.ckpt")).to.equal("best 3\n");
    expect(await read("saved", "ends", "best.ckpt")).to.equal("best 0\n");

    const replay = await conun("job", "explain", jobId, "0", "--replay");
    expect(replay.stdout, replay.stderr).to.match(/^local run +exit code 3, .*\noutput +1\d/m);
  });

  it("says in the summary and in the error why a task with 100,000 files has failed", async () => {
    const script = "i=0; while [ $i -lt 100000 ]; do : >/out/$i; i=$((i + 1)); done";
    const options = ["--image", image(), "--pool", "lab", "--check", "0", "--out", path("many"), "--yes"];
    const inputs = await folderOf("one", { one: "" });
    const { stdout, stderr } = await conun("job", "map", ...options, inputs, "--", "sh", "-c", script);
    expect(stdout, stderr)
      .to.match(/^task 0 .*more than 65,535 entries/m)
      .and.not.include("exit code");
    expect(stderr).to.match(/Task 0 .* ended with .*more than 65,535 entries/);
  });

  it("saves a silent failure's files, also with `job get`, and returns links to inputs as files", async () => {
    const large = "0\n".padEnd(11_000_000, "x");
    const samples = await folderOf("samples", { bad: "2\n", good: large });
    const script = 'read code <"$0"; echo checked; ln -s "$0" /out/sample; ln -s sample /out/latest; exit $code';
    const options = ["--pool", "lab", "--check", "0", "--out", path("qc"), "--placeholders", "--yes"];
    const { stdout, stderr } = await conun(
      "job",
      "map",
      "--image",
      image(),
      ...options,
      samples,
      "--",
      "sh",
      "-c",
      script,
      "{}",
    );
    expect(stdout, stderr).to.include(`exit code 2; output in ${path("qc", ".failed", "bad")}`);
    expect(stderr).to.include("shows a task's log").and.not.include("--replay");
    await conun("job", "get", /^job (0x\w+)/m.exec(stderr)[1], "--out", path("fetched"));
    for (const out of ["qc", "fetched"]) {
      expect(await read(out, ".failed", "bad", "stdout")).to.equal("checked\n");
      expect(await read(out, ".failed", "bad", "latest")).to.equal("2\n");
      expect(await read(out, "good", "latest")).to.have.length(large.length);
      expect(await read(out, "index.csv")).to.include("\nbad,,2,");
    }
  });

  it("passes large outputs through a pipeline", async () => {
    const step = (script) => `[[step]]\nimage = '${image()}'\npool = "lab"\ncommand = ["sh", "-c", '${script}']\n`;
    const steps = `${step("head -c $(cat) /dev/zero")}${step("cat > /out/all; wc -c < /out/all")}group = "all"`;
    await folderOf("stages", { sizes: "11000000\n1\n", "pipeline.toml": `lines = "sizes"\nout = "out"\n${steps}` });
    const { code, stderr } = await conun("pipeline", "run", path("stages", "pipeline.toml"), "--check", "0", "--yes");
    expect(code, stderr).to.equal(0);
    expect((await read("stages", "out", "0.out", "all")).length).to.equal(11_000_001);
  });

  it("fills in a table's cells, sends the files that they name, and refuses a mount that nobody offers", async () => {
    const table = 'id,reads\n"a; b",one.fq\n$HOME,two words.fq\n';
    await folderOf("samples", { "table.csv": table, "one.fq": "1\n", "two words.fq": "2\n" });
    const options = ["--image", image(), "--pool", "lab", "--check", "0", "--placeholders", "--yes"];
    const script = "cat absent.txt; echo {id} {reads}; cat {reads}";
    const map = (...more) =>
      conun("job", "map", path("samples", "table.csv"), ...options, ...more, "--", "sh", "-c", script);
    const { code, stdout, stderr } = await map("--out", path("cells"));
    expect(code, stderr).to.equal(0);
    const logged =
      /2 successful tasks logged a missing file: "cat: absent.txt: No such file or directory" \(see `\S*conun job logs (\w+) \d`/;
    const [, jobId] = logged.exec(stdout) ?? expect.fail(stdout);
    const again = await conun("job", "get", jobId, "--out", path("cells"), "--output", "json");
    expect(JSON.parse(again.stdout).logged[0]).to.include({ kind: "missingFile", tasks: 2 });
    expect(again.stderr).to.include("warning: 2 successful tasks logged");
    expect(stderr).to.match(/2 input files, 4 \w+, sent unless already stored: .*one.fq, .*two words.fq/);
    expect(await read("cells", "0.out")).to.equal("a; b /in/one.fq\n1\n");
    expect(await read("cells", "1.out")).to.equal("$HOME /in/two words.fq\n2\n");
    expect((await map("--mount", "genomes")).stderr).to.include("2 workers have no mount genomes");
  });

  it("runs the manual's SDK example on a large file, whose checked output `job get` also saves", async () => {
    const content = randomBytes(11 * 2 ** 20);
    await writeFile(path("reads.fq"), content);
    await using sdk = await Conun.connect({
      network: await loadNetwork("local", { path: path("data", "local-network.json") }),
    });
    const { code } = blocksOf("docs/reference/containers.md").find(({ info }) => info === "ts files");
    await writeFile(path("example.mts"), code);
    const { copyInPool } = await import(path("example.mts"));
    const job = await copyInPool(sdk, image(), path("reads.fq"), path("copy.fq"));
    expect(content.equals(await readFile(path("copy.fq")))).to.equal(true);
    expect(content.equals((await job.gather())[0].output)).to.equal(true);
    const { stdout, stderr } = await conun("job", "get", job.id, "--out", path("large"));
    expect(stdout, stderr).to.match(/checked +passed/);
    expect(content.equals(await readFile(path("large", "0.out")))).to.equal(true);

    const endless = { image: true, command: ["sleep", "9999"], pool: "lab" };
    const running = await sdk.map(image(), [{ files: { same: path("reads.fq") } }], endless);
    const free = (id) => poll("job", "storage", id.slice(0, 10), "--free", "--yes");
    const untilFreed = (id) =>
      until("the job has settled", async () => /^Freed .*/m.exec((await free(id)).stdout)?.[0]);
    expect((await free(running.id)).stderr).to.include("A running job needs the files");
    expect(await untilFreed(job.id), "the other job holds the same content").to.match(/^Freed [\d.]+ k?B/);
    await conun("job", "cancel", running.id, "--now", "--yes");
    expect(await untilFreed(running.id)).to.match(/^Freed 11.5\d MB/);
  });

  it("follows the log of an endless task, ends it with `job cancel --now`, and refunds the whole budget", async () => {
    const json = async (...args) => {
      const { stdout, stderr } = await conun("--output", "json", "--yes", "job", ...args);
      return JSON.parse(stdout || expect.fail(stderr));
    };
    const inputs = await folderOf("endless", { one: "1" });
    const options = ["--pool", "lab", "--budget", "5", "--no-wait"];
    const script = String.raw`printf '\033[31mred\033[0m\n10%%\r20%%' >&2; exec sleep 9999`;
    const { jobId } = await json("map", "--image", image(), ...options, inputs, "--", "sh", "-c", script);
    const follower = network().start("src/main.ts", ["job", "logs", jobId, "0", "-f"]);
    const followed = endOf(follower);
    let shown = "";
    follower.stdout.on("data", (text) => {
      shown += text;
    });
    await until("its log shows", () => shown.includes("20%"));
    const dryRun = async () => JSON.parse((await poll("job", "cancel", jobId, "--dry-run", "--output", "json")).stdout);
    await until("it is claimed", async () => BigInt((await dryRun()).reserved) > 0n);
    expect((await conun("job", "explain", jobId, "0")).stdout).to.match(/claimed by +0x\w{8} \(busy\); deadline 20/);
    await until("it is reported", async () =>
      /busy +1\/1 +[\d./]+ GiB +- +1 of 0x/.test((await poll("status")).stdout),
    );
    expect(await json("cancel", jobId, "--now")).to.include({ running: 0, refunded: `${5n * 10n ** 18n}` });
    expect(await followed).to.include({ code: 0, stdout: "red\n20%\n" });

    const proved = await json("map", at("examples", "primes", "primes.wasm"), inputs, "--no-wait");
    expect(await json("cancel", proved.jobId, "--now")).to.include({ unstopped: 0 });
    expect((await conun("job", "logs", proved.jobId)).stderr).to.match(/WebAssembly.*explain 0x\w+ 0 --replay/s);
  });
});
