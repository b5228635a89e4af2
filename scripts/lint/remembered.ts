import { hash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { at, ROOT } from "../lib/workspace.ts";

/** One check: its name, and what it finds wrong ("" when all is well). With `fix`, it repairs what it can first. */
export interface Step {
  readonly name: string;
  check(fix: boolean): Promise<string>;
}

/** CI keeps its tools' folder from one clone to the next. */
const PASSES = join(process.env.CONUN_TOOLS ?? at("cache"), "lint-passed");

function digestOf(files: readonly string[]): string {
  const digests = files.map((file) => [file, hash("sha256", readFileSync(resolve(ROOT, file)))]);
  return hash("sha256", JSON.stringify(digests));
}

/**
 * Skips a slow check if it has passed on this machine for the same files.
 *
 * @param inputs Lists every file that decides the result.
 */
export function remembered(step: Step, inputs: () => readonly string[], folder = PASSES): Step {
  return {
    name: step.name,
    async check(fix) {
      const digest = digestOf(inputs());
      const pass = join(folder, `${step.name}-${digest}`);
      if (existsSync(pass)) return "";
      const problems = await step.check(fix);
      // If the files were fixed or edited meanwhile, the result is not about those of the digest.
      if (problems === "" && digest === digestOf(inputs())) {
        mkdirSync(folder, { recursive: true });
        writeFileSync(pass, "");
      }
      return problems;
    },
  };
}
