import { appendFileSync, chmodSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { LineReader } from "../src/logs/lines.ts";
import { WarningScanner } from "../src/logs/warnings.ts";
import { Cgroup } from "../src/node/containers/cgroup.ts";
import { LogFile } from "../src/node/containers/log-file.ts";
import { PeakMemory } from "../src/node/containers/peak-memory.ts";
import { RunText } from "../src/requester/logs/run-text.ts";
import { loggedWarnings } from "../src/requester/run/logged.ts";

const MIB = 2 ** 20;

describe("a task's log", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-logs-"));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  for (const [what, written, shown] of [
    ["colours", "\x1b[1;31mé\t한\x1b[0m\x1b(B 👩‍🔬\x9b2J\n", ["é\t한 👩‍🔬"]],
    ["links and titles", "\x1b]8;;file:a\x1b\\link\x1b]0;title\x07!\n", ["link!"]],
    ["an unterminated sequence", "a\x1b]52;c;secret\nb\x1b\n", ["a", "b"]],
    ["a progress bar", "\r 10%\r100%\r\x1b[K\r\n\nnext\r\n", ["100%", "", "next"]],
    ["backspaces", "1/9\b\b\b\b2/9\b\n", ["2/9"]],
    ["changes of direction", "a\u202eb\u2066c\u200f\u061c\u2028\0\x7f\x85\n", ["abc"]],
  ]) {
    it(`is plain text with ${what}, wherever a chunk ends`, () => {
      const bytes = Buffer.from(written);
      for (let at = 0; at <= bytes.length; at++) {
        const reader = new LineReader();
        const first = reader.read(bytes.subarray(0, at));
        expect(reader.partial).not.to.match(/[[\]\ufffd]/);
        expect([...first, ...reader.read(bytes.subarray(at))]).to.eql(shown);
      }
    });
  }

  it("breaks an endless line between characters", () => {
    const reader = new LineReader();
    const written = `a${"😀".repeat(10_000)}`;
    const lines = reader.read(Buffer.from(written));
    expect([lines.length, lines.join("") + reader.partial]).to.eql([2, written]);
  });

  it("shows an unfinished line once it is due, and marks what is missing", () => {
    const run = new RunText();
    const add = (offset, text, now, end) => run.add({ offset, bytes: Buffer.from(text), end }, now);
    const line = (text, isPartial = false) => ({ kind: "line", text, isPartial });
    expect([add(0, "1%", 0), add(2, "\r2%", 1500), run.partial(1500)]).to.eql([[], [], []]);
    expect([run.partial(2000), run.partial(9000)]).to.eql([[line("2%", true)], []]);
    expect(add(105, "last", 9000, { exitCode: 0 })).to.eql([
      line("2%"),
      { kind: "gap", bytes: 100 },
      line("last"),
      { kind: "end", exitCode: 0 },
    ]);
  });

  it("includes a file that grows, and keeps a flood in it from filling the disk", () => {
    const path = join(folder, ".conun-stderr");
    const read = [];
    const file = new LogFile(folder, (bytes, skipped = 0) => read.push([skipped, bytes.length]));
    for (const size of [3, 9 * MIB]) {
      appendFileSync(path, Buffer.alloc(size));
      file.read();
    }
    expect(read.splice(0).flat()).to.eql([0, 3, 0, 65_536, 9 * MIB - 131_072, 65_536]);
    expect(statSync(path).size).to.equal(MIB);
    appendFileSync(path, "last");
    file.read({ ifComplete: true });
    expect(read).to.eql([]);
    chmodSync(path, 0o400);
    file.read({ ifComplete: true });
    expect(read).to.eql([[0, 4]]);
  });

  for (const [kernel, hasMark, spike] of [
    ["without a high-water mark", false, 15],
    ["with a high-water mark", true, 200],
  ]) {
    it(`has a peak memory without the file cache and earlier tasks, under cgroup v2 ${kernel}`, () => {
      const scope = `libpod-${"a".repeat(64)}.scope`;
      const set = (anon, cache, mark) => {
        mkdirSync(join(folder, scope), { recursive: true });
        writeFileSync(join(folder, scope, "memory.stat"), `anon ${anon}\nfile ${cache + 5}\nshmem 5\nanon_thp 0\n`);
        if (hasMark) writeFileSync(join(folder, scope, "memory.peak"), `${mark}\n`);
      };
      set(10, 1000, 1200);
      const peak = new PeakMemory(Cgroup.parse(`0::/${scope}/container`, folder));
      peak.sample();
      expect(peak.bytes).to.equal(spike);
      // A mark that has not risen says nothing new, although the cache in it is gone.
      set(10, 0, 1200);
      for (let i = 0; i < 2; i++) peak.sample();
      expect(peak.bytes).to.equal(spike);
      peak.restart();
      set(20, 0, 0);
      peak.sample();
      rmSync(join(folder, scope), { recursive: true });
      peak.sample();
      peak.close();
      expect(peak.bytes).to.equal(25);
    });
  }
});

describe("warnings in a task's log", () => {
  const scan = (...chunks) => {
    const [failures, warnings] = ["failures", "warnings"].map((sought) => {
      const scanner = new WarningScanner(sought);
      for (const chunk of chunks) scanner.write(Buffer.from(chunk));
      return scanner.finish();
    });
    return failures || warnings ? { ...failures, ...warnings } : undefined;
  };
  const LINES = {
    missingCommand: [
      "bash: line 1: bc: command not found",
      "/data/run.sh: 3: bc: not found",
      "sh: bc: not found",
      'In system("bc") : error in running command',
      "bash: ./a.sh: /bin/zsh: bad interpreter: No such file or directory",
      "env: ‘bc’: No such file or directory",
      "xargs: bc: No such file or directory",
      "timeout: failed to run command 'bc': No such file or directory",
    ],
    missingFile: [
      "bash: line 1: ./tool: No such file or directory",
      "grep: data/genes.bed: No such file or directory",
      "FileNotFoundError: [Errno 2] No such file or directory: 'bc'",
    ],
    permissionDenied: [
      "sh: 1: cannot create work.txt: Permission denied",
      "chown: changing ownership of 'a': Operation not permitted",
      "cannot open file 'a.csv': Permission denied",
    ],
    readOnly: ["OSError: [Errno 30] Read-only file system: '/in/a.fai'"],
    killed: [
      "main: line 3:    41 Killed                  sort big",
      "bash: 41 Segmentation fault      tool",
      "Terminated",
      "Killed",
      "conun: signal 11 has ended the command in line 1 of sh: tool",
    ],
    cutShort: ["conun: error: the task got signal 15"],
    skipped: ["gzip: /in/a.bed has 1 other link -- file ignored"],
    crossDevice: ["ln: failed to create hard link 'b' => '/in/a': Invalid cross-device link"],
    conun: ["conun: warning: something differs"],
  };

  it("finds each wording, wherever the log is cut", () => {
    for (const [kind, lines] of Object.entries(LINES)) {
      for (const line of lines) {
        const log = Buffer.from(`first\n${line}\nlast`);
        for (let at = 0; at < log.length; at++)
          expect(scan(log.subarray(0, at), log.subarray(at)), line).to.eql({ [kind]: line });
        expect(scan(line)).to.eql({ [kind]: line });
      }
    }
  });

  it("fails a task only for a missing or killed command, a skipped file or an interruption", () => {
    const failing = Object.entries(LINES).flatMap(([kind, [line]]) => {
      const scanner = new WarningScanner("failures");
      scanner.write(Buffer.from(`${line}\n`));
      return scanner.failure?.reason.includes(line) ? [[kind, scanner.failure.code]] : [];
    });
    expect(Object.fromEntries(failing)).to.eql({ missingCommand: 127, killed: 1, cutShort: 1, skipped: 1 });
  });

  it("takes ordinary messages for none", () => {
    const lines = [
      "gene TP53: not found",
      "hash: 5: x: not found in cache",
      "conun: downloading",
      "Terminated after 100 iterations",
      "Killed 12 of 40 mutants",
      "no conun: warning: x",
    ];
    expect(scan(lines.join("\n"))).to.equal(undefined);
  });

  it("gives a short example without control characters", () => {
    expect(scan("\x1b[31m\u202ea: Permission denied\x1b[0m\r\n").permissionDenied).to.equal("a: Permission denied");
    const { permissionDenied } = scan("x".repeat(MIB), "Permission ", `denied${"y".repeat(MIB)}`);
    expect(permissionDenied).to.have.length(300).and.include("Permission denied");
  });

  it("reports what was read before the logs failed, as a lower bound", async () => {
    const logs = async function* () {
      yield { kind: "end", task: 7, exitCode: 0, warnings: { readOnly: "line" } };
      throw new Error("Storage is down.");
    };
    const [{ message }] = await loggedWarnings({ logs }, {});
    expect(message).to.equal("at least 1 successful task logged a write to a read-only folder");
  });
});
