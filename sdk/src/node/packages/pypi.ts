import type { PypiFile } from "../../scripts/engines.ts";
import { answered, download } from "./download.ts";
import type { Following } from "./progress.ts";

const INDEX = "https://pypi.org/simple";

/**
 * A file of a package, from PyPI or the index that `CONUN_PYPI_INDEX` names; checked by its digest.
 *
 * @throws ConunError `PACKAGE_MISSING`.
 */
export const fetchFromPypi = (wanted: PypiFile, following: Following): Promise<Uint8Array> =>
  download(wanted, { name: wanted.package, address: (signal) => addressOf(wanted, signal) }, following);

/** Every index has the page of links that pip reads. */
async function addressOf({ package: name, file }: PypiFile, signal: AbortSignal): Promise<URL> {
  const page = await answered(
    new URL(`${(process.env.CONUN_PYPI_INDEX || INDEX).replace(/\/+$/, "")}/${name}/`),
    signal,
  );
  const links = [...(await page.text()).matchAll(/href="([^"#]+)/g)].map(([, link = ""]) => link);
  const link = links.find((one) => one === file || one.endsWith(`/${file}`));
  if (link === undefined) throw new Error(`${page.url} does not list it`);
  return new URL(link, page.url);
}
