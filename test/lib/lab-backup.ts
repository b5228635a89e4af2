// The manual's steps for a lab's backup and restore.
import { copyFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Computer, Lab } from "./lab.ts";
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
export async function restoreOnEmptyDisk(lab: Lab): Promise<{ server: Computer; admit: string }> {
  await lab.validator.end();
  rmSync(lab.server.folder, { recursive: true });
  const server = lab.computer("new-server");
  await server.run(commandOf("restore"));
  await server.start(commandOf("start").replace("--service", "--no-index")).line(300);
  return { server, admit: commandOf("admit") };
}
