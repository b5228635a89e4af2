import type { Missing } from "@conun/sdk/internal";
import { missingIn, SCIENCE } from "@conun/sdk/scripts";

const NATIVE = "run a Python script in a pool with --native (native=True): see docs/guides/containers.md.";

/** What to do where a program wants something that is not there. */
const ADVICE: Readonly<Record<Missing, string>> = {
  network: "Programs have no network access: pass the data they need as input, or with --files (files= in Python).",
  threads: `Programs are single-threaded and cannot start processes: split the work into tasks. Or ${NATIVE}`,
  writable: "Write files to /out: they are returned with the result.",
  file: "Put the files that the program reads into a folder and pass it with --files (files= in Python); they appear under /data. One folder arrives without its own name, so to open a path such as prices/a.csv, pass the folder in which that path begins, as with `--files .` for the current one.",
  module:
    "Not all modules are available (docs/guides/programs.md). Your own modules are included if they are next to the script. List pure-Python packages in a requirements.txt next to the script, or in its PEP 723 header. For Ruby, put libraries without compiled code into --files, and add /data to the module path.",
};

/** Packages for Python with compiled parts that no engine has, by the names that they are imported by. */
const COMPILED = new Set([
  ...["polars", "pyarrow", "skimage", "torch", "tensorflow", "keras", "jax", "xgboost", "lightgbm", "numba", "cv2"],
  ...["h5py", "Bio", "rdkit"],
]);

/** What Pillow says of the parts that it was built without. */
const PILLOW = /(en|de)coder (jpeg|jpeg2k|libtiff) not available|'_imagingft'|unknown file extension: \.(webp|avif)/;
const ON_PILLOW = `Pillow has no JPEG, WebP, AVIF, compressed TIFF or TrueType here: use PNG, and draw text with its default font or with matplotlib. Or ${NATIVE}`;

function adviceOnModule(words: string): string {
  const [, name = ""] = /No module named '(\w+)/.exec(words) ?? [];
  if (SCIENCE.packages.includes(name))
    return `Write \`import ${name}\` in the script, outside any \`try\` block: that selects the Python build that includes it.`;
  if (!COMPILED.has(name)) return name === "" ? ADVICE.module : `${ADVICE.module} For any other package, ${NATIVE}`;
  return `${name} is not supported, even with --files, because it needs native code. numpy, pandas, scipy and scikit-learn are supported: see docs/guides/python-packages.md. To use ${name}, ${NATIVE}`;
}

/** What to do about a program that failed, by what it wrote to standard error; undefined if that is not known. */
export function adviceOn(words: string): string | undefined {
  if (PILLOW.test(words)) return ON_PILLOW;
  const missing = missingIn(words);
  return missing === "module" ? adviceOnModule(words) : missing && ADVICE[missing];
}
