import { expect } from "chai";
import type { Draft } from "../src/core/new-draft.ts";
import { type Network, networks } from "../src/data/network.ts";
import { Desk } from "../src/pages/new/desk.ts";

const example = (title: string): Draft => ({
  ...{ title, data: [], settings: {}, columns: undefined },
  program: { name: `${title}.js`, content: title },
  inputs: { from: "nothing" },
});

describe("the desk on which work is prepared", () => {
  it("brings back what somebody made, however much ready-made took its place", () => {
    networks.value = { state: "ready", networks: [], chosen: { id: "here" } as Network };
    const desk = new Desk();
    desk.replace(example("flower"));
    expect(desk.replaced.value, "nobody made that").to.equal(undefined);
    desk.change({ program: { name: "flower.js", content: "my own" } });
    const own = desk.draft.value;
    for (const title of ["savings", "landscape"]) desk.replace(example(title));
    desk.bringBack();
    expect(desk.draft.value).to.deep.equal(own);
    expect(desk.replaced.value).to.equal(undefined);
    desk.close();
  });

  it("drops an example's name and settings with its program, and keeps those of the user", () => {
    networks.value = { state: "ready", networks: [], chosen: { id: "here" } as Network };
    const desk = new Desk();
    const preset = { title: "tiles", settings: { steps: "800" } };
    const own = { program: { name: "own.js", content: "own" } };
    desk.replace({ ...example("tiles"), ...preset, preset });
    desk.change({ settings: { steps: "800", budget: "2" } });
    expect(desk.draft.value.title).to.equal("tiles");
    desk.change(own);
    expect(desk.draft.value).to.deep.include({ title: "", settings: { budget: "2" } });
    desk.replace({ ...example("tiles"), ...preset, preset });
    desk.change({ title: "mine", settings: { steps: "9" } });
    desk.replace(own);
    expect(desk.draft.value).to.deep.include({ title: "mine", settings: { steps: "9" } });
    desk.close();
  });

  it("keeps the files that were chosen before, and replaces a data file but never an input", () => {
    networks.value = { state: "ready", networks: [], chosen: { id: "here" } as Network };
    const desk = new Desk();
    const [a, b, newerA] = ["a", "b", "a"].map((path) => ({ path, content: new Blob([path]) }));
    desk.replace(example("flower"));
    for (const part of ["data", "inputs"] as const) {
      const chosen = () => (part === "data" ? desk.draft.value.data : desk.draft.value.inputs.files);
      desk.addFiles(part, [a]);
      desk.addFiles(part, [b]);
      expect(chosen()).to.have.ordered.members([a, b]);
      expect(desk.overwritten.value.paths).to.deep.equal([]);
      desk.addFiles(part, [newerA]);
      expect(chosen()).to.have.ordered.members([part === "data" ? newerA : a, b]);
      expect(desk.overwritten.value).to.deep.equal({ part, paths: ["a"] });
    }
    desk.change({ inputs: { from: "nothing" } });
    expect(desk.overwritten.value).to.equal(undefined);
    desk.close();
  });
});
