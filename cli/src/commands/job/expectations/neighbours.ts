/** An input file arrives in /in, without its folder and the files beside it. */
import { readdirSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { CodeLine } from "@conun/sdk/internal/node";
import { pathText } from "../../../output/words.ts";
import { excerpt } from "../inputs/reading.ts";

const TAKING_FOLDER =
  /\.(parents?|parts)\b|\b(dirname|with_name|path_dir)\b|%\/\*|split\(.*["']\/["']|cut +-d *["']?\//;
const ABOUT_OTHER_FOLDER = /__file__|argv\[0\]|\$\{?0|BASH_SOURCE|--file=|mkdir|makedirs|dir\.create|\)\[-1\]/;
/** What ends a file's name, as `_R2` or `.json`, and a word between quotes or slashes. */
const NAME_PART = /[._-][A-Za-z\d]+|(?<=["'/])[A-Za-z][A-Za-z\d]*(?=["'/}])/g;
/** A placeholder such as `{fastq_2}` spells no part of a name. */
const VARIABLE = /\{\w+[./]*\}/g;

/** @param tasks The local files and folders of some tasks. */
export function neighbourWarnings(code: readonly CodeLine[], tasks: readonly (readonly string[])[]): string[] {
  const file = tasks.flat().find((path) => statSync(path).isFile());
  if (file === undefined) return [];
  const taking = code.find(({ text }) => TAKING_FOLDER.test(text) && !ABOUT_OTHER_FOLDER.test(text));
  const companion = unsentCompanion(code, tasks);
  const warnings: string[] = [];
  if (taking !== undefined) {
    warnings.push(
      `warning: \`${excerpt(taking.text)}\` may use the folder of an input, but ${excerpt(pathText(file))} arrives in /in, without its folder's name and other files. Name the folder as the input, or pass what is needed in another column`,
    );
  }
  if (companion !== undefined) {
    warnings.push(
      `warning: the program may look for ${excerpt(pathText(companion))} beside its input, but the task does not get that file. Name it in another column, and pass that too`,
    );
  }
  return warnings;
}

const partsOf = (name: string): string[] => name.split(/(?=[._-])/);

/** A file whose name differs from that of an input only by parts that the code spells out. */
function unsentCompanion(code: readonly CodeLine[], tasks: readonly (readonly string[])[]): string | undefined {
  const spelled = new Set(code.flatMap(({ text }) => text.replace(VARIABLE, "").match(NAME_PART) ?? []));
  const isSpelled = (part: string): boolean => spelled.has(part) || spelled.has(part.slice(1));
  const listings = new Map([...new Set(tasks.flat().map(dirname))].map((folder) => [folder, namesIn(folder)]));
  for (const paths of tasks) {
    for (const path of paths) {
      const [sample = "", ...own] = partsOf(basename(path));
      const found = listings.get(dirname(path))?.find((name) => {
        const [first, ...rest] = name.startsWith(sample) ? partsOf(name) : [];
        const others = rest.filter((part) => !own.includes(part));
        const isDerived = first === sample && others.length > 0 && others.every(isSpelled);
        return isDerived && !paths.includes(join(dirname(path), name));
      });
      if (found !== undefined) return join(dirname(path), found);
    }
  }
  return undefined;
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
