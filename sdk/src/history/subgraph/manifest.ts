/** A job by the subgraph, with the manifest that was found where its hint says. */
export interface Described<M extends { readonly digest: string } = { readonly digest: string; readonly name: string }> {
  readonly manifestDigest: string;
  readonly manifest: M | null;
}

/** What a job says of itself: a hint may lead to another job's manifest, which says nothing about this one. */
export const ownManifest = <M extends { readonly digest: string }>(job: Described<M> | null): M | undefined =>
  job?.manifest?.digest === job?.manifestDigest ? (job?.manifest ?? undefined) : undefined;

/** What a job is called; undefined for one without a name, as for one that is not known. */
export const ownName = (job: Described | null): string | undefined => ownManifest(job)?.name.trim() || undefined;
