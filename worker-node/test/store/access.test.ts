import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Hex } from "@conun/sdk";
import type { ErrorDescription } from "@conun/sdk/internal";
import { type AssignmentId, commitment } from "@conun/vm";
import { expect } from "chai";
import { parseConfig } from "../../src/config/load.ts";
import type { CheckResult } from "../../src/doctor/check.ts";
import { createLog } from "../../src/log.ts";
import { openDatabase } from "../../src/store/database.ts";
import { Journal } from "../../src/store/journal.ts";
import { Notes } from "../../src/store/notes.ts";
import { openKeeper } from "../../src/store/open-keeper.ts";
import { SpareJournals } from "../../src/store/spare-journals.ts";
import { account, commitmentOf, word } from "../lib/samples.ts";

const SCRIPT = [
  process.execPath,
  "--conditions=conun-source",
  fileURLToPath(new URL("../lib/state-as-user.ts", import.meta.url)),
];
const NOBODY = "65534";
const IS_ROOT = process.getuid?.() === 0;

type Said = Record<"journal" | "lock" | "network", ErrorDescription | null> & { failed: CheckResult[] };

describe("a state directory", function () {
  this.timeout(120_000);
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-state-"));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  const opening = { resultRoot: word(5), totalSteps: 1234n, salt: word(6) };
  const entry = {
    ...{ ...commitmentOf(1, 2), ...opening, slot: 0, turn: 0, allotment: 1 },
    commitment: commitment({ assignmentId: word(1) as AssignmentId, allotmentId: word(1), ...opening }) as Hex,
  };
  async function withJournal(name: string) {
    const path = join(folder, name, "worker.db");
    const database = await openDatabase(path);
    new Journal(database).commit(entry);
    new Notes(database).set("code", "of the fleet");
    return { path, database };
  }
  const said = ([program = "", ...args]: readonly string[]): Said[] =>
    JSON.parse(execFileSync(program, args, { encoding: "utf8" }));

  it("that is read-only, or has files of root, is not damaged, and the command that is advised mends it", async function () {
    if (process.platform === "win32") this.skip();
    const folders = (IS_ROOT ? ["closed", "sudo"] : ["closed"]).map((name) => join(folder, name));
    const [closed = "", sudo = ""] = folders;
    for (const one of folders) (await withJournal(one.slice(folder.length))).database.close();
    writeFileSync(join(closed, "networks.json"), "{}", { mode: 0 });
    if (IS_ROOT) {
      execFileSync("chown", ["-R", NOBODY, folder]);
      execFileSync("chown", ["0", join(sudo, "worker.db")]);
      for (const name of ["seat.lock", "networks.json"]) writeFileSync(join(sudo, name), "", { mode: 0o600 });
    }
    chmodSync(closed, 0o500);
    const ask = () => said([...SCRIPT, IS_ROOT ? NOBODY : "same", ...folders]);
    for (const [i, { failed, journal, lock, network }] of ask().entries()) {
      for (const error of [journal, lock]) {
        expect(error?.code).to.equal("STATE_UNUSABLE");
        expect(error?.message).to.match(i === 0 ? /is read-only\. Nothing is damaged/ : /belongs to root/);
      }
      expect(failed.map(({ name }) => name)).to.deep.equal(["state", "journal"]);
      expect(network?.message).to.match(/networks\.json: the user \S+ has no permission to read it/);
      const [, command = ""] = /`(?:sudo )?(.*)`/.exec(journal?.hint ?? "") ?? [];
      execFileSync("sh", ["-c", command]);
    }
    for (const after of ask()) expect(after).to.deep.include({ failed: [], journal: null, lock: null });
    using database = await openDatabase(join(closed, "worker.db"));
    expect(new Journal(database).all()).to.deep.equal([entry]);
  });

  it("on a full disk fails in doctor, and is not damaged", function () {
    const mounted = (script: string) => [
      "unshare",
      "-rm",
      "sh",
      "-c",
      `mount -t tmpfs -o size=64k,mode=700 none "$0" && ${script}`,
      folder,
    ];
    if (spawnSync("unshare", mounted("true").slice(1)).status !== 0) this.skip();
    const [full] = said([...mounted('head -c 65536 /dev/zero > "$0/filler" && exec "$@"'), ...SCRIPT, "same", folder]);
    expect(full?.failed.map(({ name }) => name)).to.include("disk");
    expect(full?.failed[0]?.todo).to.match(/delete nothing in/);
    expect(full?.journal?.code).to.be.oneOf(["DISK_FULL", "STATE_UNUSABLE"]);
  });

  /** What a worker that starts there finds of the opening, and of the rest. */
  async function saved(path: string, promised = entry) {
    const log = createLog("silent");
    const keeper = await openKeeper({ path, operator: account(1), config: parseConfig({}), log });
    const database = await keeper.open(new AbortController().signal);
    const spares = new SpareJournals({ dataDir: join(path, ".."), journal: new Journal(database), log });
    const found = { salt: spares.restore(promised)?.salt, code: new Notes(database).get("code")?.value };
    await keeper.close();
    return found;
  }

  it("with a table that is destroyed keeps the others, and the openings in that one", async () => {
    const { path, database } = await withJournal("state");
    const page = Number(
      database.prepare("SELECT rootpage FROM sqlite_schema WHERE name = 'commitment'").get()?.rootpage,
    );
    database.close();
    writeFileSync(path, readFileSync(path).fill(7, (page - 1) * 4096, (page - 1) * 4096 + 16));
    expect(await saved(path)).to.deep.equal({ salt: entry.salt, code: "of the fleet" });
    expect((await saved(path, { ...entry, allotment: 2 })).salt, "what does not open it").to.equal(undefined);
  });

  it("whose journal was moved away after a kill keeps the openings in the log that stayed", async () => {
    const { path, database } = await withJournal("state");
    mkdirSync(join(folder, "killed"));
    copyFileSync(`${path}-wal`, join(folder, "killed", "worker.db-wal"));
    database.close();
    expect((await saved(join(folder, "killed", "worker.db"))).salt).to.equal(entry.salt);
  });
});
