import { globSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { RECORD_ENDING, readRecord } from "../../scripts/released/record.ts";
import { DATA_FILES, INTERFACES, RECORDINGS } from "./recordings.ts";

describe("the recordings of the releases", () => {
  const cwd = import.meta.dirname;

  it("are those of 25cce15, c25de997, c4cdf50f, b15f5527, 3ef99048 and c5925a5d, at least", () => {
    expect(RECORDINGS).to.include.all.keys("25cce15", "c25de997", "c4cdf50f", "b15f5527", "3ef99048", "c5925a5d");
  });

  it("are exactly the files that the table lists", () => {
    const data = Object.entries(RECORDINGS).flatMap(([commit, { data }]) =>
      data.flatMap((kind) => DATA_FILES[kind].map((file) => join("data", commit, file))),
    );
    const listed = [...INTERFACES.map(({ name }) => name + RECORD_ENDING), ...data];
    expect(globSync([`*${RECORD_ENDING}`, "data/*/**/*.{br,json}"], { cwd })).to.have.members(listed);
  });

  it("hold exactly the interfaces that the table lists", async () => {
    for (const { name: commit, interfaces } of INTERFACES) {
      const record = await readRecord(join(cwd, commit + RECORD_ENDING));
      const held = [...record.keys()].filter((name) => name.endsWith(".json"));
      expect(held, commit).to.have.members(["exports", ...interfaces].map((kind) => `${kind}.json`));
    }
  });
});
