import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { describeClockSeed } from "../src/commands/job/plan/clock-seed.ts";

describe("the warning about seeds from the clock", () => {
  let folder: string;
  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "conun-clock-"));
  });
  after(() => rm(folder, { recursive: true }));
  const warning = async (name: string, line: string) => {
    await writeFile(join(folder, name), `\n${line}\n`);
    return describeClockSeed(join(folder, name));
  };

  it("names the line, in each language", async () => {
    for (const [name, line] of [
      ["a.py", "random.seed(time.time())"],
      ["a.py", "rng = np.random.default_rng(os.getpid())"],
      ["a.py", "SEED = int(datetime.now().timestamp())"],
      ["a.js", "let seed = Date.now();"],
      ["a.rb", "rng = Random.new(Time.now.to_i)"],
    ]) {
      expect(await warning(name, line), line).to.match(/line 2, may give every task the same random numbers/);
    }
  });

  it("is not given for timing, comments or other seeds", async () => {
    for (const line of ["start = time.time()", "# random.seed(time.time())", "random.seed(n); t = time.time()"]) {
      expect(await warning("a.py", line), line).to.equal(undefined);
    }
    expect(await describeClockSeed(join(folder, "missing.py"))).to.equal(undefined);
  });
});
