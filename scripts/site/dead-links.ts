import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import type { SitePage } from "./pages.ts";

/** Links and images of the rendered pages that lead to a missing file or heading, one message for each. */
export function deadLinks(site: string, pages: readonly SitePage[]): string[] {
  const read = (url: string): string => readFileSync(join(site, url), "utf8");
  return pages.flatMap(({ file, url }) =>
    [...read(url).matchAll(/<(?:a|img)\b[^>]*? (?:href|src)="([^"]*)"/g)].flatMap(([, target = ""]) => {
      if (/^[a-z]+:/.test(target)) return [];
      const [path = "", anchor = ""] = decodeURI(target).split("#");
      const linked = path === "" ? url : posix.join(posix.dirname(url), path);
      if (!existsSync(join(site, linked))) return [`${file}: dead link to ${linked}`];
      return anchor === "" || read(linked).includes(` id="${anchor}"`) ? [] : [`${file}: ${linked} has no #${anchor}`];
    }),
  );
}
