// The Python program that runs many tasks of a script in one container: docs/design/containers.md, "Reuse".
import { parse } from "smol-toml";
import { failure } from "../../../errors/failure.ts";
import { REUSE_VARIABLE } from "../../containers/task-channel.ts";
import { findDeclaration } from "../../requirements/declared.ts";
import { STARTUP_FOLDER } from "../startup.ts";
import { ENDING } from "./ending.ts";
import { FILES } from "./files.ts";
import { GENERATORS } from "./generators.ts";
import { IMPORTS } from "./imports.ts";
import { PROCESS } from "./process.ts";
import { SCRIPT } from "./script.ts";
import { SERVER } from "./server.ts";

const MODES = ["imports", "setup", "process", "nothing"] as const;
const MAIN_BLOCK = /^if\s+__name__\s*==\s*(["'])__main__\1\s*:/m;
const OLDEST_MINOR_VERSION = 9;
const ENTRY = `${STARTUP_FOLDER}/conun_launch.py`;
/** A base image may lack a module of the standard library, such as ctypes. */
const START = `try:
    from conun_launcher.server import main
except ImportError:
    import os, sys

    del os.environ["CONUN_STARTED"]
    os.execv(sys.executable, [sys.executable, *sys.argv[1:]])
main()
`;
const MODULES = {
  __init__: "",
  ending: ENDING,
  files: FILES,
  generators: GENERATORS,
  imports: IMPORTS,
  process: PROCESS,
  script: SCRIPT,
  server: SERVER,
};

/** What the tasks of a script share. */
type Reuse = (typeof MODES)[number];

interface Launcher {
  /** Texts by their path in the image. */
  readonly files: readonly (readonly [string, string])[];
  readonly variables: readonly string[];
  /** Python's arguments before the script. */
  readonly arguments: readonly string[];
}

/** Reads the script's own header, wherever its requirements come from. @throws ConunError `IMAGE_BUILD_FAILED` */
export async function reuseOf(path: string, text: string): Promise<Reuse> {
  const invalid = (why: string, hint = "Fix the header."): Error =>
    failure("IMAGE_BUILD_FAILED", `The header of ${path} is invalid: ${why}`, { hint });
  const header = (await findDeclaration(path, text))?.header;
  // With requirements from elsewhere, the rest of the header need not be valid.
  if (!header?.includes("reuse")) return "imports";
  let table: { tool?: { conun?: { reuse?: unknown } } };
  try {
    table = parse(header);
  } catch (error) {
    throw invalid((error as Error).message);
  }
  const reuse = MODES.find((mode) => mode === (table.tool?.conun?.reuse ?? "imports"));
  if (reuse === undefined) throw invalid(`reuse must be one of ${MODES.map((mode) => `"${mode}"`).join(", ")}.`);
  if ((reuse === "setup" || reuse === "process") && !MAIN_BLOCK.test(text)) {
    const hint = "Put the work of one task into that block. What comes before it runs once.";
    throw invalid(`reuse = "${reuse}" needs the line \`if __name__ == "__main__":\` in the script.`, hint);
  }
  return reuse;
}

/** @param version That of the image's Python, such as "3.12". */
export function launcherFor(reuse: Reuse, version: string): Launcher {
  if (reuse === "nothing" || Number(version.split(".")[1]) < OLDEST_MINOR_VERSION) {
    return { files: [], variables: [], arguments: [] };
  }
  const modules = Object.entries(MODULES).map(
    ([name, text]) => [`${STARTUP_FOLDER}/conun_launcher/${name}.py`, text] as const,
  );
  return {
    files: [...modules, [ENTRY, START]],
    variables: [`${REUSE_VARIABLE}=${reuse}`],
    arguments: [ENTRY],
  };
}
