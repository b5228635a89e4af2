import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, rmSync, statSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { fetchImageBlob } from "../src/node/images/fetch.ts";
import { describeImage, publishImage } from "../src/node/images/publish.ts";
import { readImage } from "../src/node/images/read.ts";
import { httpStorage } from "../src/storage/http/http-storage.ts";
import { Bench, failsWith } from "./storage/helpers.ts";
import { configOf, Layout, OCI, refusal, sha256 } from "./support/images.ts";

const MIB = 2 ** 20;
const bench = new Bench();
const cacheBefore = process.env.XDG_CACHE_HOME;
before(() => {
  process.env.XDG_CACHE_HOME = bench.folder();
});
after(async () => {
  if (cacheBefore === undefined) delete process.env.XDG_CACHE_HOME;
  else process.env.XDG_CACHE_HOME = cacheBefore;
  await bench.clean();
});

const layoutOf = (...layers: Uint8Array[]) => {
  const layout = new Layout(bench);
  layout.index(layout.image(layers));
  return layout;
};
const contentsOf = async (path: string, options = {}) =>
  Promise.all((await readImage(path, options)).layers.map((layer) => buffer(layer.open())));

describe("images: reading", () => {
  const [one, two] = [randomBytes(700), randomBytes(1024)];

  it("gives the same layers from a folder and from tar archives", async () => {
    const layout = layoutOf(one, two);
    layout.write("long-name-".repeat(20), "needs an extended header");
    for (const path of [layout.folder, layout.archive("gnu"), layout.archive("pax")]) {
      expect(await contentsOf(path)).to.deep.equal([one, two]);
    }
  });

  it("chooses the platform from a nested index, and skips platforms that were not saved", async () => {
    const layout = new Layout(bench);
    const on = (architecture: string, entry: object) => ({ ...entry, platform: { os: "linux", architecture } });
    const absent = { mediaType: `${OCI}.manifest.v1+json`, digest: sha256("absent"), size: 6 };
    const manifests = [
      on("arm64", layout.image([two], "arm64")),
      on("s390x", absent),
      on("amd64", layout.image([one])),
    ];
    const path = layout.index(layout.blob(`${OCI}.index.v1+json`, JSON.stringify({ manifests })));
    expect(await contentsOf(path)).to.deep.equal([one]);
    expect(await contentsOf(path, { platform: "linux/arm64" })).to.deep.equal([two]);
    expect((await readImage(layout.index(layout.image([two], "arm64")))).platform).to.equal("linux/arm64");
    expect(await refusal(readImage(path, { platform: "linux/amd64" }))).to.include(
      "for linux/arm64, not for linux/amd64",
    );
  });

  it("reads Docker's archives, with linked and compressed layers", async () => {
    const layout = new Layout(bench);
    const config = configOf([one, one, two]);
    const Config = `${sha256(config).slice(7)}.json`;
    layout.write(Config, config);
    layout.write("a/layer.tar", one);
    layout.write("b/VERSION", "1.0");
    symlinkSync("../a/layer.tar", join(layout.folder, "b/layer.tar"));
    layout.write("c.tar.gz", gzipSync(two));
    layout.write("manifest.json", JSON.stringify([{ Config, Layers: ["a/layer.tar", "b/layer.tar", "c.tar.gz"] }]));
    const { layers } = await readImage(layout.archive());
    expect(layers.map(({ digest }) => digest)).to.deep.equal([one, one, gzipSync(two)].map(sha256));
    expect(layers.map(({ mediaType }) => mediaType.split(".").at(-1))).to.deep.equal(["tar", "tar", "tar+gzip"]);
    expect(await contentsOf(layout.archive())).to.deep.equal([one, one, gzipSync(two)]);
    layout.write(Config, `${config} `);
    expect(await refusal(readImage(layout.folder))).to.include("does not match its digest");
  });

  it("refuses what is not one complete image, and says why", async () => {
    const changed = (change: (layout: Layout) => unknown) => {
      const layout = layoutOf(one);
      change(layout);
      return layout.folder;
    };
    const file = (content: Uint8Array) => {
      const path = join(bench.folder(), "image");
      writeFileSync(path, content);
      return path;
    };
    const archive = readFileSync(layoutOf(randomBytes(100_000)).archive());
    const cases = {
      "no such file or folder": join(bench.folder(), "python:3.12"),
      "neither an index.json": bench.folder(),
      "not a tar archive": file(Buffer.alloc(2000, "text")),
      "decompress it first": file(gzipSync(archive)),
      "not a complete tar archive": file(archive.subarray(0, 50_000)),
      "is missing": changed((it) => rmSync(it.path(sha256(one)))),
      "has 5 bytes instead of 700": changed((it) => truncateSync(it.path(sha256(one)), 5)),
      "does not match its digest": changed((it) => writeFileSync(it.path(sha256(configOf([one]))), configOf([two]))),
      "not a SHA-256 digest": changed((it) => it.index({ ...it.image([one]), digest: "sha256:../../secret" })),
      "holds 2 images": changed((it) => it.index(it.image([one]), it.image([two]))),
      "are not supported": changed((it) => it.index(it.image([one], "amd64", `${OCI}.layer.v1.tar+encrypted`))),
      "128 layers; the limit is 127": changed((it) => it.index(it.image(Array(128).fill(one)))),
    };
    for (const [words, path] of Object.entries(cases)) {
      expect(await refusal(readImage(path)))
        .to.match(/^IMAGE_INVALID/)
        .and.include(words);
    }
  });
});

describe("images: publishing and fetching", () => {
  const large = randomBytes(6.5 * MIB);
  const target = () => join(bench.folder(), "blob");

  /** A client of a new service. `intercept` may answer in its place. */
  async function connect(intercept = (_url: string): Response | undefined => undefined) {
    const { url } = await bench.service();
    const traffic = { sent: 0, blocks: 0 };
    const storage = httpStorage({
      url,
      fetch: async (address, init) => {
        traffic.sent += (init?.body as Uint8Array | undefined)?.length ?? 0;
        traffic.blocks += String(address).includes("/ipfs/") ? 1 : 0;
        return intercept(String(address)) ?? fetch(address, init);
      },
    });
    return { storage, traffic };
  }

  it("delivers a blob whole, and neither reads nor uploads one that the storage has", async () => {
    const { storage, traffic } = await connect();
    const layout = layoutOf(large, new Uint8Array());
    const image = await readImage(layout.folder);
    const described = await describeImage(image);
    expect(traffic.sent).to.equal(0);
    expect(await publishImage(image, storage)).to.deep.equal(described);
    for (const layer of described.layers) {
      const file = target();
      await fetchImageBlob(layer, file, { storage });
      expect(sha256(readFileSync(file))).to.equal(layer.digest);
    }
    rmSync(layout.path(sha256(large)));
    traffic.sent = 0;
    expect(await publishImage(image, storage)).to.deep.equal(described);
    expect(traffic.sent).to.be.below(1000);
  });

  it("does not pin a layer that differs from its digest", async () => {
    const { storage } = await connect();
    const content = randomBytes(2 * MIB);
    const layout = layoutOf(content);
    writeFileSync(layout.path(sha256(content)), content.fill(0, 9, 99));
    expect(await refusal(publishImage(await readImage(layout.folder), storage))).to.include(
      "does not match its digest",
    );
    const [url] = (await storage.addresses()).filter((address) => address.startsWith("http"));
    expect(await (await fetch(`${url}/v0/status`)).json()).to.include({ pins: 0 });
  });

  it("refuses a storage service of another release, before any upload", async () => {
    const { storage, traffic } = await connect((url) =>
      url.endsWith("/v0/status") ? Response.json({ addresses: [] }) : undefined,
    );
    const error = await failsWith("STORAGE_DENIED", publishImage(await readImage(layoutOf(large).folder), storage));
    expect(error.message).to.match(/^Upgrade CONUN on http:\S+ it has protocol 1/);
    expect(traffic.sent).to.equal(0);
  });

  it("refuses an image that is larger than the service's quota, before any upload", async () => {
    const { url } = await bench.service({ quotaBytes: 5 * MIB });
    await failsWith("STORAGE_FULL", publishImage(await readImage(layoutOf(large).folder), httpStorage({ url })));
    expect(await (await fetch(`${url}/v0/status`)).json()).to.include({ bytes: 0 });
  });

  it("continues a download that broke off, and starts again if the first part is damaged", async () => {
    let allowed = Number.POSITIVE_INFINITY;
    const { storage, traffic } = await connect((url) =>
      url.includes("/ipfs/") && allowed-- <= 0 ? new Response(null, { status: 502 }) : undefined,
    );
    const { layers } = await publishImage(await readImage(layoutOf(large).folder), storage);
    const [layer, file] = [layers[0] as (typeof layers)[0], target()];
    allowed = 4;
    await failsWith("STORAGE_UNREACHABLE", fetchImageBlob(layer, file, { storage }));
    expect([existsSync(file), statSync(`${file}.partial`).size]).to.deep.equal([false, 3 * MIB]);
    [allowed, traffic.blocks] = [Number.POSITIVE_INFINITY, 0];
    await fetchImageBlob(layer, file, { storage });
    expect([sha256(readFileSync(file)), traffic.blocks]).to.deep.equal([layer.digest, 5]);

    const other = target();
    writeFileSync(`${other}.partial`, "damaged");
    await fetchImageBlob(layer, other, { storage });
    expect([sha256(readFileSync(other)), existsSync(`${other}.partial`)]).to.deep.equal([layer.digest, false]);
  });

  it("leaves no file for content that differs from what the program says", async () => {
    const { storage } = await connect();
    const { config } = await publishImage(await readImage(layoutOf(randomBytes(9)).folder), storage);
    const sized = (size: number) => ({ size, stored: { ...config.stored, size } });
    const changes = [{ digest: sha256("other") }, { size: 1 }, sized(1), sized(10_000), sized(2 ** 40)];
    for (const change of changes) {
      const file = target();
      expect(await refusal(fetchImageBlob({ ...config, ...change }, file, { storage }))).to.match(/^(IMAGE|STORAGE)_/);
      expect(existsSync(file)).to.equal(false);
    }
  });

  it("encrypts every blob except those of public packages", async () => {
    const { storage } = await connect();
    const secret = Buffer.alloc(2 * MIB, "patient 17");
    const read = await readImage(layoutOf(randomBytes(9), secret).folder);
    const image = { ...read, layers: read.layers.map((layer, i) => ({ ...layer, isPublic: i === 0 })) };
    const options = { blobKey: (digest: string) => `0x${sha256(`key ${digest}`).slice(7)}` as const };
    await publishImage(image, storage);
    const { config, layers } = await publishImage(image, storage, options);
    expect([...layers, config].map(({ key }) => key !== undefined)).to.deep.equal([false, true, true]);
    const [layer, file] = [layers[1] as typeof config, target()];
    expect(Buffer.from(await storage.get(layer.stored.cid)).includes("patient")).to.equal(false);
    await fetchImageBlob(layer, file, { storage });
    expect(readFileSync(file).equals(secret)).to.equal(true);
    const wrong = target();
    expect(await refusal(fetchImageBlob({ ...layer, key: config.key }, wrong, { storage }))).to.not.equal("accepted");
    expect(existsSync(wrong)).to.equal(false);
  });
});
