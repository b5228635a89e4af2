import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { at } from "../lib/workspace.ts";
import type { GoModule } from "./go.ts";

const LICENCE_FILE = /^(licen[cs]e|copying|notice)/i;
const PACKAGE = /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//;
const RULE = `\n\n${"-".repeat(80)}\n\n`;

/** A package's name, version and licence, with the texts that it brings. */
function licenceOf(folder: string): string {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const texts = readdirSync(folder)
    .filter((file) => LICENCE_FILE.test(file))
    .sort()
    .map((file) => readFileSync(join(folder, file), "utf8").trim());
  return [`${name} ${version} (${license})`, ...texts].join("\n\n");
}

/** The licences of the packages that these files are from, one after the other. */
export function licencesOf(inputs: readonly string[], more: readonly string[]): string {
  const folders = new Set(inputs.map((path) => PACKAGE.exec(path)?.[1]).filter((path) => path !== undefined));
  const all = [...[...folders].map((folder) => at(folder)), ...more];
  return `${all.map(licenceOf).sort().join(RULE)}\n`;
}

/** Go's runtime and standard library are in every program. Not every installation of Go has their licence; this module does. */
const LICENSED_LIKE_GO = "golang.org/x/sys";

/** What modules without a licence file say in their sources. */
const STATED_IN_SOURCES: Readonly<Record<string, string>> = {
  "github.com/holiman/bloomfilter/v2@v2.0.3": `Copyright © 2014, 2015, 2018 Barry Allard
Copyright © 2020 Martin Holst Swende
MIT license, whose text this file has for other modules.`,
};

/** The licences of Go modules, including those of the code that they have copied into subfolders. */
export function goLicencesOf(modules: readonly GoModule[]): string {
  const sections = modules.map(({ Path, Version, Dir }) => {
    const files = readdirSync(Dir, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && LICENCE_FILE.test(entry.name) && !entry.name.endsWith(".go"))
      .map(({ parentPath, name }) => relative(Dir, join(parentPath, name)));
    const texts = files.sort().map((file) => `${file}:\n\n${readFileSync(join(Dir, file), "utf8").trim()}`);
    const stated = STATED_IN_SOURCES[`${Path}@${Version}`];
    if (stated !== undefined) texts.push(stated);
    if (texts.length === 0) throw new Error(`${Path}@${Version} has no licence file, so it cannot be shipped.`);
    const title = `${Path}@${Version}${Path === LICENSED_LIKE_GO ? ", and Go's runtime and standard library" : ""}`;
    return [title, ...texts].join("\n\n");
  });
  return `${RULE}${[...new Set(sections)].sort().join(RULE)}\n`;
}
