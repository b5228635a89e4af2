// Builds the documentation site in site/: the manual, the SDK's API reference and the GraphQL schema, with one search.
// Fails on dead links. To read it, serve that folder over HTTP: `python3 -m http.server --bind 127.0.0.1 -d site`.
import { cpSync } from "node:fs";
import { createRequire } from "node:module";
import { main } from "./lib/main.ts";
import { at } from "./lib/workspace.ts";
import { convertApi } from "./site/api.ts";
import { deadLinks } from "./site/dead-links.ts";
import { MARKDOWN_OPTIONS } from "./site/markdown.ts";
import { readManual } from "./site/pages.ts";
import { writeSearchIndex } from "./site/search.ts";
import { addManual } from "./site/theme.ts";

const SITE = at("site");
const MERMAID = createRequire(import.meta.url).resolve("@mermaid-js/tiny");

await main(async () => {
  const { pages, images } = readManual();
  const { typedoc, project } = await convertApi({
    ...MARKDOWN_OPTIONS,
    customCss: at("scripts/site/style.css"),
    // Markdown pages have their own titles.
    headings: { readme: false, document: false },
    navigation: { includeFolders: false },
  });
  addManual(typedoc, project, pages);
  await typedoc.generateDocs(project, SITE);
  for (const image of images) cpSync(at(image), at("site", image));
  cpSync(MERMAID, at("site/assets/mermaid.js"));
  await writeSearchIndex(SITE);

  const dead = deadLinks(SITE, pages);
  for (const line of dead) process.stderr.write(`${line}\n`);
  return dead.length > 0 || typedoc.logger.hasErrors() ? 1 : 0;
});
