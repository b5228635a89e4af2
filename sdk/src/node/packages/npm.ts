import { npmMirror, urlIn } from "./mirrors.ts";
import { type Fetched, readFrom } from "./request.ts";

const MAX_BYTES = 256 * 2 ** 20;

/** The tarball of an npm package: from `registry`, `CONUN_NPM_REGISTRY` or the registry that npm is set to use. */
export async function fetchFromNpm(
  name: string,
  version: string,
  { registry, signal }: { readonly registry?: string | undefined; readonly signal?: AbortSignal | undefined },
): Promise<Fetched> {
  const mirror = npmMirror(name, registry);
  const url = urlIn(mirror, `${name}/-/${name.split("/").at(-1)}-${version}.tgz`);
  return readFrom(mirror, url, { maxBytes: MAX_BYTES, signal });
}
