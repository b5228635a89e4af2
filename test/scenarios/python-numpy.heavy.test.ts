import { expect } from "chai";
import { unzipSync } from "fflate";
import { normalized } from "../../sdk/src/node/requirements/declared.ts";
import { PROVIDED } from "../../sdk/src/node/requirements/provided.ts";
import { scienceFiles } from "../../sdk/src/node/scripts/science.ts";
import { blocksOf } from "../lib/documents.ts";
import { installedPython } from "../lib/python.ts";

describe("the package for Python, on the engine with numpy", function () {
  this.timeout(1_200_000);
  const python = installedPython();

  it("runs the manual's example", async () => {
    const page = "docs/guides/python-packages.md";
    const [{ stdout }] = await python.examples("python file=trend.py", page);
    const { code } = blocksOf(page).find(({ info }) => info === "console");
    expect(`$ python trend.py\n${stdout}`).to.equal(code);
  });

  it("has the versions that requirements are resolved against", async () => {
    const [archive] = (await scienceFiles({})).library.values();
    const found = Object.keys(unzipSync(archive, { filter: ({ name }) => /^[^/]+\.dist-info\/METADATA$/.test(name) }));
    const pins = found.map((path) => path.split(".dist-info")[0].split("-"));
    expect(pins.map(([name, version]) => [normalized(name), version])).to.have.deep.members([...PROVIDED]);
  });
});
