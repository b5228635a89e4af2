import { expect } from "chai";
import * as fc from "fast-check";
import { volume } from "../../test/lib/volume.ts";
import { agreementOf } from "../src/requester/verify/compare-stored.ts";
import { DEFAULT_TOLERANCE } from "../src/requester/verify/comparison.ts";
import { npy, safetensors } from "./support/array-files.ts";
import { outputsAgree, outputWith } from "./support/outputs.ts";

async function agree(a, b, tolerance = DEFAULT_TOLERANCE) {
  const [one, other] = [Buffer.from(a), Buffer.from(b)];
  const found = await outputsAgree(one, other, tolerance);
  expect(await outputsAgree(other, one, tolerance), "symmetry").to.equal(found);
  return found;
}

const ROWS = Array.from({ length: 200 }, (_, i) => `m${i},${(i - 99.5) / 128},${(i + 0.5) / 256}\n`).join("");
/** Places in which a number is printed. */
const PLACES = {
  alone: (x) => x,
  "in a row": (x) => `-0.52,0.11,0.37,0.8,${x}`,
  "in JSON": (x) => `{"a": -0.52, "b": 0.11, "c": 0.37, "d": 0.8, "x": ${x}}`,
  "in a log": (x) => `a=-0.52 b=0.11\nc=0.37 d=0.8\nx=${x}\n`,
  "in a column of fractions": (x) => `${ROWS}m,0.5,${x}\n`,
};

describe("comparing numbers", () => {
  for (const [a, b] of [
    ["3e-40", "9e-06"],
    ["3e-40", "5e-40"],
    ["1.3e-08", "6.1e-08"],
    ["0.04", "0.05"],
    ["0.001", "0.002"],
    ["0.00", "0.01"],
    ["0.95", "0.96"],
    ["10000001.0", "10000900.0"],
    ["10000001.0", "10000002.0"],
    ["155000000.0", "155000016"],
    ["1e+05", "100009"],
    ["1e+05", "100001"],
    ["1.23e+08", "1.24e+08"],
    ["9007199254740993.0", "9007199254740992.0"],
    ["2460310.5", "2460550.5"],
    ["2460310.5", "2460311.5"],
    ["2460310.53", "2460312.71"],
    ["60310.25", "60311.25"],
    ["1700000000.123", "1700000100.456"],
  ]) {
    it(`tells ${a} from ${b}, wherever they are`, async () => {
      for (const [where, place] of Object.entries(PLACES))
        expect(await agree(place(a), place(b)), where).to.equal(false);
    });
  }

  for (const [a, b] of [
    ["1.0", "0.9999999"],
    ["1e+05", "100000.0"],
    ["100000", "99999.99999"],
    ["0.123", "0.124"],
    ["0.099", "0.100"],
    ["1.23457e+06", "1.23458e+06"],
    ["1.2345679e+08", "1.2345681e+08"],
    ["6.02214e+23", "6.02215e+23"],
    ["1234567.125", "1234568.5"],
    ["0.0", "5.551115123125783e-17"],
    ["1.110223e-16", "-4.440892e-16"],
    ["1.19209e-07", "3.57628e-07"],
  ]) {
    it(`takes ${a} for ${b}, wherever they are`, async () => {
      for (const [where, place] of Object.entries(PLACES))
        expect(await agree(place(a), place(b)), where).to.equal(true);
    });
  }

  it("lets a short number flip only as one of many equal ones", async () => {
    const column = PLACES["in a column of fractions"];
    expect([await agree("0.049", "0.050"), await agree(column("0.049"), column("0.050"))]).to.deep.equal([false, true]);
  });

  it("takes a value near zero for noise in a vector, but no p-value", async () => {
    const list = (x) => `[-0.52, 0.11, 0.37, 0.8, 0.6, ${x}]`;
    expect(await agree(list("2.1e-07"), list("6.3e-07"))).to.equal(true);
    expect(await agree(list("3e-40"), list("9e-06"))).to.equal(false);
    const rows = (x) => `[${"[-0.5, 0.25], [0.5, 0.75], ".repeat(4)}[0.5, ${x}]]`;
    expect(await agree(rows("2.1e-07"), rows("6.3e-07"))).to.equal(false);
  });

  it("accepts the mean of centered values beside ordinary numbers", async () => {
    for (const [a, b] of [
      ["1.3e-17", "3.7e-17"],
      ["-6.5803526e-08", "-6.771088e-08"],
      ["6.58035261835721e-08", "6.771087868173709e-08"],
    ])
      expect(await agree(`{"mean": ${a}, "std": 1.0}`, `{"mean": ${b}, "std": 1.0}`), a).to.equal(true);
  });

  it("takes tiny quantities at their own scale", async () => {
    expect(await agree("1.6e-19", "3.2e-19")).to.equal(false);
    const table = (x) => `0.5,0.25,0.75,0.3,${x}\n`.repeat(10);
    expect(await agree(table("1.3e-15"), table("2.7e-15"))).to.equal(false);
  });

  it("applies a raised tolerance to all but whole numbers", async () => {
    expect(await agree("0.95", "0.96", 0.05)).to.equal(true);
    expect(await agree("2460310.53", "2460312.71", 1e-3)).to.equal(true);
    expect(await agree("123456792.0", "123456800.0", 1e-3), "a float32 sum").to.equal(true);
    expect(await agree("10000001.0", "10000900.0", 1e-3)).to.equal(false);
    expect(await agree("0.5", "0.500003", 1e-9)).to.equal(false);
  });

  it("applies the same rules to arrays, column by column", async () => {
    const rows = (x) => [...Array.from({ length: 9 }, (_, i) => [i - 4.5, 0.3 + i / 64]), [0.5, x]];
    const byColumn = (x) => [0, 1].flatMap((column) => rows(x).map((row) => row[column]));
    for (const write of [
      (x) => npy("<f8", Float64Array.from(rows(x).flat()), "(10, 2)"),
      (x) => npy("<f8", Float64Array.from(byColumn(x)), "(10, 2)", "True"),
      (x) => safetensors([["t", "F32", Float32Array.from(rows(x).flat()), [10, 2]]]),
    ]) {
      expect(await agree(write(2e-6), write(9e-6))).to.equal(false);
      expect(await agree(write(2460310.5), write(2460550.5))).to.equal(false);
      expect(await agree(write(1), write(0.9999999))).to.equal(true);
    }
    const [singles, doubles] = [(x) => npy("<f4", Float32Array.of(7, x)), (x) => npy("<f8", Float64Array.of(0.5, x))];
    expect(await agree(singles(10000001), singles(10000002))).to.equal(false);
    expect(await agree(doubles(155000000), doubles(155000016))).to.equal(false);
    expect(await agree(singles(155000000), singles(155000016)), "beyond float32's whole numbers").to.equal(true);
  });

  it("gives the largest difference that it accepts, and its file", async () => {
    const run = async (x, y) => ({ output: await outputWith(`${x}`, { "a.csv": `${x},${y},${x}` }) });
    const { largest } = await agreementOf(await run(0.5, 2.5), await run(0.5000001, 2.50005), 1e-4, "");
    expect(largest).to.deep.include({ path: "a.csv", values: [2.5, 2.50005] });
    expect(largest.relative).to.be.closeTo(2e-5, 1e-9);
  });
});

describe("comparing sums that were added in another order", () => {
  let state: number;
  beforeEach(async () => {
    [state] = await fc.sample(fc.noBias(fc.nat()), 1);
  });
  function random() {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return (state + 0.5) / 2 ** 32;
  }
  const terms = (draw) => Array.from({ length: 100 }, draw);
  const TYPES = { float32: Math.fround, float64: (x) => x };
  const sums = (values, round) =>
    [values, values.toReversed()].map((order) => order.reduce((sum, x) => round(sum + round(x)), 0));
  /** As C's %g, and as R prints. */
  const general = (digits) => (x) => {
    const rounded = Number(x.toPrecision(digits));
    return x === 0 || (Math.abs(x) >= 1e-4 && Math.abs(x) < 10 ** digits) ? `${rounded}` : rounded.toExponential();
  };
  const FORMATS = {
    "%g": general(6),
    "%.3f": (x) => x.toFixed(3),
    repr: (x) => (Number.isInteger(x) ? x.toFixed(1) : `${x}`),
    "R's 7 digits": general(7),
    "R's 15 digits": general(15),
  };
  const centered = () => {
    const values = terms(() => 1 + random() ** 2);
    const mean = values.reduce((sum, x) => sum + x) / values.length;
    return values.map((x) => x - mean);
  };
  /** Each gives one value of two runs. */
  const COLUMNS = [
    (round) => sums(terms(random), round),
    (round) =>
      sums(
        terms(() => random() - 0.5),
        round,
      ),
    (round) =>
      sums(
        terms(() => 1e-9 * random()),
        round,
      ),
    (round) =>
      sums(
        terms(() => 1e6 * random()),
        TYPES.float64,
      ).map(round),
    () => sums(centered(), TYPES.float64).map((sum) => sum / 100),
  ];
  const LAYOUTS = {
    CSV: (rows) => rows.map((row, i) => `s${i},${row.join(",")}\n`).join(""),
    JSON: (rows) => `[${rows.map((row) => `{${row.map((x, i) => `"c${i}": ${x}`).join(", ")}}`).join(",\n")}]`,
  };

  for (const [type, round] of Object.entries(TYPES)) {
    for (const [name, format] of Object.entries(FORMATS)) {
      it(`accepts ${type} printed with ${name}, but no value that is 5% off`, async () => {
        for (let i = 0; i < volume(5, 20); i++) {
          const table = Array.from({ length: 40 }, () => COLUMNS.map((column) => column(round)));
          const [one, other] = [0, 1].map((run) => table.map((row) => row.map((pair) => pair[run])));
          const wrong = other.with(i, other[i].with(0, other[i][0] * 1.05));
          for (const layout of Object.values(LAYOUTS)) {
            const write = (rows) => layout(rows.map((row) => row.map(format)));
            expect([await agree(write(one), write(other)), await agree(write(one), write(wrong))]).to.eql([
              true,
              false,
            ]);
          }
        }
      });
    }

    // Without other numbers, only its digits show that a value is a remainder, and short ones do not always.
    it(`accepts 97% of single ${type} sums that cancel`, async () => {
      const verdicts = [];
      for (let i = 0; i < volume(100, 400); i++) {
        const values = terms(() => round(1 + random()));
        const [one, other] = sums([...values, ...values.map((x) => -x).sort()], round);
        for (const format of Object.values(FORMATS)) verdicts.push(await agree(format(one), format(other)));
      }
      expect(verdicts.filter(Boolean).length / verdicts.length).to.be.above(0.97);
    });
  }

  it("accepts long float32 arrays, also clipped at zero and with large values", async () => {
    for (const [scale, clip] of [
      [1, (x) => x],
      [1, (x) => Math.max(0, x)],
      [1e7, (x) => x],
    ]) {
      const pairs = Array.from({ length: 2000 }, () =>
        sums(
          terms(() => scale * (random() - 0.5)),
          Math.fround,
        ),
      );
      const [one, other] = [0, 1].map((run) =>
        npy(
          "<f4",
          Float32Array.from(pairs, (pair) => clip(pair[run])),
        ),
      );
      expect([one.equals(other), await agree(one, other)]).to.deep.equal([false, true]);
    }
  });
});
