import { mkdir, readdir, readFile, utimes, writeFile } from "node:fs/promises";
import { expect } from "chai";
import { readRecord, updateRecord } from "../src/commands/job/record/record.ts";
import { temporaryFolder } from "./lib/cli.ts";

describe("a job's record", () => {
  const folder = temporaryFolder();
  const before = process.env.CONUN_DATA_DIR;
  const path = (ending) => folder.path("jobs", `0xab.${ending}`);
  beforeEach(async () => {
    process.env.CONUN_DATA_DIR = folder.path();
    await mkdir(folder.path("jobs"));
  });
  afterEach(() => {
    if (before === undefined) delete process.env.CONUN_DATA_DIR;
    else process.env.CONUN_DATA_DIR = before;
  });

  it("replaces the files of earlier releases, and keeps all that they held", async () => {
    const table = { path: "/t.csv", columns: ["n"], separator: ";" };
    const inputs = { source: { lines: "/in" }, stamp: "s" };
    const retries = [{ jobId: "0xcd", tasks: [1] }];
    const json = {
      json: { inputs: ["a"] },
      "liars.json": { liars: ["0x12"] },
      "retries.json": retries,
      "source.json": inputs,
      "table.json": table,
    };
    for (const [ending, value] of Object.entries(json)) await writeFile(path(ending), JSON.stringify(value));
    for (const [ending, text] of [
      ["folder", "/out"],
      ["table.sha256", "aa bb"],
      ["rows.jsonl", ""],
    ])
      await writeFile(path(ending), text);
    await mkdir(folder.path("job-programs"));
    await writeFile(folder.path("job-programs", "0xab.txt"), "primes.wasm");
    const expected = {
      program: "primes.wasm",
      names: ["a"],
      folder: "/out",
      inputs,
      dishonest: ["0x12"],
      retries,
      table: { ...table, rows: "0xab.rows.jsonl", digests: ["aa", "bb"] },
    };
    expect(await readRecord("0xAB")).to.deep.equal(expected);
    await updateRecord("0xAB", { folder: "/new" });
    expect(await readRecord("0xab")).to.deep.equal({ ...expected, folder: "/new" });
    expect(await readdir(folder.path("jobs"))).to.have.members(["0xab.record.json", "0xab.rows.jsonl"]);
  });

  it("loses none of several simultaneous changes, and takes over a dead command's lock", async () => {
    await mkdir(path("record.json.lock"));
    await utimes(path("record.json.lock"), 0, 0);
    await updateRecord("0xab", { dishonest: [] });
    const owners = Array.from({ length: 8 }, (_, at) => `0x${at}`);
    await Promise.all(
      owners.map((one) => updateRecord("0xab", ({ dishonest }) => ({ dishonest: [...dishonest, one] }))),
    );
    expect((await readRecord("0xab")).dishonest).to.have.members(owners);
  });

  for (const [text, message] of [
    ['{"version":2,"names":7}', /newer version/],
    ['{"version":1,"names":7}', /damaged/],
    ['{"names":[]}', /damaged/],
    ['{"vers', /damaged/],
  ]) {
    it(`refuses ${text}, and leaves it as it is`, async () => {
      await writeFile(path("record.json"), text);
      const error = await updateRecord("0xab", { folder: "/out" }).catch((thrown) => thrown);
      expect(error).to.include({ code: "JOB_RECORD_UNREADABLE" }).and.have.property("message").that.matches(message);
      expect(await readFile(path("record.json"), "utf8")).to.equal(text);
    });
  }
});
