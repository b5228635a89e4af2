import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import { at, PACKAGES, ROOT } from "../../scripts/lib/workspace.ts";
import { OFFERS } from "../../scripts/released/offer.ts";
import { entriesOf } from "../../scripts/released/types/entries.ts";
import { checkSource } from "./lib/check-source.ts";
import { changedTypes } from "./lib/check-types.ts";
import { changed, changedCodes, changedCommands, changedContracts, changedGraph } from "./lib/compare.ts";
import { unexcused, unneeded } from "./lib/excused.ts";
import { RELEASES } from "./lib/releases.ts";

describe("what a release offered", function () {
  this.timeout(900_000);

  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-released-"));
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  /** Expects that nothing of what `find` compares is missing today, in any release. */
  const keeps = (find: (release: (typeof RELEASES)[number]) => readonly string[]): void => {
    const problems = RELEASES.flatMap((release) =>
      unexcused(find(release)).map((problem) => `${release.name} offered it: ${problem}`),
    );
    expect(problems, `docs/contributing/compatibility.md says what to do:\n${problems.join("\n")}\n`).to.deep.equal([]);
  };

  it("is still there: commands, arguments and flags", async () => {
    const today = await OFFERS.commands(ROOT);
    keeps((release) => changedCommands(release.offer("commands"), today));
  });

  it("is still there: exit codes and error codes", async () => {
    const today = await OFFERS.codes(ROOT);
    keeps((release) => changedCodes(release.offer("codes"), today));
  });

  it("is still there: keys, variables, defaults and places of the configuration", async () => {
    for (const release of RELEASES) {
      const was = release.offer("settings");
      const examples = Object.entries(was.settings).map(([program, settings]) => [
        program,
        Object.fromEntries(Object.entries(settings).map(([key, { example }]) => [key, example[0]])),
      ]);
      const today = await OFFERS.settings(ROOT, Object.fromEntries(examples));
      keeps(({ name }) => (name === release.name ? changed("configuration", was, today) : []));
    }
  });

  it("is still there: definitions of networks", async () => {
    for (const release of RELEASES) {
      const { file, network } = release.offer("networks");
      const path = join(folder, `${release.name}.json`);
      writeFileSync(path, JSON.stringify(file));
      const today = await loadNetwork("mine", { path });
      keeps(({ name }) => (name === release.name ? changed("networks.json", network, today) : []));
    }
  });

  it("is still there: functions, events and errors of the contracts", () => {
    const today = OFFERS.contracts(ROOT);
    keeps((release) => changedContracts(release.offer("contracts"), today));
  });

  it("is still there: types and fields of the subgraph", () => {
    const today = OFFERS.graph(ROOT);
    keeps((release) => changedGraph(release.offer("graph"), today));
  });

  it("is still there: answers of the storage service", async () => {
    const today = await OFFERS.routes(ROOT);
    keeps((release) => changed("storage service", release.offer("routes"), today));
  });

  it("is still there: files of the packages", () => {
    const today = new Set(entriesOf(ROOT, PACKAGES).flatMap(({ files }) => files));
    keeps(({ exports }) => exports.files.filter((file) => !today.has(file)).map((file) => `${file}: is gone`));
  });

  it("is still there: exports of the packages, with their types", async () => {
    const pathOf = (release: string, folder: string): string => at(folder, `released-${release}.ts`);
    const checks = RELEASES.flatMap(({ name, exports, types }) =>
      Object.entries(exports.modules).map(
        ([folder, modules]) => [pathOf(name, folder), checkSource(types(folder), modules)] as const,
      ),
    );
    const problems = await changedTypes(new Map(checks));
    keeps(({ name, exports }) =>
      Object.keys(exports.modules).flatMap((folder) => problems.get(pathOf(name, folder)) ?? []),
    );
  });

  it("has no exceptions without need", () => {
    expect(unneeded()).to.deep.equal([]);
  });
});
