import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as node from "@conun/network-node/internal";
import { membersHere } from "../../../network-node/test/lib/network.ts";
import { unpack } from "../data/archive.ts";
import { runValidator } from "../data/validator.ts";

/** Starts today's validator on a recorded folder, with free ports. */
export async function resumeValidator(archive: string, stack: AsyncDisposableStack): ReturnType<typeof runValidator> {
  const folder = mkdtempSync(join(tmpdir(), "conun-released-"));
  stack.defer(() => rmSync(folder, { recursive: true, force: true }));
  unpack(archive, folder);
  const [free] = await membersHere(1);
  const settings = join(folder, "member.toml");
  writeFileSync(settings, readFileSync(settings, "utf8").replace(/^port = \d+/m, `port = ${free?.port}`));
  return runValidator(node, folder, stack);
}
