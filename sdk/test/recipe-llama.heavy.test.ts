import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { describeRecipe, type Run } from "./support/recipes.ts";

describeRecipe("llama", (open) => {
  describe("with files", () => {
    let folder: string;
    let ask: Run;

    before(async () => {
      folder = await mkdtemp(join(tmpdir(), "conun-recipes-"));
      await writeFile(join(folder, "yes.gbnf"), 'root ::= "Aye" | "Nay"\n');
      ask = await open(join(folder, "yes.gbnf"));
    });
    after(() => rm(folder, { recursive: true }));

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
      expect((await (await open(folder))("Hello")).said).to.contain("/data/mine.gguf cannot be loaded");
    });
  });
});
