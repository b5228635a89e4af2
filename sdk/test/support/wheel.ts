// Pure-Python wheels for tests.
import { strToU8, zipSync } from "fflate";

/** The file's name and content. It is not compressed, so files of equal length give wheels of equal length. */
export function wheelOf(name, files, version = "1.0") {
  const info = `${name}-${version}.dist-info`;
  const all = {
    ...files,
    [`${info}/METADATA`]: `Metadata-Version: 2.1\nName: ${name}\nVersion: ${version}\nProvides-Extra: plots\n`,
    [`${info}/WHEEL`]: "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    [`${info}/RECORD`]: "",
  };
  const entries = Object.entries(all).map(([path, body]) => [path, typeof body === "string" ? strToU8(body) : body]);
  const bytes = zipSync(Object.fromEntries(entries), { level: 0, mtime: "2020-01-01" });
  return { file: `${name}-${version}-py3-none-any.whl`, bytes };
}
