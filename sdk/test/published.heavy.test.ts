// Fetches Python with numpy and 42 MB of source packages from PyPI. What is expected is what CPython 3.11 gives on x86-64.
import { basename } from "node:path";
import { inflateSync } from "node:zlib";
import { expect } from "chai";
import { unzipSync } from "fflate";
import { digestOf } from "../src/node/packages/download.ts";
import { writeFiles } from "../src/node/packages/folders.ts";
import { fetchFromPypi } from "../src/node/packages/pypi.ts";
import { unpackTarGzip } from "../src/node/packages/tar.ts";
import type { PypiFile } from "../src/scripts/engines.ts";
import { useScripts } from "./support/science.ts";

const LMFIT = {
  package: "lmfit",
  file: "lmfit-1.3.4.tar.gz",
  sha256: "3c22c28c43f717f6c5b4a3bd81e893a2149739c26a592c046f2e33c23cfbe497",
  bytes: 630_720,
};

/** Examples of packages, with the digests of what they print, and of their files' {@link content}. */
const PUBLISHED = [
  {
    package: "scikit-learn",
    file: "scikit_learn-1.9.1.tar.gz",
    sha256: "629cada3e33e2b9bf376cdc7614a47a4140b8aedc1d836579e359736fbd82977",
    bytes: 7_786_908,
    examples: {
      "ensemble/plot_random_forest_regression_multioutput.py": { "figure-1.png": "c1bef3f9b08f" },
      "linear_model/plot_ransac.py": { "figure-1.png": "6ef9ff9d334e", stdout: "2134524c13d8" },
      "gaussian_process/plot_gpr_noisy_targets.py": {},
      "classification/plot_digits_classification.py": {
        "figure-1.png": "434ed2424451",
        "figure-2.png": "e1e563931e21",
        "figure-3.png": "ea36b2b12d14",
        stdout: "ba36da77d96a",
      },
    },
  },
  {
    package: "matplotlib",
    file: "matplotlib-3.11.2.tar.gz",
    sha256: "cec596316640f2b394b8f0daa0ea61a8eae82d017b620b9f202befb972a59ea4",
    bytes: 32_660_610,
    examples: {
      "lines_bars_and_markers/fill_between_alpha.py": {
        "figure-1.png": "c26da7d6d1ac",
        "figure-2.png": "61fb86a36c8e",
        "figure-3.png": "1f7ff021c91e",
      },
      "mplot3d/lorenz_attractor.py": { "figure-1.png": "269e4af90cd4" },
      "showcase/stock_prices.py": { "figure-1.png": "f34a62a7a2a8" },
      "user_interfaces/canvasagg.py": { "test.bmp": "93eff45132ae", "test.png": "9a09a552f731" },
    },
  },
  {
    package: "xlsxwriter",
    file: "xlsxwriter-3.2.9.tar.gz",
    sha256: "254b1c37a368c444eac6e2f867405cc9e461b0ed97a3233b2ac1e574efb4140c",
    bytes: 215_940,
    examples: {
      "pandas_column_formats.py": { "pandas_column_formats.xlsx": "9be3b7974966" },
      "pandas_datetime.py": { "pandas_datetime.xlsx": "df5ad91e6350" },
    },
  },
  {
    package: "hurst",
    file: "hurst-0.0.3.tar.gz",
    sha256: "a895c0f12fdbe895976a0a2b0d950452cae15132be984e7a159387f4ad2266db",
    bytes: 4400,
    examples: { "hurst/__init__.py": { stdout: "a6c94df3c974" } },
  },
  { ...LMFIT, examples: { "examples/doc_fitting_withreport.py": { stdout: "b1dccb2f18f7" } } },
];

/** Packages in Python alone that an example needs: they are laid beside it. */
const BESIDE = [
  LMFIT,
  {
    package: "asteval",
    file: "asteval-1.0.10.tar.gz",
    sha256: "46a4ed13cc2e4a29a21418f89dedd57db70d98eb96db0fb4c441d4edb2f5afed",
    bytes: 59_581,
  },
  {
    package: "dill",
    file: "dill-0.4.1.tar.gz",
    sha256: "423092df4182177d4d8ba8290c8a5b640c66ab35ec7da59ccfa00f6fa3eea5fa",
    bytes: 187_315,
  },
  {
    package: "uncertainties",
    file: "uncertainties-3.2.3.tar.gz",
    sha256: "76a5653e686f617a42922d546a239e9efce72e6b35411b7750a1d12dcba03031",
    bytes: 160_492,
  },
];

/** Kinds of which those packages have no example, and what they print. */
const OWN = {
  "monte_carlo.py": "10.3192129512",
  "backtest.py": "[0.9723488911, 1.0326938314, 0.8283982661, 1.0348529595]",
  "fit.py": "[2.964274 0.702643] 1.959963984540 -21.0",
  "forest.py": "[0.9667 0.9667 0.9    0.9333 1.    ]",
  "excel.py": "{'Busan': 2.0, 'Seoul': 4.5}",
};

/** A picture's pixels and a workbook's first sheet, whatever compressed them. */
function content(name: string, bytes: Buffer): Uint8Array {
  if (name.endsWith(".xlsx")) return unzipSync(bytes)["xl/worksheets/sheet1.xml"] as Uint8Array;
  if (!name.endsWith(".png")) return bytes;
  const chunks: Buffer[] = [];
  for (let at = 8; at < bytes.length; at += bytes.readUInt32BE(at) + 12) {
    if (bytes.toString("latin1", at + 4, at + 8) === "IDAT")
      chunks.push(bytes.subarray(at + 8, at + 8 + bytes.readUInt32BE(at)));
  }
  return inflateSync(Buffer.concat(chunks));
}

/** Writes those files of a source package into the folder for which `placeOf` has a name. */
async function take(folder: string, source: PypiFile, placeOf: (path: string) => string | false) {
  for (const [name, data] of await unpackTarGzip(await fetchFromPypi(source, {}))) {
    const place = placeOf(name.slice(name.indexOf("/") + 1));
    if (place) await writeFiles(folder, [[place, data]]);
  }
}

async function fetchExamples(folder: string): Promise<void> {
  for (const source of PUBLISHED) {
    const ends = Object.keys(source.examples);
    await take(folder, source, (path) => ends.some((end) => path.endsWith(end)) && basename(path));
  }
  for (const source of BESIDE) await take(folder, source, (path) => path.startsWith(`${source.package}/`) && path);
}

describe("scripts with numpy give the digits, pixels and cells that they give at home:", function () {
  this.timeout(900_000);
  const examples = PUBLISHED.flatMap((source) => Object.entries(source.examples));
  const read = useScripts([...examples.map(([name]) => name), ...Object.keys(OWN)], fetchExamples);

  for (const [name, digests] of examples) {
    it(`${name}, as it is published`, async () => {
      expect(await read(name, (bytes, path) => digestOf(content(path, bytes)).slice(0, 12))).to.deep.equal(digests);
    });
  }

  for (const [name, printed] of Object.entries(OWN)) {
    it(name, async () => {
      expect(await read(name, String)).to.include({ stdout: `${printed}\n` });
    });
  }
});
