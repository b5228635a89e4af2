import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { expect } from "chai";
import { comparerOf } from "../src/commands/job/containers/compare.ts";
import { checkedOptions } from "../src/commands/job/containers/settings.ts";
import { ResultsFolder } from "../src/commands/job/results/folder.ts";
import { hasOwnIndex, indexText } from "../src/commands/job/results/index-file.ts";
import { failureRow } from "../src/commands/job/results/results.ts";
import { adviceOn } from "../src/commands/program/advice.ts";
import { createProgram } from "../src/program.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

const bytes = (text) => new TextEncoder().encode(text);
const failureOf = (promise) =>
  promise.then(
    () => expect.fail("it succeeded"),
    (error) => error,
  );

/** The arguments and the container command that a `job` command's action gets. */
function parsed(line) {
  const words = line.split(" ");
  const program = createProgram(new AbortController().signal);
  const command = program.commands.find((one) => one.name() === "job").commands.find((one) => one.name() === words[0]);
  let found = [];
  command.action((...args) => {
    found = [...args.slice(0, -2), command.opts().command];
  });
  program.parse(["job", ...words], { from: "user" });
  return found;
}

describe("container jobs on the command line", () => {
  const { path, env } = temporaryFolder();

  it("takes the words after -- as an image's command, and otherwise as arguments", () => {
    const ffmpeg = ["ffmpeg", "-i", "-", "-f", "mp3", "-"];
    expect(parsed(`map --image f.oci --pool lab clips/ -- ${ffmpeg.join(" ")}`)).to.eql(["f.oci", "clips/", ffmpeg]);
    expect(parsed("map --image i --lines l -- a -- --yes")).to.eql(["i", undefined, ["a", "--", "--yes"]]);
    expect(parsed("map --image i --arg -- in -- a")).to.eql(["i", "in", ["a"]]);
    expect(parsed("map in --env e.yml -- a -b")).to.eql(["e.yml", "in", ["a", "-b"]]);
    expect(parsed("map a.R in --env e.yml --native")).to.eql(["a.R", "in", undefined]);
    expect(parsed("run --image i")).to.eql(["i", []]);
    expect(parsed("retry 0x12 --image i -- a")).to.eql(["0x12", "i", ["a"]]);
    expect(parsed("map --yes -- -odd.py in")).to.eql(["-odd.py", "in", undefined]);
  });

  for (const [line, message] of [
    ["map", "missing required argument 'program'"],
    ["map a.py in -- tool", "A command after -- needs --image"],
    ["map --image i --pool lab in tool", "put the command after --; unexpected 'tool'"],
    ["map --image i --pool lab --native in", "cannot be used with option '--native'"],
    ["map a.R in --env e.yml", "put a command after --, or add --native"],
    ["map in --env e.yml --image i -- a", "cannot be used with option '--image"],
    ["map in --env e.yml -- a", "--env needs a pool"],
    ["map a.py in --native", "--native needs a pool"],
    ["run a.py --private", "--private needs a pool"],
    ["estimate a.py in --gpus 1", "--gpus applies only to containers"],
    ["map a.py in --platform linux/arm64", "--platform applies only to containers"],
    ["map a.py in --native --pool lab --platform arm", "linux/arm64"],
    ["map a.py in --compare-ignore *.log", "--compare-ignore applies only to containers"],
    ["map a.py in --tolerance 0.1", "--tolerance applies only to containers"],
    ["map a.py in --models a/b", "--models applies only to containers"],
    ["map a.py in --native --pool lab --models a/b --models ./c", "It must be names on Hugging Face"],
    ["map a.py in --memory 8192", "--memory is at most 4096 for WebAssembly"],
    ["map --image i --pool lab --base b in", "--base applies only with --native"],
    ["map a.py in --native --pool lab --gpus 0 --gpu-memory 8000", "--gpu-memory needs a GPU"],
    ["map a.py in --native --pool lab --steps 5", "billed by time"],
    ["map a.py in --native --pool lab --replicas 2", "--replicas does not apply to container jobs"],
    ["map a.py in --private --pool lab --votes", "--votes does not apply to private jobs"],
    ["map a.py in --native --pool lab --compare nowhere.py", "nowhere.py cannot be run"],
  ]) {
    it(`refuses \`${line}\` before it reads or connects to anything`, async () => {
      const { code, stderr } = await conun(["job", ...line.split(" ")], env());
      expect(stderr).to.include(message);
      expect(code).to.equal(2);
    });
  }

  it("takes defaults from a native script's header, but no files outside its folder", async () => {
    const optionsOf = async (settings, given = {}) => {
      await writeFile(path("app", "a.py"), `# /// script\n# [tool.conun]\n# ${settings.join("\n# ")}\n# ///\n`);
      return checkedOptions({ out: { note() {} } }, path("app", "a.py"), { native: true, pool: "lab", ...given });
    };
    await mkdir(path("app", "model"), { recursive: true });
    await symlink(path(), path("app", "link"));
    const options = await optionsOf(['files = "model"', "memory = 8192", "threads = 2", 'models = ["a/b"]'], {
      threads: 4,
    });
    expect(options).to.include({ files: path("app", "model"), memory: 8192, threads: 4 });
    for (const files of ["..", "link"])
      expect((await failureOf(optionsOf([`files = "${files}"`]))).message).to.include("leads out of");
    expect((await failureOf(optionsOf(["budget = 9"]))).message).to.include("budget");
  });

  it("compares results with a script, and does not take its crash for a difference", async () => {
    await writeFile(path("first.sh"), '[ "$(head -c 1 "$1")" = "$(head -c 1 "$2")" ]');
    await writeFile(path("crash.sh"), "echo broken >&2; exit 1");
    const [a, b, c] = ["1.0", "1.5", "2.0"].map((text) => ({ output: bytes(text) }));
    const compare = await comparerOf(path("first.sh"));
    expect([await compare(a, b, 0), await compare(a, c, 0)]).to.eql([true, false]);
    const { code, message } = await failureOf((await comparerOf(path("crash.sh")))(a, a, 7));
    expect(code).to.equal("COMPARE_FAILED");
    expect(message).to.match(/task 7.*broken/s);
  });

  it("gives a comparison script the answers of Python tasks without their messages", async () => {
    await writeFile(path("json.sh"), 'test "$(cat "$1" "$2")" = "[1][1]"');
    const [a, b, plain] = ["conun-result 3\n[1][]", "conun-result 3\n[1][9]", "[1]"].map((text) => ({
      output: bytes(text),
    }));
    const compare = await comparerOf(path("json.sh"));
    expect([await compare(a, b, 0), await compare(a, plain, 0)]).to.eql([true, false]);
  });

  it("runs an executable comparison script with the interpreter that it names", async () => {
    await writeFile(path("same.py"), '#!/bin/sh\nexec cmp -s "$1" "$2"', { mode: 0o755 });
    const [a, b] = ["1", "2"].map((text) => ({ output: bytes(text) }));
    const compare = await comparerOf(path("same.py"));
    expect([await compare(a, a, 0), await compare(a, b, 0)]).to.eql([true, false]);
  });

  it("saves a failed task's standard error until the task is redone, and marks unverified results", async () => {
    const names = ["a", "b"];
    const folder = await new ResultsFolder(path("out")).openWriter(2, names);
    const result = { kind: "halted", code: 0, steps: 1n, output: bytes("ok") };
    await folder.write({ ...result, index: 0, code: 3, log: bytes("no such model"), reason: "Why." });
    await folder.write({ ...result, index: 1, doubt: "unverified" });
    const log = path("out", ".stderr", "0.txt");
    expect(failureRow(folder.failures()[0])).to.eql([
      "task 0 (a)",
      `exit code 3; output in ${path("out", ".failed", "a")}; standard error in ${log}; Why.`,
    ]);
    expect(await readFile(log, "utf8")).to.equal("no such model");
    await new ResultsFolder(path("out")).writeIndex(
      indexText(names, folder, () => undefined, "trust"),
      folder,
    );
    expect(await readFile(path("out", "index.csv"), "utf8")).to.match(/,guarantee\na,,3,.*,trust\nb,.*,unverified\n$/);
    expect(await hasOwnIndex(path("out"))).to.equal(true);
    await folder.remove(0);
    for (const gone of [log, path("out", ".failed")]) expect((await failureOf(readFile(gone))).code).to.equal("ENOENT");
  });

  it("names --native where WebAssembly lacks a package", () => {
    for (const name of ["torch", "timm"])
      expect(adviceOn(`ModuleNotFoundError: No module named '${name}'`)).to.include("--native");
  });
});
