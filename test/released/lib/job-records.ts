import { readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { INTERRUPTED, resetInputTimes } from "../data/job-records.ts";
import type { Facts, Recorded } from "./recorded.ts";

/** Tests of the CLI's per-job records. They look at behaviour only, so the files may be migrated to another format. */
export function itUsesJobRecords(recorded: Recorded, records: NonNullable<Facts["records"]>): void {
  const home = (...parts: string[]): string => join(recorded.folder, "requester", ...parts);
  const read = (...parts: string[]): string => readFileSync(home(...parts), "utf8");

  it("the CLI recalls a job's retry, output folder, input names, table and dishonest workers", async () => {
    const table = read("table.csv");
    const unpacked = statSync(home("table.csv")).mtimeMs;
    rmSync(home("retried"), { recursive: true });
    const { code, said, log } = await recorded.run("conun", ["job", "retry", records.retried, "--yes"], "requester");
    expect(code, log).to.equal(0);
    expect(said).to.include({ out: home("retried"), written: 2 });
    expect(said.checked).to.deep.include({ liars: [recorded.facts.owner] });
    expect(["small", "large"].map((name) => Number(read("retried", `${name}.txt`)))).to.deep.equal([4, 168]);
    expect(statSync(home("table.csv")).mtimeMs, "the table is recognised and rewritten").to.be.above(unpacked);
    expect(read("table.csv")).to.equal(table);
  });

  it("the CLI recalls where a job's inputs are", async () => {
    resetInputTimes(home());
    const get = ["job", "get", records.retried, "--out", "retried", "--join", "second.csv"];
    const { code, log } = await recorded.run("conun", get, "requester");
    expect(code, log).to.equal(0);
    expect(read("second.csv")).to.equal(read("table.csv"));
  });

  it("the CLI resumes an interrupted map instead of posting it again", async () => {
    const { said, log } = await recorded.run("conun", [...INTERRUPTED.args, "--early"], "requester", INTERRUPTED.input);
    expect(said.jobId, log).to.equal(records.interrupted);
    expect(Number(read(String(said.out), "0.out"))).to.equal(25);
  });
}
