import { mkdir, readFile, writeFile } from "node:fs/promises";
import { expect } from "chai";
import { testImage } from "../../test/lib/podman.ts";
import { ffmpeg, useContainerNetwork } from "./lib/containers.ts";

describe("the ffmpeg example, in containers", function () {
  this.timeout(1_800_000);
  const { path, map } = useContainerNetwork();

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
});
