import { existsSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { type Computer, type Lab, startLab } from "./lab.ts";
import { ON_CONUN, startDesktop, startPython } from "./snakemake.ts";

function createWorkspace(lab: Lab, laptop: Computer) {
  const folder = mkdtempSync(join(laptop.folder, "workflow-"));
  return {
    lab,
    laptop,
    folder,
    read: (name: string) => readFileSync(join(folder, name), "utf8"),
    exists: (name: string) => existsSync(join(folder, name)),
    start(snakefile: string, ...args: string[]) {
      writeFileSync(join(folder, "Snakefile"), snakefile.replace(/^ {6}/gm, ""));
      return startPython(laptop, folder, [...ON_CONUN, ...args]);
    },
  };
}

/** Runs tests in a lab with these desktops. Each workspace is an empty folder on the user's laptop. */
export function describeSnakemake(
  title: string,
  desktops: readonly string[],
  tests: (newWorkspace: () => ReturnType<typeof createWorkspace>) => void,
  startLine?: string,
): void {
  describeWithEngines(title, function () {
    this.timeout(900_000);
    let lab: Lab;
    let laptop: Computer;
    before(async () => {
      lab = await startLab(startLine);
      for (const name of desktops) await startDesktop(lab, name);
      laptop = await lab.user("student");
    });
    after(() => lab?.[Symbol.asyncDispose]());
    tests(() => createWorkspace(lab, laptop));
  });
}
