import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { measurePower } from "../../src/simulate/power.ts";
import { PROGRAMS } from "../../src/simulate/programs.ts";

describe("what a machine is measured by", () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-machine-"));
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  it("is the programs that other measurements use", () => {
    for (const [name, program] of Object.entries(PROGRAMS)) {
      const kernel = readFileSync(new URL(`../../../bench/kernels/${name}.wasm`, import.meta.url));
      expect(program, name).to.equal(kernel.toString("base64"));
    }
  });

  it("is energy of whole processors, whose counters begin again, and not of the platform on top", async () => {
    const names: Record<string, string> = {
      "intel-rapl:0": "package-0",
      "intel-rapl:1": "package-1",
      "intel-rapl:2": "psys",
    };
    const count = (name: string, energy: number) => {
      mkdirSync(join(folder, name), { recursive: true });
      writeFileSync(join(folder, name, "name"), `${names[name] ?? "core"}\n`);
      writeFileSync(join(folder, name, "energy_uj"), `${energy}\n`);
      writeFileSync(join(folder, name, "max_energy_range_uj"), "50000000\n");
    };
    let now = 0;
    count("intel-rapl:0", 1_000_000);
    count("intel-rapl:1", 49_000_000);
    count("intel-rapl:0:0", 0);
    count("intel-rapl:2", 0);
    const watts = await measurePower(folder, () => now);
    now = 2000;
    count("intel-rapl:0", 21_000_000);
    count("intel-rapl:1", 9_000_000);
    count("intel-rapl:0:0", 10_000_000);
    count("intel-rapl:2", 40_000_000);
    expect(await watts?.()).to.equal(15);
    expect(await measurePower(join(folder, "none"))).to.equal(undefined);
  });
});
