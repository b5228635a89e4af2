// Fetches a compiler, sources and a model, and builds them: a quarter of an hour of one core the first time.
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildProgram, conunPaths, isBuilt, recipes } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";

/** With the memory that a job has by default. */
const LIMITS = { steps: 10n ** 11n, pages: 8192, outputBytes: 2 ** 20 };

describe("programs by name", function () {
  this.timeout(1_800_000);
  let pool: ReturnType<typeof createPool>;
  let folder: string;

  before(async () => {
    pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
    folder = await mkdtemp(join(tmpdir(), "conun-recipes-"));
  });

  after(async () => {
    await pool[Symbol.asyncDispose]();
    await rm(folder, { recursive: true });
  });

  async function open(name: string, files?: string) {
    const { programId } = await pool.load((await buildProgram(name, { files })).bytes);
    return async (stdin = "", ...args: readonly string[]) => {
      const region = inputRegion({ stdin: Buffer.from(stdin), args: [name, ...args] });
      const { code, output, log, steps } = await pool.run(programId, region, LIMITS);
      return { code, printed: Buffer.from(output).toString(), said: Buffer.from(log).toString(), steps: Number(steps) };
    };
  }

  for (const recipe of recipes()) {
    const { name, files, test } = recipe;
    it(`${name} gives its known answer`, async () => {
      const data = fileURLToPath(new URL(`../recipes/${name}/test/data`, import.meta.url));
      const run = await open(name, Object.keys(files).some((path) => path.startsWith("test/data/")) ? data : undefined);
      const { code, printed, said } = await run(files["test/input"], ...test.arguments);
      expect(code, said).to.equal(0);
      expect(printed).to.contain(test.expect);
      expect(await isBuilt(recipe)).to.equal(true);
    });
  }

  it("vina scores a ligand of 60 atoms in the memory that workers allow", async () => {
    const run = await open("vina", fileURLToPath(new URL("../recipes/vina/test/data", import.meta.url)));
    const atoms = Array.from({ length: 60 }, (_, n) => {
      const place = [1.5 * (n % 10), 3 * Math.floor(n / 10), 4].map((one) => one.toFixed(3).padStart(8)).join("");
      return `ATOM  ${`${n + 1}`.padStart(5)}  C   UNL A   1    ${place}  1.00  0.00     0.000 C `;
    });
    const ligand = ["ROOT", ...atoms, "ENDROOT", "TORSDOF 0"].join("\n");
    const { code, printed, said } = await run(ligand, "--score_only", "--autobox");
    expect(code, said).to.equal(0);
    expect(printed).to.match(/^affinity -\d/);
  });

  describe("llama", () => {
    let ask: Awaited<ReturnType<typeof open>>;

    before(async () => {
      await writeFile(join(folder, "yes.gbnf"), 'root ::= "Aye" | "Nay"\n');
      ask = await open("llama", join(folder, "yes.gbnf"));
    });

    it("says what llama.cpp b9222 says on x86-64, for the steps that the manual names", async () => {
      const { printed, steps } = await ask("Write a Python function that reverses a string.\n", "--temp=0", "-n", "40");
      expect(printed).to.equal(
        "Here's a Python function that reverses a string:\n\n```python\ndef reverse_string(s):\n    return s[::-1]\n```\n\nThis function uses Python's slice notation\n",
      );
      expect(steps).to.be.below(0.8e9 + 40 * 0.17e9 + 40 * 0.4e9);
    });

    it("draws by its seed", async () => {
      const story = async (seed: string) =>
        (await ask("Once upon", "-no-cnv", "-n=8", "--temp=2", "--seed", seed)).printed;
      expect(await story("1"))
        .to.equal(await story("1"))
        .and.not.equal(await story("2"));
    });

    it("takes a system prompt, as an option or among messages", async () => {
      const [system, question] = ["Your name is Mina.", "What is your name?"];
      const messages = [
        { role: "system", content: system },
        { role: "user", content: question },
      ];
      const { printed } = await ask(question, "-sys", system, "--temp=0", "-n=10");
      expect(printed).to.contain("Mina");
      expect((await ask(JSON.stringify({ messages }), "--temp=0", "-n=10")).printed).to.equal(printed);
    });

    it("keeps to a grammar, and to a schema", async () => {
      expect((await ask("Is ice cold?", "--grammar-file", "yes.gbnf")).printed).to.be.oneOf(["Aye\n", "Nay\n"]);
      const schema = JSON.stringify({ properties: { cold: { type: "boolean" } }, required: ["cold"] });
      expect(JSON.parse((await ask("Is ice cold?", "-j", schema)).printed).cold).to.be.a("boolean");
    });

    it("says what is wrong", async () => {
      const mistakes = {
        "-ngl 9": "no option here",
        "-n x": "needs a number",
        "-c 8": "raise -c",
        "-n -1 -c 0": "raise --memory",
        "--grammar x": "GBNF",
        "-sysf none.txt": "--files",
      };
      for (const [args, words] of Object.entries(mistakes)) {
        const { code, said } = await ask("Hello", ...args.split(" "));
        expect(said).to.contain(words);
        expect(code).to.equal(2);
      }
    });

    it("reads the job's model in the place of its own", async () => {
      await writeFile(join(folder, "mine.gguf"), "no model");
      expect((await (await open("llama", folder))("Hello")).said).to.contain("/data/mine.gguf cannot be loaded");
    });
  });
});
