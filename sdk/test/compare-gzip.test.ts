import { rejects } from "node:assert/strict";
import { gunzipSync, gzipSync } from "node:zlib";
import { expect } from "chai";
import { ByteReader } from "../src/requester/verify/byte-reader.ts";
import { compareResults } from "../src/requester/verify/compare-stored.ts";
import { gunzip, UnreadableGzip, unpackedLimit } from "../src/requester/verify/gzip.ts";
import { npy } from "./support/array-files.ts";
import { outputsAgree, outputWith } from "./support/outputs.ts";

const TABLE = Array.from({ length: 3000 }, (_, i) => `${i},${Math.sqrt(i)}\n`).join("");
const agree = (a, b, tolerance = 1e-4) => outputsAgree(a, b, tolerance);

function dated(content, time) {
  const packed = gzipSync(content);
  packed.writeUInt32LE(time, 4);
  return packed;
}

/** Blocks that have their size in an extra field, and an empty one at the end. */
function bgzf(text, blockBytes, level) {
  const blocks = [];
  for (let at = 0; at < text.length + blockBytes; at += blockBytes) {
    const rest = gzipSync(text.slice(at, at + blockBytes), { level }).subarray(10);
    const header = Buffer.from("1f8b08040000000000ff0600424302000000", "hex");
    header.writeUInt16LE(header.length + rest.length - 1, 16);
    blocks.push(header, rest);
  }
  return Buffer.concat(blocks);
}

async function unpacked(packed, limit = 2 ** 20) {
  const source = (async function* () {
    yield packed;
  })();
  return Buffer.concat(await Array.fromAsync(gunzip(new ByteReader(source), limit)));
}

describe("comparing gzip files", () => {
  it("ignores their times, in files and on standard output, unless the tolerance is 0", async () => {
    const [one, other] = [dated(TABLE, 1), dated(TABLE, 2)];
    expect([await agree(one, other), await agree(one, other, 0)]).to.deep.equal([true, false]);
    expect(await agree(await outputWith("", { "t.gz": one }), await outputWith("", { "t.gz": other }))).to.equal(true);
    expect(await agree(one, Buffer.from(TABLE))).to.equal(false);
  });

  it("reads all members, however the content is divided", async () => {
    const whole = gzipSync(TABLE);
    expect(gunzipSync(bgzf(TABLE, 997, 6)).toString()).to.equal(TABLE);
    expect(await agree(bgzf(TABLE, 997, 6), bgzf(TABLE, 30_000, 0))).to.equal(true);
    expect(await agree(whole, bgzf(`${TABLE}1`, 997, 6))).to.equal(false);
    expect(await agree(whole, Buffer.concat([whole, gzipSync("more")]))).to.equal(false);
  });

  it("finds the end of a member at any place in what it reads at once", async () => {
    for (let length = 2 ** 14 - 50; length < 2 ** 14; length++) {
      const first = gzipSync(TABLE.slice(0, length), { level: 0 });
      const packed = Buffer.concat([first, bgzf(TABLE.slice(length), 60_000, 1)]);
      expect((await unpacked(packed)).toString() === TABLE, `${length}`).to.equal(true);
    }
  });

  it("applies the tolerance to the text or array inside", async () => {
    const array = (last, rest = "") =>
      gzipSync(Buffer.concat([npy("<f8", Float64Array.of(0.5, last)), Buffer.from(rest)]));
    expect(await agree(gzipSync("1.0"), gzipSync("0.9999999"))).to.equal(true);
    expect(await agree(gzipSync("0.04"), gzipSync("0.05"))).to.equal(false);
    expect(await agree(array(1.5), array(1.500001))).to.equal(true);
    expect(await agree(array(1.5), array(1.6))).to.equal(false);
    expect(await agree(array(1.5), array(1.5, "more"))).to.equal(false);
  });

  it("accepts no damaged file for a sound one", async () => {
    const sound = gzipSync(TABLE);
    const flipped = (at) => sound.map((byte, i) => (i === sound.length + at ? byte ^ 1 : byte));
    for (const damaged of [
      flipped(-1),
      flipped(-6),
      sound.subarray(0, -1),
      sound.subarray(0, -8),
      Buffer.concat([sound, Buffer.from("x")]),
      Buffer.concat([sound, sound.subarray(0, 10)]),
      Buffer.concat([flipped(-6), gzipSync("")]),
    ]) {
      expect(await Array.fromAsync(compareResults({ output: sound }, { output: damaged }, 1e-4, ""))).to.deep.equal([
        ["", "gzip"],
      ]);
    }
  });

  it("stops a bomb at the first difference, or at the limit", async () => {
    const bomb = Buffer.concat(Array(4000).fill(gzipSync(Buffer.alloc(2 ** 20, "a"))));
    expect(await Array.fromAsync(compareResults({ output: gzipSync("a") }, { output: bomb }, 1e-4, ""))).to.deep.equal([
      ["", "words"],
    ]);
    await rejects(unpacked(bomb), UnreadableGzip);
    expect([unpackedLimit(1), unpackedLimit(2 ** 30)]).to.deep.equal([2 ** 28, 2 ** 38]);
  });
});
