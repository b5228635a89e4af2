// The scripts that conda runs when it installs a package. A build cannot: they are for Linux, and for the final folder.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { failure } from "../../errors/failure.ts";
import type { CondaPackage } from "./conda-prefix.ts";

const LINK_SCRIPT = /^bin\/\..+-(post|pre)-link\.sh$/;
const HERE_DOCUMENT = /<<-?\s*["']?(\w+)[\s\S]*?^\s*\1$/gm;
const COMMENT_OR_MESSAGE = /^\s*#.*|\b(echo|printf)\s("[^"]*"|'[^']*'|[^\n;&|"'])*/gm;
const INSTALLS = /\b(installBiocDataPackage|curl|wget|git clone|CMD INSTALL|pip3? install|install\.packages)\b/;

/** Whether a script fetches the package's content, unlike those that print a message or refresh a cache. */
export const installsContent = (script: string): boolean =>
  INSTALLS.test(script.replace(HERE_DOCUMENT, "").replace(COMMENT_OR_MESSAGE, ""));

const scriptsOf = ({ files }: CondaPackage): string[] => (files ?? []).filter((file) => LINK_SCRIPT.test(file));

export function describeLinkScripts(packages: readonly CondaPackage[]): string | undefined {
  const names = packages.filter((one) => scriptsOf(one).length > 0).map(({ name }) => name);
  if (names.length === 0) return undefined;
  return `the post-link scripts of ${names.join(", ")} were not run. Most only print a message or fill a cache; if tasks miss files of these packages, use --image`;
}

/** @throws ConunError `IMAGE_BUILD_FAILED` if a package is incomplete without its script. */
export async function requireComplete(prefix: string, packages: readonly CondaPackage[]): Promise<void> {
  const names: string[] = [];
  for (const one of packages) {
    const scripts = await Promise.all(scriptsOf(one).map((file) => readFile(join(prefix, file), "utf8")));
    if (scripts.some(installsContent)) names.push(one.name);
  }
  if (names.length === 0) return;
  const message = `The image would lack the content of ${names.join(", ")}: a post-link script downloads it, and such scripts are not run.`;
  throw failure("IMAGE_BUILD_FAILED", message, {
    hint: "Use --image with a ready image, such as one of BioContainers or Bioconductor, or with one that you build with Podman or Docker.",
  });
}
