import type { UserConfig } from "vite";

/** Pages that a style sheet is for, by their folders; undefined for what may stand on any page. */
export function pagesOf(path: string): readonly string[] | undefined {
  const [, page] = /\/src\/pages\/(\w+)\//.exec(path) ?? [];
  // One's own CON has parts of the economy's pages, too.
  return path.includes("/features/economy/") ? ["economy", "me"] : page === undefined ? undefined : [page];
}

/** A selector that holds on these pages alone, and weighs as much as before. */
function onPages(selector: string, pages: readonly string[]): string {
  const here = `:where(${pages.map((page) => `[data-page="${page}"]`).join(",")})`;
  const [root] = /^(html|:root)\b/.exec(selector) ?? [];
  return root === undefined ? `${here} ${selector}` : `${root}${here}${selector.slice(root.length)}`;
}

/** A visited page's style sheet stays loaded: its rules hold only while the document's root names their page. */
export const pageStyles: NonNullable<UserConfig["css"]> = {
  postcss: {
    plugins: [
      {
        postcssPlugin: "page-styles",
        Once(sheet) {
          const pages = pagesOf((sheet.source?.input.file ?? "").replaceAll("\\", "/"));
          if (pages === undefined) return;
          sheet.walkRules((rule) => {
            rule.selectors = rule.selectors.map((selector) => onPages(selector, pages));
          });
        },
      },
    ],
  },
};
