import { readFileSync } from "node:fs";
import { join } from "node:path";
import { findGo } from "../../../scripts/release/go.ts";
import { folderOnce } from "../../../sdk/src/node/packages/folders.ts";
import { writeChannel } from "../../lib/conda-channel.ts";

const VERSION = "0.21.6";

/** A conda channel with crane for Windows, built once from its source. Mirrors of conda-forge often leave that system out. */
export function craneChannel(): Promise<string> {
  return folderOnce(`crane-${VERSION}-for-windows`, async (folder) => {
    const go = await findGo(() => {});
    const env = { GOOS: "windows", GOBIN: "", GOPATH: folder, GOMODCACHE: (await go(["env", "GOMODCACHE"])).trim() };
    await go(["install", `github.com/google/go-containerregistry/cmd/crane@v${VERSION}`], { env });
    const files = { "bin/crane.exe": readFileSync(join(folder, "bin", "windows_amd64", "crane.exe")) };
    await writeChannel(folder, [{ name: "crane", version: VERSION, files }]);
  });
}
