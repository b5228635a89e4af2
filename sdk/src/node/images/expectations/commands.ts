/** Commands that most Linux desktops have and a built image lacks. A shell script often goes on without them. */
import type { CodeLine } from "./code.ts";

/** Packages of conda-forge by command. The image may still get one as a dependency. */
const PACKAGES = {
  bc: "bc",
  column: "util-linux",
  perl: "perl",
  rev: "util-linux",
  rsync: "rsync",
  unzip: "unzip",
  zip: "zip",
};

/** @param environment The text of the file of --env. */
export function commandWarnings(code: readonly CodeLine[], environment: string): string[] {
  const shell = code.filter(({ language }) => language === "shell");
  return Object.entries(PACKAGES).flatMap(([command, name]) => {
    const calling = new RegExp(`(^|[|;&\`]|[$<]\\(| -c |\\b(do|then) ) *${command}(?! *[-+]?=)([ |;)\`]|$)`);
    if (new RegExp(`\\b${name}\\b`).test(environment) || !shell.some(({ text }) => calling.test(text))) return [];
    return `tasks may lack the command ${command}. Add ${name} to the dependencies in the file of --env`;
  });
}
