import * as pep440 from "@renovatebot/pep440";

/** Whether an installed version meets a specifier of PEP 440. A pre-release counts. False if either text is invalid. */
export function satisfies(version: string, specifier: string): boolean {
  return pep440.valid(version) !== null && pep440.satisfies(version, specifier, { prereleases: true });
}
