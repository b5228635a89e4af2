// Reads programs/LANGUAGE-TOPIC.txt. A program starts with "=== title", which these lines may follow:
//   --- stdin: JSON string     --- args: JSON array
//   --- varies                 it is random: two runs must differ, natively and on CONUN
//   --- reports: PATTERN       it differs, and a warning or an error must name the cause
//   --- differs: REASON        it differs without a message: a known limit
import { readdirSync, readFileSync } from "node:fs";
import { at } from "../../scripts/lib/workspace.ts";

const FOLDER = "test/differential/programs";
const DIRECTIVE = /^--- (stdin|args|varies|reports|differs)(?:: (.*))?\n/gm;

export const CASES = readdirSync(at(FOLDER))
  .sort()
  .flatMap((file) => {
    const [language, topic] = file.split(/[-.]/);
    const blocks = readFileSync(at(FOLDER, file), "utf8").split(/^=== /m).slice(1);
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
        differs: given.differs,
      };
    });
  });

export type Case = (typeof CASES)[number];

/** Each JavaScript program is packed alone, which is slow, so these topics have a test file of their own. */
export const OUTPUT_TOPICS: readonly string[] = ["buffering", "serialization"];
