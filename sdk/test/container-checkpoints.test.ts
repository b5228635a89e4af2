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
import { until } from "../../test/lib/until.ts";
import { WarningScanner } from "../src/logs/warnings.ts";
import { CopyFile, entryOf, writeCopy } from "../src/node/containers/checkpoints/copy-file.ts";
import { listFolder } from "../src/node/containers/checkpoints/listing.ts";
import { SaveRhythm } from "../src/node/containers/checkpoints/save-rhythm.ts";
import { SaveWatch } from "../src/node/containers/checkpoints/save-watch.ts";
import { TaskCheckpoint } from "../src/node/containers/checkpoints/task-checkpoint.ts";
import { OutputSpool } from "../src/node/containers/output-spool.ts";
import { WorkingFolder } from "../src/node/containers/working-folder.ts";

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

  it("is copied as it is, with the output, once a file in it has stayed open for ten minutes", async () => {
    const mounts = { "/checkpoint": join(folder, "checkpoints", "task"), "/out": join(folder, "out"), "/tmp": folder };
    for (const path of [mounts["/checkpoint"], mounts["/out"], join(folder, "copies")])
      mkdirSync(path, { recursive: true });
    await using database = await open(join(mounts["/checkpoint"], "db"), "w");
    await database.write("rows");
    const stdout = spoolOf("printed");
    let seconds = 0;
    const watch = new SaveWatch(
      {
        mounts,
        out: new WorkingFolder(folder, undefined, folder),
        streams: { stdout, settleOutput: () => stdout.bytes, pollLog() {}, failures: new WarningScanner("failures") },
        seconds: () => seconds,
        pids: () => [`${process.pid}`],
        frozen: (work) => work(),
      },
      new TaskCheckpoint({ folder: mounts["/checkpoint"], key: "", diskBytes: 100, name: () => "" }),
    );
    const { index } = await until("it has a copy", () => {
      seconds += 50;
      watch.poll();
      return CopyFile.read(join(folder, "copies", "task"));
    });
    await watch.close();
    expect(index.seconds).to.be.at.least(600);
    expect([index.stdoutBytes, index.entries.map(({ name, size }) => [name, size])]).to.eql([7, [["db", 4]]]);
  });

  describe("as one file", () => {
    // Only the copies of earlier releases have `earlierBytes`.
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
