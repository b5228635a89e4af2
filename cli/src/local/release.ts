import { cloneRelease, releasedIn } from "@conun/worker-node/cli";
import { cliError } from "../errors.ts";
import { count } from "../output/output.ts";
import { pathText } from "../output/words.ts";

const BUILD = "npx -y pnpm@12 release:build";

/**
 * In a line, what the web app offers those who want to earn, or how it comes to have something.
 *
 * @param named The folder of `--release`.
 * @throws CliError `USAGE` if that holds no release.
 */
export function releaseOffer(named: string | undefined): string {
  const folder = named ?? cloneRelease();
  const { length } = releasedIn(folder);
  if (folder !== undefined && length > 0) return `"Earn" offers ${count(length, "file")} of ${pathText(folder)}`;
  if (named !== undefined) {
    throw cliError("USAGE", `${named} holds no release: no SHA256SUMS there lists a file.`, {
      hint: `Name the folder that \`${BUILD}\` makes in a clone, or leave out --release.`,
    });
  }
  const how = folder === undefined ? "name a release's folder with --release" : `${BUILD} makes them, in some minutes`;
  return `none for "Earn" yet: ${how}`;
}
