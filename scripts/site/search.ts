import { join } from "node:path";
import { close, createIndex } from "pagefind";
import type { SitePage } from "./pages.ts";

/** How much a word of the API reference counts beside one of the manual, which has far fewer pages. */
const API_WEIGHT = 0.2;

/** Parts of TypeDoc's pages that say nothing about their subject. */
const NOISE = [".tsd-breadcrumb", ".tsd-sources", ".tsd-index-panel", ".tsd-anchor-icon", "pre > button"];

/** The attributes that put a page's content into the index. @param page Undefined for pages that TypeDoc generates. */
export function searchAttributes(url: string, page: SitePage | undefined): string {
  if (page !== undefined) return page.isSource ? "" : "data-pagefind-body";
  const isSymbol = url.startsWith("api/") && !url.startsWith("api/modules/");
  return isSymbol ? `data-pagefind-body data-pagefind-weight="${API_WEIGHT}"` : "";
}

/** Puts Pagefind's search box into TypeDoc's search dialog. @param root Relative URL of the site's root. */
export const searchBox = (root: string): string => `<link rel="stylesheet" href="${root}pagefind/pagefind-ui.css">
<script src="${root}pagefind/pagefind-ui.js"></script>
<script>
new PagefindUI({
  element: "#tsd-search",
  bundlePath: new URL("${root}pagefind/", location.href).pathname,
  baseUrl: new URL("${root}", location.href).pathname,
  showSubResults: true,
  showImages: false,
  pageSize: 8,
});
</script>`;

/** Indexes the rendered site, and writes the index and the search box's files into it. */
export async function writeSearchIndex(site: string): Promise<void> {
  try {
    const { index, errors } = await createIndex({ excludeSelectors: NOISE });
    if (index !== undefined) {
      errors.push(...(await index.addDirectory({ path: site })).errors);
      errors.push(...(await index.writeFiles({ outputPath: join(site, "pagefind") })).errors);
    }
    if (errors.length > 0) throw new Error(`Pagefind could not index the site: ${errors.join("; ")}`);
  } finally {
    await close();
  }
}
