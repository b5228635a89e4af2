import { expect } from "chai";
import { adviceFor } from "../src/requester/pools/advice.ts";
import { differenceOf } from "../src/requester/pools/difference.ts";
import { decodeRecord, encodeRecord, MOST_RANGES } from "../src/requester/pools/record.ts";
import { DEFAULT_TOLERANCE } from "../src/requester/verify/comparison.ts";
import { isIgnored } from "../src/requester/verify/ignored-files.ts";
import { guaranteeOf } from "../src/runtimes/guarantee.ts";
import { npy, safetensors } from "./support/array-files.ts";
import { outputsAgree, outputWith } from "./support/outputs.ts";

const bytes = (value) => (typeof value === "string" ? Buffer.from(value) : value);
const agree = async (a, b, tolerance = DEFAULT_TOLERANCE) => {
  const found = await outputsAgree(bytes(a), bytes(b), tolerance);
  expect(await outputsAgree(bytes(b), bytes(a), tolerance), "symmetry").to.equal(found);
  return found;
};

/** Standard output followed by the archive of /out. */
function withFiles(stdout, files) {
  const [parts, list] = [[bytes(stdout)], []];
  const size = (all) => all.reduce((sum, { length }) => sum + length, 0);
  for (const [name, content] of Object.entries(files)) {
    const [local, central] = [Buffer.alloc(30), Buffer.alloc(46)];
    local.writeUInt32LE(0x04034b50);
    central.writeUInt32LE(0x02014b50);
    central.writeUInt32LE(content.length, 24);
    central.writeUInt16LE(name.length, 28);
    central.writeUInt32LE(size(parts), 42);
    parts.push(local, bytes(name), bytes(content));
    list.push(central, bytes(name));
  }
  const end = Buffer.alloc(22);
  end.writeUInt32LE(0x06054b50);
  end.writeUInt16LE(list.length / 2, 10);
  end.writeUInt32LE(size(parts), 16);
  return Buffer.concat([...parts, ...list, end, bytes("/out")]);
}

describe("comparing two runs of a task", () => {
  for (const [what, a, b] of [
    ["JSON", '{"label": "cat", "p": 0.91234567}', '{"label": "cat", "p": 0.91234712}'],
    ["CSV", "id,x\n1,1.5e3\n2,-2.0\n", "id,x\n1,1500.01\n2,-2.00001\n"],
    ["a value near zero among larger ones", "0.5 0.25 0.75 0.3 0.4 1e-9", "0.5 0.25 0.75 0.3 0.4 -3e-9"],
    ["a rounding boundary", "p=0.123", "p=0.124"],
    ["a whole number printed without a point", "[1, 2]", "[0.99999994, 2]"],
    ["padding for a sign", "[ 0.000  0.500]", "[-0.000  0.500]"],
  ]) {
    it(`accepts ${what}, unless the tolerance is 0`, async () => {
      expect([await agree(a, b), await agree(a, b, 0)]).to.deep.equal([true, false]);
    });
  }

  for (const [what, a, b] of [
    ["another word", '{"label": "cat"}', '{"label": "dog"}'],
    ["another count", "1000000", "1000001"],
    ["long integers that are the same double", "9007199254740992", "9007199254740993"],
    ["a larger error", "0.912345", "0.913345"],
    ["a coarse decimal", "0.1", "0.2"],
    ["small values of another size", "p=1.0e-9", "p=1.0e-7"],
    ["an error beside large values", "0.0100 1e9 2e9 3e9 4e9 5e9", "0.0900 1e9 2e9 3e9 4e9 5e9"],
    ["digits of a hash", "ab1000000e5f", "ab1000001e5f"],
    ["a number that overflows", "1e999", "2e999"],
    ["a missing row", "1.0\n2.0\n", "1.0\n"],
    ["no output", "0.0", ""],
    ["binary data", Buffer.from("\0 0.5000001"), Buffer.from("\0 0.5000002")],
  ]) {
    it(`rejects ${what}`, async () => expect(await agree(a, b)).to.equal(false));
  }

  it("compares .npy arrays by their type", async () => {
    const floats = (...values) => npy("<f4", Float32Array.of(...values));
    const base = floats(100, 200, 300, 400, 500, 1e-6, Number.NaN);
    expect(await agree(base, floats(100.001, 200, 300, 400, 500, -1e-6, Number.NaN))).to.equal(true);
    expect(await agree(base, floats(101, 200, 300, 400, 500, 1e-6, Number.NaN))).to.equal(false);
    expect(await agree(base, floats(100, 200, 300, 400, 500, 1e-6, 0))).to.equal(false);
    expect(await agree(floats(1e30, 1, 2), floats(1e30, 1, 3))).to.equal(false);
    expect(await agree(npy("<c16", Float64Array.of(1, 2)), npy("<c16", Float64Array.of(1, 2.00001)))).to.equal(true);
    expect(await agree(npy("<i4", Int32Array.of(1e9)), npy("<i4", Int32Array.of(1e9 + 1)))).to.equal(false);
    expect(await agree(floats(1, 2), npy("<f4", Float32Array.of(1, 2), "(2, 1)"))).to.equal(false);
    expect(await agree(floats(1, 2), floats(1, 2).subarray(0, -4))).to.equal(false);
  });

  it("compares safetensors by name, and half floats to their precision", async () => {
    const weights = (w, half, brain) => [
      ["w", "F32", Float32Array.of(w, 2)],
      ["h", "F16", Uint16Array.of(half)],
      ["b", "BF16", Uint16Array.of(brain)],
    ];
    const base = safetensors(weights(1, 0x3c00, 0x3f80), { a: "1", b: "2" });
    expect(await agree(base, safetensors(weights(1.00001, 0x3c01, 0x3f81).reverse(), { b: "2", a: "1" }))).to.equal(
      true,
    );
    for (const wrong of [weights(1.01, 0x3c00, 0x3f80), weights(1, 0x3c10, 0x3f80), weights(1, 0x3c00, 0x3f88)]) {
      expect(await agree(base, safetensors(wrong, { a: "1", b: "2" }))).to.equal(false);
    }
    expect(await agree(base, safetensors(weights(1, 0x3c00, 0x3f80), { a: "7", b: "2" }))).to.equal(false);
    expect(await agree(base, Buffer.concat([base, Buffer.of(0)]))).to.equal(false);
  });

  it("compares file by file", async () => {
    const output = (loss, w, name = "w.npy") => withFiles(`loss ${loss}\n`, { [name]: npy("<f8", Float64Array.of(w)) });
    expect(await agree(output(0.5, 1), output(0.5000001, 1.00001))).to.equal(true);
    for (const wrong of [output(0.6, 1), output(0.5, 2), output(0.5, 1, "v.npy"), "loss 0.5\n"]) {
      expect(await agree(output(0.5, 1), wrong)).to.equal(false);
    }
  });
});

describe("the record of a check", () => {
  it("keeps repeated and scattered tasks, within a manifest", () => {
    const tasks = [7, 7, 8, 9, ...Array.from({ length: MOST_RANGES - 2 }, (_, i) => 1e9 + 2 * i)];
    const record = { purpose: "redo", tasks, tolerance: 0.01, liars: [`0x${"1".repeat(40)}`] };
    expect(JSON.stringify(encodeRecord(record)).length).to.be.below(10_000);
    expect(decodeRecord("0x01", { rerun: encodeRecord(record) })).to.deep.equal(record);
    expect(() => decodeRecord("0x01", {})).to.throw("does not say which tasks");
  });
});

describe("guaranteeOf", () => {
  it("promises fraud proofs and votes only for public, deterministic jobs", () => {
    const kinds = [`0x${"1".repeat(40)}`, `0x${"0".repeat(40)}`].flatMap((resolver) =>
      [{ isDeterministic: true }, { isDeterministic: false }, { isDeterministic: true, isPrivate: true }].map(
        (program) => guaranteeOf({ resolver }, program).kind,
      ),
    );
    expect(kinds).to.deep.equal(["fraud-proof", "pool", "pool", "votes", "pool", "pool"]);
  });
});

describe("comparing results of Python tasks", () => {
  /** A section in brackets is a duration. */
  function result(answer, sections, messages = "[]") {
    const sizes = [answer, ...sections].map((one) => (Array.isArray(one) ? `~${one[0].length}` : one.length));
    return Buffer.concat([`conun-result ${sizes.join(" ")}\n`, answer, ...sections.flat(), messages].map(bytes));
  }
  const floats = (...values) => npy("<f8", Float64Array.from(values));
  const weights = floats(1, 2, 3, 4, 5);

  it("applies the tolerance to the answer and to each array", async () => {
    const honest = result("[0.5]", [weights, floats(1e-17)]);
    expect(await agree(honest, result("[0.500001]", [floats(1.00001, 2, 3, 4, 5), floats(-3e-17)]))).to.equal(true);
    for (const forged of [
      result("[0.6]", [weights, floats(1e-17)]),
      result("[0.5]", [weights, floats(1e-9)]),
      result("[0.5]", [weights]),
      result("[0.5]", [weights, [floats(7)]]),
      honest.subarray(0, -9),
    ])
      expect(await agree(honest, forged)).to.equal(false);
    expect(await agree(result("[]", ["0.500001"]), result("[]", ["0.500002"])), "plain bytes").to.equal(false);
  });

  it("keeps the items of a tuple, the values of a dict and the columns of a frame apart", async () => {
    for (const write of [
      (p) => result(`[["tuple",-0.52,0.11,0.37,0.8,${p}],null,""]`, []),
      (p) => result(`[["dict","a",-0.52,"b",0.11,"c",0.37,"d",0.8,"p",${p}],null,""]`, []),
      (p) => result("[]", [weights, floats(p)]),
    ])
      expect(await agree(write(2e-6), write(9e-6))).to.equal(false);
  });

  it("ignores messages and durations, whatever the tolerance", async () => {
    expect(await agree(result("[1]", [["12"]], '["at 10:00"]'), result("[1]", [["34"]], '["at 9:59"]'), 0)).to.equal(
      true,
    );
    expect(await agree(result("[1]", []), result("[1]", [], '["only one member warns"]'), 0)).to.equal(true);
    expect(await agree("a,1\n", result("a,1\n", [], "b,999\n")), "rows added to another program's output").to.equal(
      false,
    );
    expect(await agree(result("[1]", [["12"]]), result("[1]", [["123"]]))).to.equal(false);
    expect(await agree("conun-result ~3\n[1]", "conun-result ~3\n[2]")).to.equal(false);
  });
});

describe("files that are left out of a comparison", () => {
  const PATHS = ["a.log", "a.log.csv", "logs/b.txt", "run/a.log", "run/logs/c"];
  for (const [patterns, ignored] of [
    ["", ""],
    ["*.log", "a.log run/a.log"],
    ["logs/", "logs/b.txt run/logs/c"],
    ["/out/a.log, run/*/c,", "a.log run/logs/c"],
    ["a*g*g,a.log*.log,log,/", ""],
  ]) {
    it(`are "${ignored}" for "${patterns}"`, () => {
      expect(PATHS.filter((path) => isIgnored(patterns, path)).join(" ")).to.equal(ignored);
    });
  }

  it("may differ or be missing, unlike standard output and other files, which are named", async () => {
    const result = async (...output) => ({ index: 4, kind: "halted", code: 0, output: await outputWith(...output) });
    const one = await result("yes", { "a.log": "1", "b.log": "1", data: "1" });
    expect(await outputsAgree(one.output, await outputWith("yes", { "a.log": "2", data: "1" }), 0, "*.log")).to.equal(
      true,
    );
    const other = await result("no", { data: "2", "new\u202e": "" });
    expect(await outputsAgree(one.output, other.output, 0, "*")).to.equal(false);
    expect((await differenceOf([one, other], 0, "*.log")).text).to.equal(
      'The runs of task 4 differ in standard output, "/out/data", "/out/new".',
    );
    expect((await differenceOf([one, { ...one, code: 3 }], 0, "")).text).to.contain("another with exit code 3");
  });
});

describe("the advice on runs that differ", () => {
  for (const [name, one, other, first] of [
    ["run.log", "took 1.5 s", "took 2.5 s", /^If such a file may differ.*--compare-ignore/],
    ["model.npz", "PK\0a", "PK\0b", /^Binary files/],
    ["table.csv", "on alpha", "on beta", /^The words or the layout differ/],
    ["table.csv", "10.0", "11.0", /^Whole numbers differ/],
    ["catalog.csv", "0.25", "0.75", /^Numbers differ.*now 0.0001/],
  ]) {
    it(`fits "${one}" in ${name}`, async () => {
      const run = (text) => ({ index: 0, kind: "halted", code: 0, output: withFiles("", { [name]: text }) });
      const difference = await differenceOf([run(one), run(other)], DEFAULT_TOLERANCE, "");
      expect(adviceFor(difference, DEFAULT_TOLERANCE, "0x01")).to.match(first);
    });
  }
});
