// Type-checks the sources of the root project and of every package.
import { mkdirSync, writeFileSync } from "node:fs";
import { mapAtOnce } from "../sdk/src/concurrent.ts";
import { main } from "./lib/main.ts";
import { mustRun, run } from "./lib/run.ts";
import { at, PROJECTS, TSC } from "./lib/workspace.ts";

/** Less frequent garbage collection saves a fifth of the compiler's time, for an eighth more memory. */
const TSC_ENV = { GOGC: "400" };

interface Project {
  readonly folder: string;
  readonly compilerOptions: unknown;
  /** Relative to its folder. */
  readonly files: readonly string[];
}

async function readProject(folder: string): Promise<Project> {
  const config = await mustRun(process.execPath, [TSC, "-p", at(folder), "--showConfig"]);
  return { ...(JSON.parse(config) as Omit<Project, "folder">), folder };
}

/** Returns the path of a configuration for the files of all these projects, which have the same options. */
function writeJointConfig(projects: readonly Project[]): string {
  const folder = projects[0]?.folder ?? "";
  const config = {
    extends: at(folder, "tsconfig.json"),
    files: projects.flatMap((project) => project.files.map((file) => at(project.folder, file))),
    include: [],
  };
  // The compiler looks for the packages that `types` names from the configuration's folder.
  mkdirSync(at(folder, "cache"), { recursive: true });
  const path = at(folder, "cache", "tsconfig.typecheck.json");
  writeFileSync(path, JSON.stringify(config));
  return path;
}

async function check(projects: readonly Project[]): Promise<boolean> {
  // With several threads each would check the same types again.
  const args = [TSC, "-p", writeJointConfig(projects), "--pretty", "false", "--singleThreaded"];
  const { code, stdout, stderr } = await run(process.execPath, args, { env: TSC_ENV });
  const names = projects.map(({ folder }) => folder || "root").join(", ");
  process.stdout.write(code === 0 ? `ok      ${names}\n` : `FAILED  ${names}\n${stdout}${stderr}`);
  return code === 0;
}

await main(async () => {
  const projects = await mapAtOnce(2, ["", ...PROJECTS], readProject);
  // The compiler also checks every source that a project imports. Separate runs would check the SDK ten times.
  const groups = Map.groupBy(projects, ({ compilerOptions }) => JSON.stringify(compilerOptions));
  const results = await mapAtOnce(2, [...groups.values()], check);
  return results.includes(false) ? 1 : 0;
});
