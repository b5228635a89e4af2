import { download, type KnownFile, type Location } from "./download.ts";
import { mirrorAt, urlIn } from "./mirrors.ts";
import type { Following } from "./progress.ts";

const HUB = "https://huggingface.co";

/** Files of a repository on Hugging Face, at a commit. */
export interface HubFiles {
  readonly repository: string;
  readonly revision: string;
  readonly files: readonly KnownFile[];
}

/**
 * Files by their names, from Hugging Face or the mirror that `HF_ENDPOINT` names; checked by their digests.
 *
 * @throws ConunError `PACKAGE_MISSING`.
 */
export async function fetchFromHub(
  { repository, revision, files }: HubFiles,
  following: Following,
): Promise<Map<string, Uint8Array>> {
  const hint = "Connect to the Internet once, or set HF_ENDPOINT to a mirror of Hugging Face.";
  const fetched = new Map<string, Uint8Array>();
  for (const one of files) {
    const locate = (): Location => {
      const mirror = mirrorAt(process.env.HF_ENDPOINT || HUB, "HF_ENDPOINT");
      return { mirror, url: urlIn(mirror, `${repository}/resolve/${revision}/${one.file}`) };
    };
    fetched.set(one.file, await download(one, { name: one.file, locate, hint }, following));
  }
  return fetched;
}
