import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import fc from "fast-check";
import { CopyFile, entryOf, writeCopy } from "../src/node/containers/checkpoints/copy-file.ts";
import { listFolder } from "../src/node/containers/checkpoints/listing.ts";
import { ResumedOutput } from "../src/node/containers/checkpoints/resumed-output.ts";
import { SaveRhythm } from "../src/node/containers/checkpoints/save-rhythm.ts";
import { OutputSpool } from "../src/node/containers/output-spool.ts";

describe("a container's checkpoint", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-checkpoint-"));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  function spoolOf(text = "") {
    const spool = new OutputSpool(join(folder, "spool"), { outputBytes: 2 ** 20 });
    spool.write(Buffer.from(text));
    return spool;
  }

  describe("keeps the output", () => {
    /** The first run has printed `before` its save and `after` it. The second prints `again`, in chunks of `size`. */
    function resumed(before, after, again, size = 1000) {
      const spool = spoolOf(before + after);
      const output = new ResumedOutput(spool, before.length);
      for (let at = 0; at < again.length; at += size) output.write(Buffer.from(again.slice(at, at + size)));
      output.settle();
      return spool.start.toString();
    }

    it("of a loop as if it had not been interrupted", () => {
      const shape = fc.record({
        header: fc.constantFrom("", "step,loss\n", "model\n=====\n"),
        opening: fc.constantFrom("", "step # begins\n"),
        closing: fc.constantFrom("loss #\n", "loss #\n-----\n", "#\n#.5\n"),
        savedAfter: fc.integer({ min: 2, max: 12 }),
        hasBegunNext: fc.boolean(),
        size: fc.integer({ min: 1, max: 40 }),
      });
      fc.assert(
        fc.property(shape, ({ header, opening, closing, savedAfter, hasBegunNext, size }) => {
          const steps = (from, to) =>
            Array.from({ length: to - from }, (_, i) => (opening + closing).replaceAll("#", `${from + i}`)).join("");
          const after = hasBegunNext ? opening.replace("#", `${savedAfter}`) : "";
          const output = resumed(header + steps(0, savedAfter), after, header + steps(savedAfter, 14), size);
          expect(output).to.equal(header + steps(0, 14));
        }),
        { numRuns: 500 },
      );
    });

    it("once if the program prints all of it again", () => {
      expect(resumed("1\n2\n", "", "1\n2\n3\n")).to.equal("1\n2\n3\n");
    });

    it("of steps that print the same line", () => {
      expect(resumed("ok\nok\nok\n", "", "ok\nok\n")).to.equal("ok\n".repeat(5));
    });

    it("with what only a resumed run prints", () => {
      expect(resumed("head\n1\n", "", "head\nresuming\n2\n")).to.equal("head\n1\nresuming\n2\n");
    });
  });

  it("is not taken in a short pause between two files of one save", () => {
    const rhythm = new SaveRhythm(0);
    const changeAfterPause = (now) => [rhythm.noteNoChange(now), rhythm.noteChange(now)];
    changeAfterPause(8);
    expect(rhythm.hasEnded(9)).to.equal(false);
    changeAfterPause(9);
    expect([rhythm.hasEnded(12.9), rhythm.hasEnded(13)]).to.eql([false, true]);
    changeAfterPause(3600);
    expect([rhythm.hasEnded(3609), rhythm.hasEnded(3610)]).to.eql([false, true]);
  });

  it("is not put off because the worker did not look for a while", () => {
    const rhythm = new SaveRhythm(0);
    rhythm.noteNoChange(0.4);
    rhythm.noteChange(8);
    expect([rhythm.hasEnded(8.1), rhythm.hasEnded(8.3)]).to.eql([false, true]);
  });

  describe("as one file", () => {
    const INDEX = { version: 1, key: "", seconds: 1, progress: 1, warnings: [], stdoutBytes: 4, earlierBytes: 0 };
    function rootsIn(name) {
      const roots = { "/checkpoint": join(folder, name, "checkpoint"), "/out": join(folder, name, "out") };
      for (const path of Object.values(roots)) mkdirSync(path, { recursive: true });
      return roots;
    }
    async function copyOf(entries, roots = rootsIn("empty")) {
      await using file = await open(join(folder, "copy"), "w");
      await writeCopy(file, { ...INDEX, entries }, roots, spoolOf("keptlater"));
      return join(folder, "copy");
    }

    it("restores names, modes, times and links, and is refused if it is cut off", async () => {
      const [from, to] = [rootsIn("from"), rootsIn("to")];
      mkdirSync(join(from["/checkpoint"], "단계 1"));
      writeFileSync(join(from["/checkpoint"], "단계 1/run"), "state", { mode: 0o750 });
      symlinkSync("단계 1", join(from["/checkpoint"], "last"));
      const listing = [...(await listFolder(from["/checkpoint"]))];
      const path = await copyOf(await Promise.all(listing.map((one) => entryOf(from, "/checkpoint", ...one))), from);
      const stdout = spoolOf();
      await (await CopyFile.read(path)).restore(to, stdout);
      const [was, is] = [from, to].map((roots) => statSync(join(roots["/checkpoint"], "last/run")));
      expect([is.mode, readlinkSync(join(to["/checkpoint"], "last"))]).to.eql([was.mode, "단계 1"]);
      expect(is.mtimeMs).to.be.closeTo(was.mtimeMs, 1);
      expect([readFileSync(join(to["/checkpoint"], "last/run"), "utf8"), `${stdout.start}`]).to.eql(["state", "kept"]);

      const bytes = readFileSync(path);
      for (const length of [0, 3, 40, bytes.length - 1]) {
        writeFileSync(path, bytes.subarray(0, length));
        expect(await CopyFile.read(path), `${length} bytes`).to.equal(undefined);
      }
    });

    it("is refused if a name leads out of its folder", async () => {
      const entry = (name, kind = "file") => ({
        root: "/out",
        name,
        kind,
        mode: 0o644,
        modified: 0,
        size: 0,
        target: "/",
      });
      expect(await CopyFile.read(await copyOf([entry("a", "folder"), entry("a/b")]))).not.to.equal(undefined);
      for (const entries of [
        [entry("../a")],
        [entry("/a")],
        [entry("\u012e\u012e", "folder")],
        [entry("a", "link"), entry("a/b")],
        [entry("a", "folder"), entry("a", "link"), entry("a/b")],
      ]) {
        expect(await CopyFile.read(await copyOf(entries)), JSON.stringify(entries)).to.equal(undefined);
      }
    });
  });
});
