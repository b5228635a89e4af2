import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { packTar } from "modern-tar";
import { Admission, admitAll, awaitsAdmission } from "../src/access/admission.ts";
import { restoreBackup, restoreSnapshot } from "../src/backup/restore.ts";
import { saveArchive } from "../src/backup/save.ts";
import { SIGNED, signOnce } from "../src/backup/sign-once.ts";
import { type MemberFolder, openFolder } from "../src/folder/folder.ts";
import { Roster } from "../src/member/roster.ts";
import { found } from "./lib/network.ts";

const CHAIN = "data/execution/geth/chaindata/000001.sst";
const KEYS = ["member.toml", "keys.json", "genesis.json", SIGNED];

describe("the backup of a sole validator", function () {
  this.timeout(120_000);
  const { signal } = new AbortController();
  const FILES = {
    [CHAIN]: "blocks",
    "data/storage/storage.db": "pins",
    "data/storage/blocks/AB/LARGEAB.data": randomBytes(20e6),
    "data/storage/checkpoints/empty": "",
    "data/access.bin": "users",
  };
  let path: string;
  let folder: MemberFolder;
  const at = (...parts) => join(path, ...parts);
  const write = (name, content) => {
    mkdirSync(dirname(join(folder.path, name)), { recursive: true });
    writeFileSync(join(folder.path, name), content);
  };
  const failure = (work) => work.then(() => "", String);
  const beforeStart = (one) => signOnce(one, new Roster(one).seats, signal);

  /** As releases up to 0.3.0 wrote it. */
  async function writeVersion1(file, names) {
    const entry = (name, body) => ({ header: { name, size: body.length }, body });
    const files = names.map((name) => entry(name, readFileSync(join(folder.path, name))));
    const label = entry("conun-backup.v1", Buffer.from(folder.genesis.consensus.chain_id));
    writeFileSync(at(file), gzipSync(await packTar([label, ...files])));
  }

  before(async () => {
    path = mkdtempSync(join(tmpdir(), "conun-backup-"));
    [folder] = await found(at("lab"), 1);
    for (const [name, content] of Object.entries(FILES)) write(name, content);
    write(SIGNED, JSON.stringify({ height: "125", round: 0, step: 3 }));
  });
  after(() => rmSync(path, { recursive: true, force: true }));

  it("holds the chain and the job data by default, and leaves no copy behind, not even a killed backup's", async () => {
    for (const parent of ["data", "data/storage"]) write(`${parent}/copy-99999999_left/file`, "");
    write("data/storage/blocks/AB/.HALFAB.data.tmp", "half");
    await saveArchive(folder, at("all.tgz"), { kind: "backup", signal });
    expect(readdirSync(folder.path, { recursive: true }).filter((name) => name.includes("copy-"))).to.eql([]);
    const restored = await restoreBackup(at("all.tgz"), at("new-disk", "server"), signal);
    for (const [name, content] of Object.entries(FILES)) {
      expect(readFileSync(join(restored.path, name)).equals(Buffer.from(content)), name).to.equal(true);
    }
    expect(readdirSync(join(restored.path, "data/storage/blocks/AB"))).to.eql(["LARGEAB.data"]);
  });

  it("may sign at once, and keeps the backup's secrets waiting until they are admitted", async () => {
    const restored = await openFolder(at("new-disk", "server"));
    await beforeStart(restored);
    expect(existsSync(join(restored.path, SIGNED))).to.equal(false);
    const admission = new Admission(restored);
    admission.noteSecrets(["old"]);
    admission.noteSecrets(["old", "new"]);
    const waiting = () => ["old", "new", undefined].map((hash) => admission.keepsWaiting(hash));
    expect(waiting()).to.eql([true, false, true]);
    await admitAll(restored);
    expect(waiting()).to.eql([false, false, false]);
  });

  it("restores nothing from a file that is cut off, or has a flipped bit", async () => {
    const whole = readFileSync(at("all.tgz"));
    const flipped = Buffer.from(whole);
    flipped[whole.length >> 1] ^= 1;
    for (const damaged of [whole.subarray(0, whole.length >> 1), whole.subarray(0, -4), flipped]) {
      writeFileSync(at("damaged.tgz"), damaged);
      expect(await failure(restoreBackup(at("damaged.tgz"), at("damaged"), signal))).to.contain("is damaged");
      expect(existsSync(at("damaged"))).to.equal(false);
    }
  });

  it("restores an earlier release's backup with the chain", async () => {
    await writeVersion1("chain.tgz", [...KEYS, CHAIN]);
    const restored = await restoreBackup(at("chain.tgz"), at("earlier"), signal);
    await beforeStart(restored);
    expect(awaitsAdmission(restored)).to.equal(true);
  });

  it("explains at once why an earlier release's backup without the chain cannot start, until it gets a snapshot", async () => {
    await writeVersion1("keys.tgz", [...KEYS, "data/access.bin"]);
    expect(await failure(restoreBackup(at("keys.tgz"), at("keys"), signal))).to.contain("but not its chain");
    const restored = await openFolder(at("keys"));
    expect(restored.keys).to.eql(folder.keys);
    expect(await failure(beforeStart(restored))).to.contain("but not its chain");
    await saveArchive(folder, at("snapshot.tgz"), { kind: "snapshot", signal });
    await restoreSnapshot(at("snapshot.tgz"), restored, signal);
    await beforeStart(restored);
    expect(readdirSync(at("keys", "data"))).to.have.members(["consensus", "execution", "unreviewed"]);
  });
});
