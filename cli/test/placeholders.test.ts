import { rejects } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, utimesSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect } from "chai";
import Papa from "papaparse";
import { asOnWindows } from "../../test/lib/file-names.ts";
import { namedFileWarnings } from "../src/commands/job/inputs/exposure.ts";
import { openInputs } from "../src/commands/job/inputs/inputs.ts";
import { mountsOf, namesColumn } from "../src/commands/job/placeholders/command.ts";
import { fillPlaceholders } from "../src/commands/job/placeholders/fill.ts";
import { temporaryFolder } from "./lib/cli.ts";

const ODD = ["a  b", "it's", '"q"', "-n", "one\ntwo", "{x}{}", "$(echo no); `echo no` $HOME $&", "*", "a\\", ""];

describe("placeholders", () => {
  const { path } = temporaryFolder();
  const write = (name, text = "") => {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), text);
    return path(name);
  };
  const touch = (names) => names.split(" ").map((name) => write(name));
  const table = (text) => ({ csv: write("table.csv", text) });
  const oddTable = () => table(Papa.unparse([["id", "x"], ...ODD.map((value) => ["row", value])]));

  /** With --env, unless the options say otherwise. */
  async function fill(source, words, options = {}) {
    const command = typeof words === "string" ? words.split(" ") : words;
    const isHeader = (cells) => namesColumn({ env: "e.yml", command, ...options }, cells);
    const inputs = await openInputs(source, { program: "image", allowsFiles: true, isHeader });
    const notes = [];
    const note = (text) => notes.push(text);
    const filled = await fillPlaceholders(inputs, { env: "e.yml", command, name: "image", note, ...options });
    const tasks = await Array.fromAsync(filled?.read() ?? []);
    const commands = tasks.map(({ args }) => [...filled.command, ...args.slice(1)]);
    return { filled, tasks, commands, lines: commands.map((one) => one.join(" ")), notes: notes.join("\n") };
  }

  it("sends the files that cells name, relative to the table, and passes other cells as values", async () => {
    const [first, second] = touch("reads/a_1.fq reads/a_2.fq reads/unused.fq");
    const source = table("id,reads1,Read 2,other\nA,reads/a_1.fq,reads/a_2.fq,reads/unused.fq");
    const { lines, tasks, notes } = await fill(source, "align -R ID:{id} {reads1} --in={3} -o /out/{reads1/.}.{#}");
    expect(lines).to.eql(["align -R ID:A /in/a_1.fq --in=/in/a_2.fq -o /out/a_1.1"]);
    expect(tasks[0]).to.have.keys("args", "files");
    expect(tasks[0].files).to.eql({ "a_1.fq": first, "a_2.fq": second });
    expect(notes).to.not.include("warning");
    expect((await fill(source, ["cat", "{Read 2}", "{other:text}"])).lines).to.eql(["cat /in/a_2.fq reads/unused.fq"]);
    expect((await fill(source, "cat {id}", { keepsRows: true })).tasks[0].stdin).to.match(/^A,/);
  });

  it("has GNU parallel's forms for files and lines, also in --arg", async () => {
    touch("in/sub/-a.tar.gz");
    const folder = { folder: path("in") };
    expect((await fill(folder, "gzip {} -o {.}.bz2")).notes).to.include("/in, which is read-only");
    const forms = "x {} {.} {/} {//} {/.} {#} {1} /out/{.}";
    expect((await fill(folder, forms)).lines).to.eql([
      "x /in/-a.tar.gz /in/-a.tar -a.tar.gz /in -a.tar 1 /in/-a.tar.gz /out/sub/-a.tar",
    ]);
    expect((await fill({ lines: write("list", "d.e/f.g\n7") }, forms)).lines).to.eql([
      "x d.e/f.g d.e/f f.g d.e f 1 d.e/f.g /out/d.e/f",
      "x 7 7 7 . 7 2 7 /out/7",
    ]);
    const { filled, tasks } = await fill(folder, [], { env: undefined, placeholders: true, arg: ["-n", "{/}"] });
    expect([filled.command, tasks[0].args]).to.eql([[], ["image", "-n", "-a.tar.gz"]]);
    expect(tasks[0]).to.have.keys("args", "stdin");
  });

  it("takes a backslash for a separator in the parts of a path, only on Windows", async () => {
    touch("d.e\\f.g folder\\/a");
    const source = table("file,folder\nd.e\\f.g,folder\\");
    const forms = "x {file/} {file/.} /out/{file.} /out/{file//} {file:text}";
    expect((await asOnWindows(() => fill(source, forms))).lines).to.eql(["x f.g f /out/d.e/f /out/d.e d.e\\f.g"]);
    expect((await asOnWindows(() => fill(source, "x {folder}"))).lines[0]).to.match(/\/$/);
    expect((await fill(source, "x {file/}")).lines).to.eql(["x d.e\\f.g"]);
  });

  it("keeps an index beside its file, also if base names are equal", async () => {
    const [a, aIndex, b, bIndex] = touch("a/x.bam a/x.bam.bai b/x.bam b/x.bai");
    const { lines, tasks } = await fill(table("t,n,d\na/x.bam,b/x.bam,a/"), "call {t} {n} {t} {d}");
    expect(lines).to.eql(["call /in/x.bam /in/2/x.bam /in/x.bam /in/a/"]);
    expect(tasks[0].files).to.eql({ "x.bam": a, "x.bam.bai": aIndex, "2/x.bam": b, "2/x.bai": bIndex, a: path("a") });
  });

  it("leaves out an outdated index, and names one that copying may have made older", async () => {
    const sheet = table("genome,index\nref/g.fa,ref/g.fa.fai");
    const sent = async (bytes, olderSeconds, command = "cut {genome}", source = sheet) => {
      utimesSync(write("ref/g.fa", Buffer.alloc(bytes)), 1e9, 1e9);
      utimesSync(write("ref/g.fa.fai"), 1e9, 1e9 - olderSeconds);
      const { tasks, notes } = await fill(source, command);
      return [Object.keys(tasks[0].files).join(), /older than its file, and is ([\w ]+).*g\.fa\.fai/.exec(notes)?.[1]];
    };
    expect(await sent(9, -60)).to.eql(["g.fa,g.fa.fai", undefined]);
    expect(await sent(9, 1)).to.eql(["g.fa,g.fa.fai", undefined]);
    expect(await sent(9, 3)).to.eql(["g.fa", "not sent"]);
    expect(await sent(20e6, 3)).to.eql(["g.fa,g.fa.fai", "sent"]);
    expect(await sent(9, 3, "cut {genome} {index}")).to.eql(["g.fa,g.fa.fai", "sent"]);
    expect(await sent(9, 3, "cut {:path}", { lines: write("list", "ref") })).to.eql(["ref", "sent"]);
  });

  it("keeps the slash at the end of a folder's name", async () => {
    touch("plate/well/z.txt");
    const { lines } = await fill(table("dir\nplate/well/\nplate/well/.\nplate/well"), "ls {dir}");
    expect(lines).to.eql(["ls /in/well/", "ls /in/well/.", "ls /in/well"]);
  });

  it("warns if a file's folder is not the local one", async () => {
    touch("alone/a.fq both/a.fq both/b.fq");
    const notesOf = async (row, command) => (await fill(table(`f,g\nalone/a.fq,alone/a.fq\n${row}`), command)).notes;
    expect(await notesOf("both/a.fq,x", "ls {f//}")).to.match(
      /warning: \{f\/\/\} is not .*both, which has 2 .*\(a\.fq\)/,
    );
    expect(await notesOf("alone/a.fq,both/b.fq", "ls {f//} {g}")).to.match(/alone, which has 1 .*\(a\.fq, b\.fq\)/);
    expect(await notesOf("both/a.fq,both/b.fq", "ls {f//} {g}")).to.not.include("warning");
    expect(await notesOf("both/a.fq,x", "ls {f} /out/{f//}")).to.not.include("warning");
  });

  it("leaves out an empty file cell at the end of a command, and never moves another argument", async () => {
    touch("a_1.fq a_2.fq b_1.fq");
    const sheet = table("id,r1,r2,note\nA,a_1.fq,a_2.fq,\nB,b_1.fq,,\nC,,,");
    const { commands, tasks, notes } = await fill(sheet, "cat {r1} {r2}");
    expect(commands).to.eql([
      ["cat", "/in/a_1.fq", "/in/a_2.fq"],
      ["cat", "/in/b_1.fq"],
      ["cat", "", ""],
    ]);
    expect(tasks[1].files).to.have.keys("b_1.fq");
    expect(notes).to.match(/2 rows with an empty cell in place of a file; line 3 runs: cat \/in\/b_1.fq$/);
    const middle = await fill(sheet, "x {r1} {r2} {r2//} {note}");
    expect(middle.commands[1]).to.eql(["x", "/in/b_1.fq", "", "", ""]);
    expect(middle.notes).to.include("{note} is empty in every row");
    if (process.platform === "win32") return;
    const script = "[ -n {r2} ] || echo single {r1} $#";
    for (const [rest, printed] of [
      [["sh", "{r1}", "{r2}"], 1],
      [["{r2}"], 0],
    ]) {
      const [program, ...args] = (await fill(sheet, ["sh", "-c", script, ...rest])).commands[1];
      expect(execFileSync(program, args, { encoding: "utf8" })).to.equal(`single /in/b_1.fq ${printed}\n`);
    }
  });

  it("runs every row of a sheet without a header, or refuses it", async () => {
    touch("a.fq b.fq");
    await rejects(fill(table("2,a.fq\n3,b.fq"), "cat {2}"), { message: /found "a.fq"/, hint: /--header-line 0/ });
    expect((await fill({ csv: path("table.csv"), headerLine: 0 }, "cat {2}")).lines).to.eql([
      "cat /in/a.fq",
      "cat /in/b.fq",
    ]);
    expect((await fill(table("s1,s2\ns3,s4"), "echo {s2}")).lines).to.eql(["echo s4"]);
    const { lines, notes } = await fill({ ...table("2,x\nfirst,second"), headerLine: 1 }, "echo {2}");
    expect(lines).to.eql(["echo first"]);
    expect(notes).to.include("warning: {2} stands for column 1");
  });

  it("refuses a missing file and an unknown column", async () => {
    touch("r/a.fq");
    await rejects(fill(table("f\nr/a.fq\nb.fq\nc.fq"), "cat {f}"), /Line 3: \{f\} names local files.*"b.fq"/);
    await rejects(fill(table("f\nr/b.fq"), "cat {f}"), /Line 2/);
    await rejects(fill(table("f,g\nr/a.fq,x\n,y\nr/b.fq,z"), "cat {f}"), /Line 4/);
    await rejects(fill({ lines: write("list", "r/a.fq\n\nr/a.fq") }, "cat {}"), /Line 2: .* this line is empty/);
    for (const text of ["{raeds}", "{Reads/.}", "{4}", "{}", "{twice}"])
      await rejects(fill(table("reads,twice,twice\n1,2,3"), `cat ${text}`), /does not name one column.*reads/);
    await rejects(fill(table("f\nls"), "{f}"), /cannot name the command/);
    await rejects(fill({ lines: write("long", "x".repeat(130_000)) }, "echo {}"), /Input 1 .* more than/);
  });

  it("does not send what a value only happens to name", async () => {
    touch("test/x");
    const { lines, notes } = await fill(table("split\ntrain\ntest\n.\n/"), "fit {split}");
    expect(lines).to.eql(["fit train", "fit test", "fit .", "fit /"]);
    expect(notes).to.include('although "test"');
    await rejects(fill(table("split\ntrain\ntest"), "fit {split}"), { hint: /\{split:text\}/ });
  });

  it("refuses words that all name local folders, unless the command or the header says what they are", async () => {
    touch("train/x test/x");
    const splits = { lines: write("splits.txt", "train\ntest\n") };
    await rejects(fill(splits, "fit {}"), { message: /"train", could be words or/, hint: /\{:text\}.*\{:path\}/ });
    const words = await fill(splits, "fit {:text}");
    expect([words.lines, words.tasks[0].files]).to.eql([["fit train", "fit test"], undefined]);
    const paths = ["fit /in/train", "fit /in/test"];
    expect((await fill(splits, "fit {:path}")).lines).to.eql(paths);
    expect((await fill(table("split\ntrain\ntest"), "fit {split:path}")).lines).to.eql(paths);
    expect((await fill(table("run_dir\ntrain\ntest"), "fit {run_dir}")).lines).to.eql(paths);
    await rejects(fill(table("split\na\nb\ntest"), "fit {split:path}"), /Line 2: .*there is no "a"/);
  });

  it("names files outside the table's folder", async () => {
    const files = touch("sheet/a.fq other/a.fq");
    expect((await namedFileWarnings(files, path("sheet"))).join()).to.match(/other folders, .*: \S*other$/);
  });

  it("passes any value as one argument", async () => {
    expect((await fill(oddTable(), "echo {x}")).commands).to.eql(ODD.map((value) => ["echo", value]));
  });

  it("gives a shell its values as parameters, and leaves it its own", async function () {
    if (process.platform === "win32") this.skip();
    const script = `# it's a comment\nf() { printf '<%s>' {x} "a{x}" "$(printf %s {x})" "$@"; }; f "$0" "$@"`;
    for (const shell of ["sh -c", "env A=1 bash -euo pipefail -c"]) {
      const { commands } = await fill(oddTable(), [...shell.split(" "), script, "name", "{id}"]);
      const printed = commands.map(([program, ...args]) => execFileSync(program, args, { encoding: "utf8" }));
      expect(printed).to.eql(ODD.map((x) => `<${x}><a${x}><${x}><name><row>`));
    }
  });

  it("refuses a placeholder where its value would be code", async () => {
    const scripts = [
      "echo '{x}'",
      "eval echo {x}",
      'awk "/{x}/" a | cut -f 1',
      'echo "$(awk "/{x}/" a)"',
      "echo tool {x} | sh",
      "printf %s $' \\' {x}'",
      "echo $(({x}+1))",
      'sh -c "echo {x}"',
      "echo `echo {x}`",
      'python -c "f({x})"',
    ];
    const others = [
      ["python", "-cf({x})"],
      ["node", "--eval={x}"],
      ["parallel", "echo", "{x}", ":::", "1"],
      ["python3", "-uc", "f({x})"],
      ["Rscript", "-e", "1", "-e", "f({x})"],
      ["awk", "-F", ",", "$1>{x}"],
    ];
    for (const command of [...scripts.map((script) => ["sh", "-c", script]), ...others])
      await rejects(fill(table("x\n1"), command), { message: /\{x\} is inside a script/, hint: / \{x\}/ });
    for (const command of ["python fit.py -c {x}", "awk -v n={x} {print} {x}", "bash run.sh -c {x}"])
      expect((await fill(table("x\n1"), command)).lines).to.eql([command.replaceAll("{x}", "1")]);
    for (const script of ["python -V; grep -c {x} a", "sort -t$'\\t' {x} | sha1sum", "cat a | bash run.sh {x}"])
      expect((await fill(table("x\n1"), ["bash", "-c", script])).commands[0].at(-1)).to.equal("1");
  });

  it("keeps other braces", async () => {
    const kept = ["$" + "{x}", "{print $1}", '{"a":{"b":1}}', "{a,b}", "{1..3}", "{print}"];
    const { commands } = await fill(table("x\n1"), ["echo", "{{x}}", "{{}}", "{{y}}", ...kept]);
    expect(commands).to.eql([["echo", "{x}", "{}", "{y}", ...kept]]);
    await rejects(fill(table("x\n1"), "find . -exec wc {} +"), /belong to find or xargs/);
    await rejects(fill(table("x,y\n1,2"), "grep -E A{2} {x}"), /\{2\} could stand/);
    expect(await fill(table("x\n1"), "jq {x}", { placeholders: false })).to.include({ filled: undefined, notes: "" });
  });

  it("changes no command without --env, and tells a user who may have wanted that", async () => {
    const released = (command) => fill(table("name\n1"), command, { env: undefined });
    for (const command of ["find . -exec wc {} +", "xargs -I {} echo {}", "awk {print}", "echo {{name}}"])
      expect(await released(command)).to.include({ filled: undefined, notes: "" });
    const { filled, notes } = await released("jq {name}");
    expect(filled).to.equal(undefined);
    expect(notes).to.include("{name} is passed unchanged; add --placeholders");
  });

  it("finds the mounts that a command and its cells name, only with --env", async () => {
    const command = ["x", "/mnt/genomes/ref.fa", "--db=/mnt/blast", "cat '/mnt/a.b/c'", "/out/mnt/no", "/mnt/no{x}"];
    expect(mountsOf({ env: "e.yml", command, mount: "m,n" })).to.eql(["m", "n", "genomes", "blast", "a.b"]);
    expect(mountsOf({ image: "saved", command, placeholders: true })).to.eql([]);
    expect(mountsOf({ env: "e.yml", command, placeholders: false })).to.eql([]);
    touch("b.fq");
    const { filled, lines } = await fill(table("f\n/mnt/run-7/a.fq\nb.fq"), "cat {f}");
    expect([filled.mounts, lines]).to.eql([["run-7"], ["cat /mnt/run-7/a.fq", "cat /in/b.fq"]]);
  });

  it("reads the files of JSON tasks, and still takes an object with only `files` as a value", async () => {
    const read = async (line, allowsFiles) =>
      Array.fromAsync((await openInputs({ jsonl: write("t.jsonl", line) }, { program: "p", allowsFiles })).read());
    const task = '{"args":[],"files":{"a/b":"c"},"stdinFile":"d"}';
    expect(await read(task, true)).to.eql([{ args: [], files: { "a/b": path("c") }, stdinFile: path("d") }]);
    await rejects(read(task, false), /only a container job/);
    expect(await read('{"files":{"a":"b"}}', true)).to.eql(['{"files":{"a":"b"}}']);
  });
});
