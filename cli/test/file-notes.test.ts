import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect } from "chai";
import { readCode, scriptsOf } from "../../sdk/src/node/images/expectations/code.ts";
import { fontWarnings } from "../../sdk/src/node/images/expectations/fonts.ts";
import { refuseWindowsLineEnds } from "../../sdk/src/node/images/expectations/line-ends.ts";
import { localeWarnings } from "../../sdk/src/node/images/expectations/locale.ts";
import { processorWarnings } from "../../sdk/src/node/images/expectations/processors.ts";
import { shellWarnings } from "../../sdk/src/node/images/expectations/shell.ts";
import { inputWarnings } from "../src/commands/job/expectations/inputs.ts";
import { openInputs } from "../src/commands/job/inputs/inputs.ts";
import { fileWarnings, isInWorkingFolder } from "../src/commands/job/placeholders/file-notes.ts";
import { fillPlaceholders } from "../src/commands/job/placeholders/fill.ts";
import { temporaryFolder } from "./lib/cli.ts";

describe("what a command may wrongly expect of its files", () => {
  const files = import.meta.dirname;
  const shell = (script) => ({ env: "environment.yml", files, command: ["bash", "-c", script] });

  it("is named: their times, and the folder of --files", () => {
    for (const script of ["[ a -nt b ] && redo", "ls -lt | head -1", "cd build; make all", "find . -newer a"]) {
      expect(fileWarnings(shell(script)).join(), script).to.include("dated 2000-01-01");
    }
    expect(fileWarnings(shell("cat ./test/a.bed | wc -l")).join()).to.include("names test/");
    expect(fileWarnings(shell("ls -l latest/a; bedtools makewindows -g /in/test/a"))).to.eql([]);
  });

  it("is in the working folder unless the command names /data", () => {
    const has = (script) => isInWorkingFolder("file-notes.test.ts", shell(script));
    expect(["cat a", "cat /in/data/a", "cat /data/a"].map(has)).to.eql([true, true, false]);
  });
});

describe("what a program may wrongly expect of its surroundings", () => {
  const { path } = temporaryFolder();
  const write = (name, text = "") => {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), text);
    return path(name);
  };
  const start = process.cwd();
  beforeEach(() => process.chdir(path(".")));
  afterEach(() => process.chdir(start));

  const optionsFor = (name) =>
    name.endsWith(".sh") ? { env: "e.yml", files: name, command: ["bash", name] } : { native: true };

  async function said(name, text, line, more = {}) {
    const options = { ...optionsFor(name), placeholders: true, ...more };
    const inputs = await openInputs({ lines: write("lines", line) }, { program: name, allowsFiles: true });
    const filled = await fillPlaceholders(inputs, { ...options, name, note: () => undefined });
    return (await inputWarnings(readCode(write(name, text), options), inputs, filled, options)).join();
  }

  it("a line break after its line", async () => {
    expect(await said("a.sh", "while IFS= read -r id; do\n:\ndone", "s1")).to.include("without a line break");
    for (const text of [
      'while read id || [ -n "$id" ]; do :; done',
      "seq 3 | while read n; do :; done",
      "while read n; do\n:\ndone < list",
    ]) {
      expect(await said("a.sh", text, "s1"), text).to.equal("");
    }
  });

  it("the folder of its input, and the files beside that", async () => {
    for (const name of ["a_R1.fq", "a_R2.fq", "a_R1.json", "b_R1.fq"]) write(`reads/${name}`);
    const withInput = (text) => said("a.py", text, "reads/a_R1.fq", { arg: ["{}"] });
    expect(await withInput('mate = path.replace("R1", "R2")')).to.include("a_R2.fq beside its input");
    expect(await withInput('path.with_suffix(".json")')).to.include("a_R1.json beside its input");
    expect(await withInput("sample = path.parent.name")).to.include("without its folder's name");
    expect(await withInput('Path(__file__).parent\nname.removesuffix("_R1.fq")\nf"{fastq_R2}"\n# _R2')).to.equal("");
  });

  it("an optional file, and a path in its input", async () => {
    write("site/local.conf");
    const optional = "[ -f site/local.conf ] && . site/local.conf";
    expect(await said("a.sh", optional, "1")).to.include("may need site/local.conf, which");
    expect(await said("a.sh", optional, "1", { files: "." })).to.equal("");
    expect(await said("a.py", "", "site/")).to.include("may need site/, which");
    expect(await said("a.py", "", "site/", { files: "." })).to.equal("");
  });

  it("Windows line ends, which are refused", () => {
    const building = (name, text, ...command) => {
      const files = write(name, text);
      return () => refuseWindowsLineEnds(scriptsOf({ files, command }), command);
    };
    expect(building("a.sh", "sort >/out/a\r\n", "sh", "/data/a.sh")).to.throw("CRLF");
    expect(building("a.sh", "sort >/out/a\n", "sh", "/data/a.sh")).not.to.throw();
    expect(building("a.py", "#!/bin/python\r\n", "/data/a.py")).to.throw("CRLF");
    expect(building("a.py", "#!/bin/python\r\n", "python", "/data/a.py")).not.to.throw();
  });

  it("the commands of a Makefile", () => {
    write("Makefile", "all:\n\tsplit -n $(nproc)");
    expect(processorWarnings(readCode("e.yml", { files: ".", command: ["make"] }), 1, 8).join()).to.include("nproc");
  });

  it("the user's number of processors", () => {
    const warned = (name, text, threads) =>
      processorWarnings(readCode(write(name, text), optionsFor(name)), threads, 8).join();
    for (const [name, text] of [
      ["a.R", "mclapply(x, f, mc.cores = detectCores())"],
      ["a.py", "np.array_split(x, os.cpu_count())"],
      ["a.sh", "split -n $(nproc)"],
    ]) {
      expect(warned(name, text, 1), text).to.include("1 in tasks and 8 here");
      expect(warned(name, text, 8), text).to.equal("");
    }
    expect(warned("a.R", "mclapply(x, f, mc.cores = 4)", 1)).to.equal("");
  });

  it("the echo of the user's sh", () => {
    const noted = (first, ...command) =>
      shellWarnings(readCode("e.yml", { command, files: write("a.sh", `${first}\necho "a\\tb"`) })).length;
    expect([noted("", "sh", "a.sh"), noted("#!/bin/sh", "./a.sh"), noted("#!/bin/bash", "./a.sh")]).to.eql([1, 1, 0]);
  });

  it("the user's fonts", () => {
    const noted = (name, text) => fontWarnings(readCode(write(name, text), { native: true })).length;
    expect([noted("a.R", 'png("a.png")'), noted("a.py", 'rcParams["font.family"] = "Arial"')]).to.eql([1, 1]);
    expect([noted("a.R", 'pdf("a.pdf")'), noted("a.py", 'savefig("a.png")')]).to.eql([0, 0]);
  });

  it("the user's time zone and order of text", () => {
    const korean = { zone: "Asia/Seoul", collation: "ko_KR.UTF-8" };
    const warned = (name, text, environment = "", locale = korean) =>
      localeWarnings(readCode(write(name, text), optionsFor(name)), environment, locale).join();
    for (const [name, text, words] of [
      ["a.py", "datetime.fromtimestamp(t).hour", "Asia/Seoul"],
      ["a.R", "as.POSIXct(t)", "Asia/Seoul"],
      ["a.sh", 'date -d "$1" +%s', "Asia/Seoul"],
      ["a.R", "Sys.glob(pattern)", "ko_KR"],
      ["a.sh", "cut -f4 | sort", "ko_KR"],
      ["a.sh", `printf "%'d" 2404`, "numbers and dates"],
      ["a.sh", "grep -oE '[a-z]+'", "letters"],
      ["a.R", 'read.csv(path, colClasses = "POSIXct")', "Asia/Seoul"],
      ["a.R", "weekdays(day)", "numbers and dates"],
      ["a.sh", "sort -k2,2n -k1,1", "ko_KR"],
      ["a.sh", 'cat "$1"/*.csv', "ko_KR"],
      ["a.sh", 'echo "first: $(ls | head -1)"', "ko_KR"],
      ["a.sh", "bash -c 'sort -n a | sort -t n'", "ko_KR"],
      ["a.sh", "find . -name '*.csv' | xargs sort", "ko_KR"],
    ]) {
      expect(warned(name, text), text).to.include(words);
      expect(warned(name, text, "variables: {TZ: Asia/Seoul, LC_ALL: C}"), text).to.equal("");
      expect(warned(name, text, "", { zone: "UTC", collation: "C.UTF-8" }), text).to.equal("");
    }
    expect(warned("a.py", "sorted(datetime.fromtimestamp(t, tz=zone) for t in times)")).to.equal("");
    for (const text of [
      "sort -k1,1V -k2,2nr > peaks.bed",
      "ls -1v frames/*.png",
      "sort -t, -k2 -n a | sort -t '|' -k 3,3gr | sort -r --numeric-sort",
      `find . -name '*.csv' -o -path "runs/*"`,
      "ls *.csv | wc -l; rm -f parts/*",
      "samtools sort a.bam # then join them",
    ]) {
      expect(warned("a.sh", text), text).to.equal("");
    }
  });
});
