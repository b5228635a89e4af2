import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { engines } from "./engines.ts";
import { runScript } from "./run.ts";
import { parseSexprs } from "./sexpr.ts";
import { SPECTEST } from "./spectest.ts";
import { findSuite, loadScript, type Script } from "./suite.ts";
import { assemble } from "./text.ts";

const suite = findSuite(fileURLToPath(new URL("exceptions", import.meta.url)));
const spectest = await assemble(SPECTEST);

/** A script without the functions that import tags or make tail calls, and what it asserts of them: the rest of their modules runs. */
function withinOneProgram(script: string): string {
  const textOf = ({ start, end }: { start: number; end: number }) => script.slice(start, end);
  const gone = new Set<string>();
  const commands = parseSexprs(script).map((command) => {
    const text = textOf(command);
    if (!text.startsWith("(module")) return gone.has(/invoke ("[^"]+")/.exec(text)?.[1] as string) ? "" : text;
    gone.clear();
    const fields = command.items.filter((item) => item.kind === "list").map(textOf);
    const isForeign = (field: string) => /\(import |\$imported|return_call/.test(field);
    for (const field of fields.filter(isForeign)) gone.add(/export ("[^"]+")/.exec(field)?.[1] ?? "");
    return `(module ${fields.filter((field) => !isForeign(field)).join("\n")})`;
  });
  return commands.join("\n");
}

describe("conformance: exceptions, of the newer form and the older", function () {
  this.timeout(120_000);
  let scripts: Script[];
  before(async () => {
    scripts = await Promise.all(suite.files.map((file) => loadScript(suite, file, withinOneProgram)));
  });

  for (const engine of engines) {
    it(`pass on ${engine.name}${engine.name === "v8" ? ", which has them" : ", lowered"}`, () => {
      const outcomes = scripts.map((script) => runScript(engine, spectest, script));
      const failed = outcomes.flatMap((one, index) => one.failed.map((line) => `${suite.files[index]}: ${line}`));
      expect(failed).to.deep.equal([]);
      expect(outcomes.reduce((sum, { passed }) => sum + passed, 0)).to.be.at.least(157);
    });
  }
});
