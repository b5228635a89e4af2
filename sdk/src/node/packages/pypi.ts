import querystring from "node:querystring";
import type { PypiFile } from "../../scripts/engines.ts";
import { download, type Location } from "./download.ts";
import { type Mirror, pypiMirrors, urlIn } from "./mirrors.ts";
import type { Following } from "./progress.ts";
import { readFrom, redacted } from "./request.ts";

const MAX_PAGE_BYTES = 32 * 2 ** 20;
const ENTITIES: Readonly<Record<string, string>> = { amp: "&", apos: "'", quot: '"' };

/**
 * A file of a package, from `CONUN_PYPI_INDEX` or the indexes that pip is set to use; checked by its digest.
 *
 * @throws ConunError `PACKAGE_MISSING`.
 */
export const fetchFromPypi = (wanted: PypiFile, following: Following): Promise<Uint8Array> =>
  download(wanted, { name: wanted.package, locate: () => locate(wanted, following.signal) }, following);

async function locate(wanted: PypiFile, signal: AbortSignal | undefined): Promise<Location> {
  const problems: string[] = [];
  for (const mirror of pypiMirrors()) {
    try {
      return { mirror, url: await linkIn(mirror, wanted, signal) };
    } catch (error) {
      problems.push((error as Error).message);
    }
  }
  throw new Error(problems.join("; "));
}

/** Every index has the page of links that pip reads (PEP 503). */
async function linkIn(mirror: Mirror, wanted: PypiFile, signal: AbortSignal | undefined): Promise<URL> {
  const project = wanted.package.toLowerCase().replace(/[-_.]+/g, "-");
  const page = await readFrom(mirror, urlIn(mirror, `${project}/`), { maxBytes: MAX_PAGE_BYTES, signal });
  const html = new TextDecoder().decode(page.bytes);
  const base = new URL(linksOf(html, "base")[0] ?? "", page.url);
  const link = linksOf(html, "a")
    .flatMap((href) => (URL.canParse(href, base.href) ? [new URL(href, base)] : []))
    .find(({ pathname }) => querystring.unescape(pathname).endsWith(`/${wanted.file}`));
  if (link === undefined) throw new Error(`${redacted(page.url)} does not list it`);
  return link;
}

function linksOf(html: string, tag: string): string[] {
  const links = new RegExp(
    `<${tag}\\s(?:[^>"']|"[^"]*"|'[^']*')*?(?<=\\s)href\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s>]+))`,
    "gi",
  );
  return [...html.matchAll(links)].map(([, double, single, bare]) =>
    (double ?? single ?? bare ?? "").replace(/&(?:#(x[\da-f]+|\d+)|(\w+));/gi, (entity, code?: string, name = "") =>
      code === undefined ? (ENTITIES[name] ?? entity) : String.fromCharCode(Number(`0${code}`)),
    ),
  );
}
