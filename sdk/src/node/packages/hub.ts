import { download, type KnownFile } from "./download.ts";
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
  const folder = `${(process.env.HF_ENDPOINT || HUB).replace(/\/+$/, "")}/${repository}/resolve/${revision}`;
  const hint = "Connect to the Internet once, or set HF_ENDPOINT to a mirror of Hugging Face.";
  const fetched = new Map<string, Uint8Array>();
  for (const one of files) {
    const address = () => new URL(`${folder}/${one.file}`);
    fetched.set(one.file, await download(one, { name: one.file, address, hint }, following));
  }
  return fetched;
}
