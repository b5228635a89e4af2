import { existsSync, globSync, readdirSync, readFileSync, statSync } from "node:fs";
import { posix } from "node:path";
import { at, ROOT } from "../lib/workspace.ts";
import { replaceLinks } from "./links.ts";

/** A page of the site that does not come from the SDK's sources. */
export interface SitePage {
  /** Its path in the repository. */
  readonly file: string;
  /** Its path in the site. */
  readonly url: string;
  readonly title: string;
  /** Its text, with links that lead to pages of the site. */
  readonly markdown: string;
  /** Whether it only shows a file or folder that the manual links to. Search leaves those out. */
  readonly isSource: boolean;
}

export interface Manual {
  readonly pages: readonly SitePage[];
  /** Paths of the images that the pages show, the same in the repository and in the site. */
  readonly images: ReadonlySet<string>;
}

export const HOME = "README.md";
export const INDEX = "docs/README.md";
export const SCHEMA = "subgraph/schema.graphql";

const MARKDOWN = ["*.md", "*/README.md", "docs/**/*.md"];
const IMAGE = /\.(png|jpe?g|gif|svg|webp)$/;

const SCHEMA_INTRODUCTION = `The entities of the subgraph. graph-node generates two queries for each: for \`Job\`, these are \`job(id: ...)\` and
\`jobs(where: ..., orderBy: ..., first: ...)\`. Ids are lower-case hexadecimal.`;

/** Reads the Markdown files, and every repository file that they link to, so that the site needs no code host. */
export function readManual(): Manual {
  // Reading a page adds its links to this set, and the loop below reaches them too.
  const files = new Set([...globSync(MARKDOWN, { cwd: ROOT }).sort(), SCHEMA]);
  const pages: SitePage[] = [];
  const images = new Set<string>();
  const link = (path: string): void => void (IMAGE.test(path) ? images : files).add(path);
  for (const file of files) {
    pages.push(file.endsWith(".md") ? markdownPage(file, link) : file === SCHEMA ? schemaPage() : sourcePage(file));
  }
  return { pages, images };
}

function urlOf(file: string): string {
  if (IMAGE.test(file)) return file;
  if (file === SCHEMA) return "api/graphql.html";
  if (file.endsWith(".md")) return file.replace(/(^|\/)README\.md$/, "$1index.md").replace(/\.md$/, ".html");
  // Static hosts leave out names that begin with a dot.
  return `source/${file.replaceAll(/(^|\/)\./g, "$1_")}.html`;
}

/** @param onLink Gets each path that the page links to, if it exists. */
function markdownPage(file: string, onLink: (path: string) => void): SitePage {
  const url = urlOf(file);
  const markdown = replaceLinks(file, readFileSync(at(file), "utf8"), (path, anchor) => {
    if (existsSync(at(path))) onLink(path);
    return posix.relative(posix.dirname(url), urlOf(path)) + (path.endsWith(".md") ? anchor : "");
  });
  const title = markdown.match(/^# (.*)$/m)?.[1]?.replaceAll("`", "") ?? file;
  return { file, url, title, markdown, isSource: false };
}

function schemaPage(): SitePage {
  const title = "GraphQL schema";
  const markdown = `# ${title}\n\n${SCHEMA_INTRODUCTION}\n\n${contentOf(SCHEMA)}`;
  return { file: SCHEMA, url: urlOf(SCHEMA), title, markdown, isSource: false };
}

function sourcePage(file: string): SitePage {
  return { file, url: urlOf(file), title: file, markdown: `# \`${file}\`\n\n${contentOf(file)}`, isSource: true };
}

/** A file as a code block, or a folder as the list of its entries. */
function contentOf(file: string): string {
  if (statSync(at(file)).isDirectory()) {
    const names = readdirSync(at(file)).filter((name) => name !== "node_modules");
    return `This folder of the repository contains:\n\n${names.map((name) => `- \`${name}\`\n`).join("")}`;
  }
  const fence = "`".repeat(8);
  return `${fence}${posix.extname(file).slice(1)}\n${readFileSync(at(file), "utf8").trimEnd()}\n${fence}\n`;
}
