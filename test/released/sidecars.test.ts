import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { readRecord } from "../../cli/src/commands/job/record/record.ts";
import { writeTable } from "../../cli/src/commands/job/results/joined.ts";
import { unpack } from "./data/archive.ts";
import { SIDECARS } from "./data/sidecars.ts";
import { fixtureOf } from "./lib/fixtures.ts";

describe("the files that c4cdf50f keeps per job", () => {
  const { jobId, retry, owner, names } = SIDECARS;
  const dataFolder = process.env.CONUN_DATA_DIR;
  let home: string;
  before(() => {
    home = mkdtempSync(join(tmpdir(), "conun-sidecars-"));
    unpack(join(fixtureOf("c4cdf50f", "sidecars").path, "sidecars.br"), home);
    process.env.CONUN_DATA_DIR = join(home, "data");
  });
  after(() => {
    if (dataFolder === undefined) delete process.env.CONUN_DATA_DIR;
    else process.env.CONUN_DATA_DIR = dataFolder;
    rmSync(home, { recursive: true, force: true });
  });

  it("become one record that holds all of them, and their table is recognised and rewritten", async () => {
    const { table: _, ...old } = await readRecord(jobId);
    const folder = join(home, "out");
    expect(old).to.deep.include({ program: "primes.wasm", names, folder, dishonest: [owner], retries: [retry] });
    expect(old.inputs.source).to.include({ csv: join(home, "limits.csv") });

    const result = { kind: "halted", code: 0, path: join(home, "0.out") };
    writeFileSync(result.path, "4\n");
    await writeTable(jobId, { written: (task) => (task === 0 ? result : undefined) });
    const table = readFileSync(join(home, "table.csv"), "utf8");
    expect(table).to.equal("\uFEFFlimit,result,status\n10,4,ok\n1000,,no result\n");
    expect(readdirSync(join(home, "data/jobs"))).to.have.members([`${jobId}.record.json`, `${jobId}.rows.jsonl`]);
    expect(await readRecord(jobId)).to.deep.include(old);
  });
});
