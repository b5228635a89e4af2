import { globSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { DATA_FILES, RECORDINGS } from "./recordings.ts";

describe("the recordings of the releases", () => {
  const cwd = import.meta.dirname;

  it("are those of 25cce15, c25de997, c4cdf50f, b15f5527, 3ef99048 and c5925a5d, at least", () => {
    expect(RECORDINGS).to.include.all.keys("25cce15", "c25de997", "c4cdf50f", "b15f5527", "3ef99048", "c5925a5d");
  });

  it("are exactly the files that the table lists", () => {
    const listed = Object.entries(RECORDINGS).flatMap(([commit, kinds]) =>
      kinds.flatMap((kind) => DATA_FILES[kind].map((file) => join("data", commit, file))),
    );
    expect(globSync("data/*/**/*.{br,json}", { cwd })).to.have.members(listed);
  });
});
