import { posix } from "node:path";
import type { NavigationElement } from "typedoc";
import { HOME, INDEX, SCHEMA, type SitePage } from "./pages.ts";

/** The sidebar's sections, with the files that belong to each. */
const SECTIONS: Readonly<Record<string, RegExp>> = {
  "Getting started": /^docs\/start\//,
  Concepts: /^docs\/concepts\//,
  Guides: /^docs\/guides\/|^examples\/README\.md$/,
  Operations: /^docs\/operate\//,
  Payments: /^docs\/payments\//,
  Reference: /^docs\/reference\//,
  Specification: /^docs\/design\/[^/]+$/,
  "Design decisions": /^docs\/design\/decisions\//,
  Packages: /^(?!docs|examples)[^/]+\/README\.md$/,
  Contributing: /^docs\/contributing\/|^(CONTRIBUTING|SECURITY)\.md$/,
  "한국어 (Korean)": /^docs\/ko\//,
};

/**
 * The sidebar: the manual by section, then the API reference.
 *
 * @param modules TypeDoc's entries for the SDK's modules.
 * @throws Error if a page in docs/ belongs to no section.
 */
export function sidebarOf(pages: readonly SitePage[], modules: readonly NavigationElement[]): NavigationElement[] {
  const isListed = (file: string): boolean => file === INDEX || Object.values(SECTIONS).some((one) => one.test(file));
  const lost = pages.find(({ file, isSource }) => !isSource && file.startsWith("docs/") && !isListed(file));
  if (lost !== undefined) throw new Error(`${lost.file} is in no section: add one in scripts/site/sidebar.ts`);

  const ordered = inIndexOrder(pages);
  const entries = (has: (file: string) => boolean, text?: string): NavigationElement[] =>
    ordered
      .filter(({ file, isSource }) => !isSource && has(file))
      .map(({ title, url }) => ({ text: text ?? title, path: url }));
  return [
    ...entries((file) => file === HOME, "Overview"),
    ...entries((file) => file === INDEX, "All pages"),
    ...Object.entries(SECTIONS).map(([text, files]) => ({ text, children: entries((file) => files.test(file)) })),
    { text: "API reference", children: [...modules, ...entries((file) => file === SCHEMA)] },
  ];
}

/** Sorts pages by their last link in the index, which ends with the list of all pages. Pages without one come last. */
function inIndexOrder(pages: readonly SitePage[]): SitePage[] {
  const index = pages.find(({ file }) => file === INDEX)?.markdown ?? "";
  const placeOf = ({ url }: SitePage): number => {
    const place = index.lastIndexOf(`](${posix.relative(posix.dirname(INDEX), url)})`);
    return place < 0 ? index.length : place;
  };
  return pages.toSorted((a, b) => placeOf(a) - placeOf(b));
}
