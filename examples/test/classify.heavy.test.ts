import { cp, mkdir, readFile, writeFile } from "node:fs/promises";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { ffmpeg, run } from "./lib/containers.ts";
import { jsonLines, usePyTorchExample } from "./lib/pytorch.ts";

describe("the classify example, in containers", function () {
  this.timeout(1_800_000);
  const { path, map, python, download } = usePyTorchExample("classify");

  it("ResNet-18 labels a folder of JPEGs, and an archive of them", async () => {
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
});
