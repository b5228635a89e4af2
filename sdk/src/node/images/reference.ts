// Tells an image in a registry from a path.
import { existsSync } from "node:fs";
import { resolve } from "node:path";

const REGISTRY_SCHEME = "docker://";
const REFERENCE =
  /^(?<repository>(?:[a-zA-Z\d][\w.-]*(?::\d+)?\/)?[a-z\d][a-z\d._/-]*)(?<tag>:\w[\w.-]*)?(?:@(?<digest>sha256:[\da-f]{64}))?$/;
const ARCHIVE_OR_DRIVE = /\.(oci|tar|tgz|gz|zst|sif)(:[^/]*)?$|^\w:/;

export interface Reference {
  /** Without the scheme. */
  readonly text: string;
  readonly repository: string;
  readonly digest: string | undefined;
}

/**
 * Undefined for a path. A mistyped path must not fetch a stranger's image, so a reference needs the scheme, or else a tag or a
 * digest and no sign of a path.
 *
 * @param at Resolves a relative path.
 */
export function referenceOf(place: string, at: (path: string) => string = resolve): Reference | undefined {
  const hasScheme = place.startsWith(REGISTRY_SCHEME);
  const text = hasScheme ? place.slice(REGISTRY_SCHEME.length) : place;
  const { repository, tag, digest } = REFERENCE.exec(text)?.groups ?? {};
  if (repository === undefined) return undefined;
  const isPath = !(tag || digest) || ARCHIVE_OR_DRIVE.test(text) || existsSync(at(text.replace(/\/.*/, "")));
  return hasScheme || !isPath ? { text, repository, digest } : undefined;
}

/** An image's path or reference, in a form that does not depend on the working folder. */
export function resolveImage(place: string, at: (path: string) => string): string {
  const reference = referenceOf(place, at);
  return reference === undefined ? at(place) : REGISTRY_SCHEME + reference.text;
}
