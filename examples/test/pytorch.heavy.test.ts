// The examples share a network, whose workers then import PyTorch's layers only once.
import { cp, mkdir, readFile, writeFile } from "node:fs/promises";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { ffmpeg, run } from "./lib/containers.ts";
import { distance, jsonLines, usePyTorchExamples } from "./lib/pytorch.ts";

describe("the PyTorch examples, in containers", function () {
  this.timeout(1_800_000);
  const { path, map, copyOf } = usePyTorchExamples();

  it("ResNet-18 labels a folder of JPEGs, and an archive of them", async () => {
    const { python, download } = await copyOf("classify");
    download("timm/resnet18.a1_in1k", "model.safetensors");
    await mkdir(path("photos"));
    await cp(at("docs/pictures/landscape.jpg"), path("photos", "landscape.jpg"));
    await writeFile(path("photos", "fractal.jpg"), ffmpeg("-f lavfi -i mandelbrot -frames:v 1 -f mjpeg -"));
    const options = ["--native", "--private", "--join", path("labels.csv"), "--out", path("labels")];
    await map(path("classify", "classify.py"), path("photos"), ...options);
    const archive = run("tar", ["-c", "-C", path("photos"), "fractal.jpg", "landscape.jpg"]);
    const expected = jsonLines(python("classify.py", archive));
    expect(expected).to.have.length(2);
    for (const { photo, label, score } of expected) {
      const [found] = jsonLines(await readFile(path("labels", photo)));
      expect(found.label).to.equal(label);
      expect(found.score).to.be.closeTo(score, 1e-4);
      const table = await readFile(path("labels.csv"), "utf8");
      expect(table.replaceAll('"', "")).to.include(`${photo},${label},`);
    }
  });

  it("all-MiniLM-L6-v2 embeds 5,000 private texts", async () => {
    const { python, download } = await copyOf("embed");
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

  it("a sweep returns its best weights", async () => {
    const { python } = await copyOf("sweep");
    await map(path("sweep", "train.py"), "--lines", path("sweep", "settings.txt"), "--native", "--out", path("runs"));
    const runs = [0, 1, 2, 3].map((task) => path("runs", `${task}.out`));
    const [{ width, rate, loss, weights }] = jsonLines(python("best.py", "", runs));
    const [expected] = jsonLines(python("train.py", JSON.stringify({ width, rate })));
    expect(loss).to.be.below(0.2);
    const [found, wanted] = [weights, expected.weights].map((one) => Object.values(one).flat(2) as number[]);
    expect(found).to.have.length(5 * width + 2);
    expect(distance(found, wanted)).to.be.below(1e-3);
  });
});
