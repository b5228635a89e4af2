import { type Missing, missingIn, SCIENCE } from "@conun/sdk/scripts";

/** What to do where a program wants something that is not there. */
const ADVICE: Readonly<Record<Missing, string>> = {
  network: "Programs have no network: give them what they need as input, or in --files.",
  threads: "Programs have one thread, and start no others: cut the work into tasks.",
  writable: "Write files to /out: they come back with the result.",
  file: "Put files that it reads into a folder, and give that with --files: the program finds them below /data. The folder's own name is not kept: for prices/a.csv, give a folder that holds prices.",
  module:
    "Not all modules are there (docs/guides/programs.md). Your own go with a script if they lie beside it. Put packages without compiled parts into --files, and add /data to the path in Python or Ruby.",
};

/** Packages for Python with compiled parts that no engine has, by the names that they are imported by. */
const COMPILED = new Set([
  ...["polars", "pyarrow", "skimage", "torch", "tensorflow", "keras", "jax", "xgboost", "lightgbm", "numba", "cv2"],
  ...["h5py", "Bio", "rdkit"],
]);

/** What Pillow says of the parts that it was built without. */
const PILLOW = /(en|de)coder (jpeg|jpeg2k|libtiff) not available|'_imagingft'|unknown file extension: \.(webp|avif)/;
const ON_PILLOW =
  "Pillow has no JPEG, WebP, AVIF, compressed TIFF or TrueType here: use PNG, and draw text with its default font or with matplotlib.";

function adviceOnModule(words: string): string {
  const [, name = ""] = /No module named '(\w+)/.exec(words) ?? [];
  if (SCIENCE.packages.includes(name))
    return `Write \`import ${name}\` in the script, outside of any \`try\`: that chooses the Python which has it.`;
  if (!COMPILED.has(name)) return ADVICE.module;
  return `${name} does not run here, and --files cannot bring it: it needs code that is compiled for a processor. numpy, pandas, scipy and scikit-learn do run: docs/guides/python-packages.md.`;
}

/** What to do about a program that failed, by what it wrote to standard error; undefined if that is not known. */
export function adviceOn(words: string): string | undefined {
  if (PILLOW.test(words)) return ON_PILLOW;
  const missing = missingIn(words);
  return missing === "module" ? adviceOnModule(words) : missing && ADVICE[missing];
}
