import {
  type Application,
  DefaultTheme,
  DocumentReflection,
  IndexEvent,
  KindRouter,
  type NavigationElement,
  PageEvent,
  type ProjectReflection,
  type Reflection,
  ReflectionKind,
} from "typedoc";
import { HOME, type SitePage } from "./pages.ts";
import { searchAttributes, searchBox } from "./search.ts";
import { sidebarOf } from "./sidebar.ts";

/** Adds the manual to TypeDoc's site: its pages at their own URLs, the sidebar, the search box and diagrams. */
export function addManual(typedoc: Application, project: ProjectReflection, pages: readonly SitePage[]): void {
  const urls = addPages(project, pages);
  const { renderer, options } = typedoc;
  renderer.defineRouter(
    "manual",
    class extends KindRouter {
      protected override getIdealBaseName(reflection: Reflection): string {
        return urls.get(reflection)?.replace(/\.html$/, "") ?? `api/${super.getIdealBaseName(reflection)}`;
      }
    },
  );
  renderer.defineTheme(
    "manual",
    class extends DefaultTheme {
      override buildNavigation(root: ProjectReflection): NavigationElement[] {
        const modules = super.buildNavigation(root).filter(({ kind }) => kind === ReflectionKind.Module);
        return sidebarOf(pages, modules);
      }
    },
  );
  options.setValue("router", "manual");
  options.setValue("theme", "manual");

  // Pagefind replaces TypeDoc's index, which has no excerpts, no sections and no Korean.
  renderer.on(IndexEvent.PREPARE_INDEX, (index) => {
    index.searchResults = [];
  });
  renderer.on(PageEvent.END, (event) => {
    const page = pages.find(({ url }) => url === event.url);
    event.contents = finish(event.contents ?? "", event.url, page);
  });
}

/** Returns the URL of each document. Pages are plain text parts: TypeDoc would read `@` and braces as comment tags. */
function addPages(project: ProjectReflection, pages: readonly SitePage[]): ReadonlyMap<Reflection, string> {
  const urls = new Map<Reflection, string>();
  for (const { file, url, title, markdown } of pages) {
    if (file === HOME) {
      project.readme = [{ kind: "text", text: markdown }];
      continue;
    }
    const document = new DocumentReflection(title, project, [{ kind: "text", text: markdown }], {});
    project.addChild(document);
    project.registerReflection(document, undefined, undefined);
    urls.set(document, url);
  }
  return urls;
}

/** Completes a rendered page. @param page Undefined for pages of the API reference. */
function finish(html: string, url: string, page: SitePage | undefined): string {
  const root = `./${"../".repeat(url.split("/").length - 1)}`;
  const attributes = [
    `class="col-content${page === undefined ? "" : " manual"}"`,
    ...(page?.file.startsWith("docs/ko/") ? ['lang="ko"'] : []),
    searchAttributes(url, page),
  ];
  const scripts = searchBox(root) + (html.includes('<pre class="mermaid"') ? diagrams(root) : "");
  return html.replace('class="col-content"', attributes.join(" ")).replace("</body>", `${scripts}</body>`);
}

/** Draws a page's Mermaid blocks. TypeDoc hides the body at first, and hidden text cannot be measured. */
const diagrams = (root: string): string => `<script src="${root}assets/mermaid.js"></script>
<script>
mermaid.initialize({ startOnLoad: false, theme: "neutral" });
addEventListener("load", () => { document.body.style.removeProperty("display"); mermaid.run(); });
</script>`;
