// Type-checks the sources of the root project and of every package, two at a time.
import { existsSync, globSync } from "node:fs";
import { mapAtOnce } from "../sdk/src/concurrent.ts";
import { run } from "./lib/run.ts";
import { at, PROJECTS } from "./lib/workspace.ts";

/** TypeScript 7 takes a fraction of the time. Whatever else reads types here needs the API of 6, which it lacks. */
const TSC = at("node_modules", "typescript7", "bin", "tsc");
/** Less frequent garbage collection saves a fifth of the compiler's time, for an eighth more memory. */
const TSC_ENV = { GOGC: "400" };

const projects = ["", ...PROJECTS].filter(
  (folder) =>
    existsSync(at(folder, "tsconfig.json")) &&
    globSync("{src,test,scripts,*}/**/*.ts", { cwd: at(folder), exclude: (path) => path.includes("node_modules") })
      .length > 0,
);

let failed = 0;
await mapAtOnce(2, projects, async (folder) => {
  // With several threads each would check the same types again.
  const args = [TSC, "-p", at(folder), "--pretty", "false", "--singleThreaded"];
  const { code, stdout, stderr } = await run(process.execPath, args, { env: TSC_ENV });
  const name = folder === "" ? "root" : folder;
  process.stdout.write(code === 0 ? `ok      ${name}\n` : `FAILED  ${name}\n${stdout}${stderr}`);
  if (code !== 0) failed++;
});
process.exitCode = failed === 0 ? 0 : 1;
