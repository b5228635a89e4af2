// Runs the container examples on a local network, and compares their results with those of this machine.
// Needs Podman, micromamba, ffmpeg, and access to conda-forge, PyPI and Hugging Face.
import { execFileSync } from "node:child_process";
import { cp, mkdir, readFile, writeFile } from "node:fs/promises";
import { expect } from "chai";
import { type DevNetwork, endOf, startDev } from "../../cli/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { testImage } from "../../test/lib/podman.ts";

const run = (command: string, args: string[], input: string | Buffer = "", env = {}): Buffer =>
  execFileSync(command, args, { input, env: { ...process.env, ...env }, maxBuffer: 2 ** 28, stdio: "pipe" });
const jsonLines = (text: Buffer | string) =>
  String(text)
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
const distance = (a: number[], b: number[]) => Math.max(...a.map((value, i) => Math.abs(value - (b[i] as number))));

describe("the container examples", function () {
  this.timeout(1_800_000);
  let network: DevNetwork;
  const path = (...parts: string[]) => network.path(...parts);
  const map = async (...args: string[]) => {
    const ended = await endOf(network.start("src/main.ts", ["job", "map", "--pool", "lab", "--yes", ...args]));
    expect(ended.code, ended.stderr).to.equal(0);
    expect(ended.stdout, ended.stderr).to.match(/^checked +(passed|unchecked)/m);
  };
  const ffmpeg = (options: string, input?: Buffer) => run("ffmpeg", options.split(" "), input);

  before(async () => {
    network = await startDev(2, 0, ["--containers"]);
    for (const name of ["classify", "embed", "sweep"]) await cp(at("examples", name), path(name), { recursive: true });
  });
  after(() => network?.stop());

  it("ffmpeg converts clips", async () => {
    const tones = ["330", "440", "550"];
    await mkdir(path("clips"));
    for (const tone of tones)
      await writeFile(path("clips", tone), ffmpeg(`-f lavfi -i sine=${tone}:d=2 -f matroska -`));
    const image = await testImage(path("ffmpeg.oci"), ["ffmpeg"]);
    await map("--image", image, path("clips"), "--out", path("mp3"), "--", "ffmpeg", "-i", "-", "-f", "mp3", "-");
    for (const tone of tones) {
      const expected = ffmpeg("-i - -f mp3 -", await readFile(path("clips", tone)));
      expect(expected.length).to.be.greaterThan(10_000);
      expect(expected.equals(await readFile(path("mp3", tone))), tone).to.equal(true);
    }
  });

  describe("with PyTorch", () => {
    const host = (command: string, args: string[], input?: string | Buffer, env = {}) =>
      run("micromamba", ["run", "--prefix", path("host"), command, ...args], input, env);
    const python = (example: string, script: string, input?: string | Buffer, args: string[] = []) =>
      host("python", [path(example, script), ...args], input, { DATA: path(example, "model"), OMP_NUM_THREADS: "1" });
    const download = (example: string, ...words: string[]) =>
      host("hf", ["download", ...words, "--local-dir", path(example, "model")]);

    before(() => {
      const packages = ["python=3.12", "pytorch-cpu", "torchvision", "pip"];
      run("micromamba", [
        "create",
        "-y",
        "--prefix",
        path("host"),
        "--override-channels",
        "-c",
        "conda-forge",
        ...packages,
      ]);
      host("pip", ["install", "timm", "transformers"]);
    });

    it("ResNet-18 labels a folder of JPEGs, and an archive of them", async () => {
      download("classify", "timm/resnet18.a1_in1k", "model.safetensors");
      await mkdir(path("photos"));
      await cp(at("docs/pictures/landscape.jpg"), path("photos", "landscape.jpg"));
      await writeFile(path("photos", "fractal.jpg"), ffmpeg("-f lavfi -i mandelbrot -frames:v 1 -f mjpeg -"));
      const options = ["--native", "--private", "--join", path("labels.csv"), "--out", path("labels")];
      await map(path("classify", "classify.py"), path("photos"), ...options);
      const archive = run("tar", ["-c", "-C", path("photos"), "fractal.jpg", "landscape.jpg"]);
      const expected = jsonLines(python("classify", "classify.py", archive));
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
      const files = ["config.json", "model.safetensors", "tokenizer.json", "tokenizer_config.json"];
      download("embed", "sentence-transformers/all-MiniLM-L6-v2", ...files);
      const texts = python("embed", "sample.py");
      await mkdir(path("texts"));
      run("split", ["-l", "1000", "-", path("texts", "x")], texts);
      await map(path("embed", "embed.py"), path("texts"), "--native", "--private", "--out", path("vectors"));
      const parts = await Promise.all([..."abcde"].map((letter) => readFile(path("vectors", `xa${letter}`))));
      const [found, expected] = [Buffer.concat(parts), python("embed", "embed.py", texts)].map(jsonLines);
      expect([found.length, found[0].length]).to.eql([5000, 384]);
      expect(Math.max(...found.map((vector, i) => distance(vector, expected[i])))).to.be.below(1e-4);
    });

    it("a sweep returns its best weights", async () => {
      await map(path("sweep", "train.py"), "--lines", path("sweep", "settings.txt"), "--native", "--out", path("runs"));
      const runs = [0, 1, 2, 3].map((task) => path("runs", `${task}.out`));
      const [{ width, rate, loss, weights }] = jsonLines(python("sweep", "best.py", "", runs));
      const [expected] = jsonLines(python("sweep", "train.py", JSON.stringify({ width, rate })));
      expect(loss).to.be.below(0.2);
      const [found, wanted] = [weights, expected.weights].map((one) => Object.values(one).flat(2) as number[]);
      expect(found).to.have.length(5 * width + 2);
      expect(distance(found, wanted)).to.be.below(1e-3);
    });
  });
});
