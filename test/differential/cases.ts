// Reads programs/LANGUAGE-TOPIC.txt. A program starts with "=== title", which these lines may follow:
//   --- stdin: JSON string     --- args: JSON array
//   --- varies                 it is random: two runs must differ, natively and on CONUN
//   --- reports: PATTERN       it differs, and a message must name the cause; in the sandbox it must also fail
//   --- refused: PATTERN       it is not packed, and the error must name the cause
//   --- differs: REASON        it differs without a message: a known limit
//   --- in map: PATTERN        as "reports", but only as a function in conun.map with native=True
//   --- script only            it cannot be the body of such a function
// "reports" and "differs" apply only to the runtime whose folder has the program. Those of containers/programs may also have:
//   --- files: JSON object     what --files sends, as texts by path; a path that ends with "/" is an empty folder
//   --- filler: NUMBER         how many further files are sent: workers do not copy a large folder, but mount it
//   --- script: PATH           the script is among the sent files, at this path
//   --- beside: JSON object    further files in the script's folder
//   --- inputs: JSON object    the files of /in
//   --- prints: JSON string    its output on a machine with one processor, in place of this machine's
//   --- fails                  its exit code is not 0
//   --- in process: PATTERN    as "reports", but only with reuse = "process"
import { readdirSync, readFileSync } from "node:fs";
import { at } from "../../scripts/lib/workspace.ts";

const DIRECTIVE =
  /^--- (stdin|args|varies|reports|refused|differs|files|filler|script|beside|inputs|prints|fails|in process|in map|script only)(?:: (.*))?\n/gm;

/** Texts by their paths. */
export type Files = Readonly<Record<string, string>>;

const fillerOf = (length: number): Files =>
  Object.fromEntries(Array.from({ length }, (_, index) => [`filler/${index}`, ""]));

export function readCases(folder: string) {
  return readdirSync(folder)
    .sort()
    .flatMap((file) => {
      const [language, topic] = file.split(/[-.]/);
      const blocks = readFileSync(`${folder}/${file}`, "utf8").split(/^=== /m).slice(1);
      return blocks.map((block, index) => {
        const [title, ...lines] = block.split("\n");
        const text = lines.join("\n");
        const given = Object.fromEntries([...text.matchAll(DIRECTIVE)].map(([, key, value]) => [key, value ?? ""]));
        return {
          ...{ language, topic, title, id: `${language}_${topic}_${index}` },
          source: text.replace(DIRECTIVE, ""),
          stdin: Buffer.from(JSON.parse(given.stdin ?? '""')),
          args: JSON.parse(given.args ?? "[]"),
          varies: "varies" in given,
          reports: given.reports && new RegExp(given.reports),
          refused: given.refused && new RegExp(given.refused),
          differs: given.differs,
          files: { ...JSON.parse(given.files ?? "{}"), ...fillerOf(Number(given.filler ?? 0)) } as Files,
          hasFiller: "filler" in given,
          script: given.script,
          beside: JSON.parse(given.beside ?? "{}") as Files,
          inputs: JSON.parse(given.inputs ?? "{}") as Files,
          prints: given.prints && (JSON.parse(given.prints) as string),
          fails: "fails" in given,
          isScriptOnly: "script only" in given,
          reportsInMap: given["in map"] && new RegExp(given["in map"]),
          reportsInProcess: given["in process"] && new RegExp(given["in process"]),
        };
      });
    });
}

export const CASES = readCases(at("test/differential/programs"));

export type Case = (typeof CASES)[number];

/** Each JavaScript program is packed alone, which is slow, so these topics have a test file of their own. */
export const OUTPUT_TOPICS: readonly string[] = ["buffering", "serialization"];
