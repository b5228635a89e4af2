import type { ServiceGroup } from "@conun/sdk/internal/storage";
import pTimeout from "p-timeout";

/** Base addresses of one storage: that of a service, or those of members of a group, of which any will do. */
export type Places = readonly [string, ...string[]];

/** Milliseconds that services have to say whether they are members of a group. */
const TELLING_MS = 1_000;

interface Told {
  readonly url: string;
  /** Undefined if it stands alone; null if it has not said. */
  readonly group: ServiceGroup | undefined | null;
}

/**
 * The storages that some places are. Members of a group copy from each other, so outputs go to one of them, and one that is
 * silent is not waited for.
 *
 * @param spares The network's services. Members of a group among them stand in where none of the job's places answers.
 * @param own Places of this worker's choice: never passed over.
 */
export async function storagesAmong(
  urls: readonly string[],
  { spares, own }: { readonly spares: readonly string[]; readonly own: readonly string[] },
  groupOf: (url: string) => Promise<ServiceGroup | undefined>,
): Promise<Places[]> {
  const unnamed = spares.filter((url) => !urls.includes(url));
  if (urls.length + unnamed.length < 2) return urls.map((url) => [url]);
  const ask = (some: readonly string[]): Promise<Told[]> =>
    Promise.all(
      some.map(async (url) => ({
        url,
        group: await pTimeout(groupOf(url), { milliseconds: TELLING_MS }).catch(() => null),
      })),
    );
  const told = await ask(urls);
  const ofJob = told.filter(({ url }) => !own.includes(url));
  const isLost = ofJob.length > 0 && ofJob.every(({ group }) => group === null);
  if (isLost) told.push(...(await ask(unnamed)).filter(({ group }) => group));
  const groups = new Map<string | undefined, Places>();
  for (const { url, group } of told) if (group) groups.set(group.keeper, [...(groups.get(group.keeper) ?? []), url]);
  const members = new Set(told.flatMap(({ group }) => group?.urls ?? []));
  const isAlone = ({ url, group }: Told): boolean =>
    group === undefined || (group === null && (own.includes(url) || !members.has(url)));
  return [...told.filter(isAlone).map(({ url }): Places => [url]), ...groups.values()];
}
