import { existsSync } from "node:fs";
import { join } from "node:path";
import { workerError } from "../../errors.ts";
import { CURRENT_VERSION, readValue } from "../../windows/registry.ts";
import { systemFile } from "../../windows/system-file.ts";
import { ask, type Words } from "../commands.ts";
import type { Program } from "../program.ts";
import type { Step } from "../step.ts";
import { programForService } from "../windows/installed-copy.ts";
import { keptAlone } from "./alone.ts";
import { keeperFiles } from "./keeper-files.ts";
import type { Service } from "./service.ts";

const RUN_KEY = `${CURRENT_VERSION}\\Run`;
const NAME = "conun-worker";
/** Windows ignores a longer line. */
const MAX_LINE = 260;
const ARGUMENTS = ["service", "run"] as const;

/** The command line that Windows runs at login. No path on Windows has a quotation mark. */
export function loginLine({ command }: Program): string {
  const line = [...command.map((word) => `"${word}"`), ...ARGUMENTS].join(" ");
  if (line.length <= MAX_LINE) return line;
  throw workerError("SERVICE_UNAVAILABLE", `Windows starts no command of over ${MAX_LINE} characters at login.`, {
    hint: "Install the program in a folder with a shorter path.",
  });
}

export function wordsOf(line: string): Words {
  const [program = "", ...rest] = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
  return [program, ...rest];
}

/**
 * One of the user's startup apps, which Task Manager lists and which needs no administrator. A service of Windows could not
 * see whether somebody uses the machine.
 */
export function loginItem(notes: string): Service {
  const files = keeperFiles(notes);
  // Earlier releases registered this file with the Task Scheduler instead.
  const formerTask = join(notes, "service.xml");
  const schtasks = systemFile("schtasks.exe");
  const removeFormerTask = (): readonly Step[] =>
    existsSync(formerTask)
      ? [{ run: [schtasks, "/delete", "/f", "/tn", NAME], mayFail: true }, { remove: formerTask }]
      : [];
  return {
    // The same keeper runs it.
    ...keptAlone(notes),
    title: "a startup app",
    ofSystem: false,
    log: `notepad "${files.log}"`,
    check: async () => {
      try {
        readValue(RUN_KEY, NAME);
      } catch (cause) {
        throw workerError("SERVICE_UNAVAILABLE", "The list of startup apps cannot be read.", { cause });
      }
    },
    current: async () => {
      if (!existsSync(formerTask)) return readValue(RUN_KEY, NAME);
      const { code, out } = await ask([schtasks, "/query", "/tn", NAME, "/xml"]);
      return code === 0 ? out : undefined;
    },
    install: ({ program }) => [...removeFormerTask(), { key: RUN_KEY, name: NAME, value: loginLine(program) }],
    uninstall: () => [...removeFormerTask(), { key: RUN_KEY, name: NAME, value: undefined }],
    start: () => [
      { remove: files.stop },
      { launch: wordsOf(readValue(RUN_KEY, NAME) ?? loginLine(programForService())) },
    ],
  };
}
