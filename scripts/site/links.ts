import { posix } from "node:path";

/** A fenced block, a code span, or the target of a link. Only the last is captured as `target`. */
const CODE_OR_LINK = /^ *(`{3,})[\s\S]*?^ *\1|`[^`\n]*`|\]\((?<target>[^)\s]+)\)/gm;

/**
 * Replaces the targets of a Markdown file's relative links and images.
 *
 * @param file The file's path in the repository.
 * @param replace Gets the target's path in the repository, and its anchor with the `#` ("" without one).
 */
export function replaceLinks(
  file: string,
  markdown: string,
  replace: (path: string, anchor: string) => string,
): string {
  return markdown.replaceAll(CODE_OR_LINK, (match: string, _fence: unknown, target: string | undefined) => {
    if (target === undefined || /^[a-z]+:/.test(target)) return match;
    const [path = "", anchor] = target.split("#");
    const linked = path === "" ? file : posix.join(posix.dirname(file), path).replace(/\/$/, "");
    // Unlike code hosts, TypeDoc collapses the first run of hyphens in a heading's anchor.
    return `](${replace(linked, anchor === undefined ? "" : `#${anchor.replace(/--+/, "-")}`)})`;
  });
}
