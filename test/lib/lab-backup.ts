// The manual's steps for a lab's backup and restore.
import { copyFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { Lab } from "./lab.ts";
import { stepOf } from "./shown.ts";

const FILE = "lab.tgz";
const commandOf = (name: string): string =>
  stepOf("docs/operate/network-maintenance.md", `conun network ${name}`).command;

/** Backs the running server up, and keeps the file on another computer. */
export async function backUp(lab: Lab): Promise<void> {
  await lab.server.run(commandOf("backup"));
  copyFileSync(join(lab.server.folder, FILE), join(lab.computer("new-server").folder, FILE));
}

/** Destroys the server with all its files, and starts a new one from the backup. @returns It, and the step that remains. */
export async function restoreOnEmptyDisk(lab: Lab) {
  await lab.validator.end();
  rmSync(lab.server.folder, { recursive: true });
  const server = lab.computer("new-server");
  expect((await server.run(commandOf("restore"))).out).to.contain(" network start lab\n");
  const started = server.start(commandOf("start").replace("--service", "--no-index"));
  expect(await started.line(300)).to.match(/^network +lab, closed;/);
  return { server, started, admit: commandOf("admit") };
}
