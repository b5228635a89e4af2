import { mkdir, readFile } from "node:fs/promises";
import { expect } from "chai";
import { run } from "./lib/containers.ts";
import { distance, jsonLines, usePyTorchExample } from "./lib/pytorch.ts";

describe("the embed example, in containers", function () {
  this.timeout(1_800_000);
  const { path, map, python, download } = usePyTorchExample("embed");

  it("all-MiniLM-L6-v2 embeds 5,000 private texts", async () => {
    const files = ["config.json", "model.safetensors", "tokenizer.json", "tokenizer_config.json"];
    download("sentence-transformers/all-MiniLM-L6-v2", ...files);
    const texts = python("sample.py");
    await mkdir(path("texts"));
    run("split", ["-l", "1000", "-", path("texts", "x")], texts);
    await map(path("embed", "embed.py"), path("texts"), "--native", "--private", "--out", path("vectors"));
    const parts = await Promise.all([..."abcde"].map((letter) => readFile(path("vectors", `xa${letter}`))));
    const [found, expected] = [Buffer.concat(parts), python("embed.py", texts)].map(jsonLines);
    expect([found.length, found[0].length]).to.eql([5000, 384]);
    expect(Math.max(...found.map((vector, i) => distance(vector, expected[i])))).to.be.below(1e-4);
  });
});
