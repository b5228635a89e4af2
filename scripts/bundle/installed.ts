// Ends the build of a package with a command, in its folder: bundles its dist/ with all that it imports, and writes the
// program that npm installs.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { at, PACKAGES } from "../lib/workspace.ts";
import { licencesOf } from "../release/licences.ts";
import { asciiBundleOf } from "./ascii.ts";
import { amongPackages, bundleOf, type Place } from "./bundle.ts";
import { VENDOR_LICENCES } from "./vendor.ts";

const own = basename(process.cwd());

function placeOf(path: string): Place {
  const [folder, ...rest] = path.split("/");
  return [`@conun/${folder}/package.json`, rest.join("/")];
}

const { inputs } = await asciiBundleOf(`${own}/dist/main.js`, at(own, "dist/bundle.cjs"), {
  ...amongPackages(placeOf),
  conditions: ["import"],
});
const carried = PACKAGES.map((folder) => at(folder, VENDOR_LICENCES)).filter((path) => existsSync(path));
const licences = [licencesOf(inputs, []), ...carried.map((path) => readFileSync(path, "utf8"))];
writeFileSync(at(own, "dist/bundle-licences.txt"), licences.join("\n"));
// It may be started by a Node that is too old for the rest, and which then only waits: so it has nothing else.
await bundleOf(`${own}/src/bin.ts`, at(own, "dist/bin.js"), { format: "esm", target: "node20", define: {} });
