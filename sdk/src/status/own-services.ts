import { logServicesOf } from "../logs/http.ts";
import { buildManifestUri, parseManifestUri } from "../storage/manifest-uri.ts";

/** A job with a hint by which only the network's services are asked, whichever another user's job names. */
export function atServices<Job extends { readonly hint: string }>(job: Job, storage: readonly string[]): Job {
  const hint = buildManifestUri({ ...parseManifestUri(job.hint), providers: storage });
  const [first = ""] = logServicesOf(job);
  return parseManifestUri(hint).providers.includes(first) ? job : { ...job, hint };
}
