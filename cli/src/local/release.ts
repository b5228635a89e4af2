import { cloneRelease, releasedIn } from "@conun/cli-kit/internal";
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
  if (folder !== undefined && length > 0) return `"Earn" offers ${count(length, "file")} from ${pathText(folder)}`;
  if (named !== undefined) {
    throw cliError("USAGE", `${named} contains no release: it has no SHA256SUMS that lists a file.`, {
      hint: `Give the folder that \`${BUILD}\` creates in a clone, or omit --release.`,
    });
  }
  const how = folder === undefined ? "give a release folder with --release" : `${BUILD} builds them in a few minutes`;
  return `none for "Earn" yet: ${how}`;
}
