// Ends the build of @conun/cli: bundles its dist/ with all that it imports, and writes the program that npm installs.
import { writeFileSync } from "node:fs";
import { at } from "../lib/workspace.ts";
import { licencesOf } from "../release/licences.ts";
import { amongPackages, bundleOf, type Place } from "./bundle.ts";

function placeOf(path: string): Place {
  const [folder, ...rest] = path.split("/");
  return [`@conun/${folder}/package.json`, rest.join("/")];
}

const { inputs } = await bundleOf("cli/dist/main.js", at("cli/dist/bundle.cjs"), {
  ...amongPackages(placeOf),
  conditions: ["import"],
});
writeFileSync(at("cli/dist/bundle-licences.txt"), licencesOf(inputs, []));
// It may be started by a Node that is too old for the rest.
await bundleOf("cli/src/bin.ts", at("cli/dist/bin.js"), { format: "esm", target: "node20", define: {} });
