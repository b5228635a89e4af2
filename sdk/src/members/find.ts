import type { Deployment } from "@conun/contracts";
import { failure } from "../errors/failure.ts";
import { extendInvitation, secretFor, usableWith, useInvitation, withdrawInvitation } from "../http/invitations.ts";
import type { NetworkMember } from "../protocol/own-chain.ts";
import { sameAddress } from "../protocol/primitives.ts";
import type { MemberNotice } from "../rpc/pool.ts";
import { isInvitationRefused } from "../rpc/refusals.ts";
import { memberUrl, servicesOf } from "./list.ts";
import { type Description, describe, isPublicChain } from "./report.ts";
import { type Report, survey, WAIT_MS } from "./survey.ts";
import { followUpgrades } from "./upgrades.ts";

/** What is enough to find a network again, whichever member is gone. */
export interface KnownNetwork {
  readonly deployment: Deployment;
  readonly members: readonly NetworkMember[];
}

/** A network of one's own, as clients take it. The nearest member's services come first. */
export interface FoundNetwork extends KnownNetwork {
  readonly rpc: readonly string[];
  readonly storage: readonly string[];
  /** The index of the nearest member that runs one. */
  readonly subgraph?: string;
}

export interface FindOptions {
  /** What was found before: its members are asked too, and no other network is taken for it. */
  readonly known?: KnownNetwork | undefined;
  /** Hears of members that differ from the others, and that only one answers. */
  readonly onNotice?: ((notice: MemberNotice) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

const firstMarket = ({ previous, market }: Deployment): string => previous?.[0]?.market ?? market;
const isSameNetwork = (a: Deployment, b: Deployment): boolean =>
  a.chainId === b.chainId && sameAddress(a.members, b.members) && sameAddress(firstMarket(a), firstMarket(b));
const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/**
 * Learns a network of one's own from any of its members. Contracts and members count once a second member says the same;
 * where none answers, those stay that were known. An upgrade counts once two members' chains show that it was executed.
 *
 * @param address Such as `https://node.example.org`, or an invitation; without one, the known members are asked.
 * @throws ConunError `NETWORK_UNREACHABLE`, `NETWORK_CHANGED`, `NETWORK_DISPUTED`, `INVITATION_REFUSED`, `ARGUMENT_INVALID`; the signal's reason.
 *
 * @example
 * const conun = await Conun.connect({ ...(await findNetwork("https://node.example.org")), signer });
 */
export async function findNetwork(address: string | undefined, options: FindOptions = {}): Promise<FoundNetwork> {
  const { known, onNotice, signal } = options;
  const named = memberUrl(address && useInvitation(address));
  if (named === undefined && (address !== undefined || known === undefined)) {
    throw failure(
      "ARGUMENT_INVALID",
      "network: use a validator URL like https://node.example.org, without user or query.",
    );
  }
  const { deployment, members: listed } = known ?? (await introduce(named as string, signal));
  const entrances = named === undefined ? listed.map(({ url }) => url) : [named];
  const before = usableWith(entrances, listed);
  // What is known may have been edited, for another resolver; what a stranger says is compared in full.
  const fits = (report: Report): boolean => (known ? isSameNetwork : isEqual)(report.deployment, deployment);
  // An address that is no member's may be a second one of a member: it has no voice.
  const votes = (reports: readonly Report[]): Report[] =>
    reports.filter(
      (report) => fits(report) && report.members !== undefined && before.some(({ url }) => url === report.url),
    );
  const confirmed = (reports: readonly Report[]): readonly NetworkMember[] | undefined => {
    const lists = votes(reports).map(({ members }) => members);
    return lists.find((list, i) => before.length === 1 || lists.slice(i + 1).some((other) => isEqual(list, other)));
  };
  const urls = [...new Set([...(named === undefined ? [] : [named]), ...before.map(({ url }) => url)])];
  const trusted = named === undefined ? urls : [named];
  if (named !== undefined) extendInvitation(trusted, known ? await stillListed(named, urls, signal) : urls);
  const reports = await survey(urls, deployment, (reports) => confirmed(reports) !== undefined, signal);
  const [agreed, strangers] = [confirmed(reports), reports.filter((report) => !fits(report))];

  const changed = strangers.find(({ url }) => url === named || (named === undefined && votes(reports).length === 0));
  if (changed !== undefined) {
    const [was, is] = [deployment, changed.deployment].map(
      ({ chainId, market }) => `chain ${chainId}, market ${market}`,
    );
    throw failure("NETWORK_CHANGED", `${changed.url} serves another network than before: ${is}; it was ${was}.`);
  }
  if (known === undefined && agreed === undefined && strangers.length + votes(reports).length > 1) {
    const who = [...votes(reports), ...strangers].map(({ url }) => url).join(" and ");
    throw failure(
      "NETWORK_DISPUTED",
      `${who} disagree on the network's contracts or validators, and no other one decides.`,
    );
  }
  for (const { url } of strangers)
    onNotice?.({ kind: "lied", url, message: `${url} serves another network, and is left out.` });

  // Where nothing was known, the contract of the one who answers says more than its own list.
  const told = agreed ?? (known === undefined ? votes(reports)[0]?.members : undefined);
  const members = told?.length ? told : listed;
  const current = members.map(({ url }) => url);
  // Only a validator that knows the invitation can vouch for another.
  const invited = reports.filter((report) => fits(report) && secretFor(report.url) === secretFor(trusted[0] ?? ""));
  const vouched = invited.flatMap(({ members = [] }) => members.map(({ url }) => url));
  const secret = extendInvitation(
    trusted,
    current.filter((url) => vouched.includes(url)),
  );
  withdrawInvitation(urls.filter((url) => url !== named && !current.includes(url) && secretFor(url) === secret));
  const near = reports.filter((report) => fits(report) && members.some(({ url }) => url === report.url));
  const well = near.filter((report) => report.members !== undefined);
  const rest = usableWith(entrances, members).filter(
    ({ url }) => ![...well, ...strangers].some((report) => report.url === url),
  );
  // As behind a router that does not lead back to its own address.
  const only =
    well.length === 0 ? reports.find((report) => report.url === named && report.members !== undefined) : undefined;
  if (only !== undefined) {
    const message = `No validator answers at its published address: the answers of ${only.url} are unchecked.`;
    onNotice?.({ kind: "alone", url: only.url, message });
  }
  const services = servicesOf(only === undefined ? [...well, ...rest] : [only]);
  const witnesses = only === undefined ? well : [only];
  // A first contact has to believe a validator that answers alone; a known market is never replaced on one's word.
  const needed = Math.min(2, known === undefined ? witnesses.length : members.length);
  const index = witnesses.find(({ hasIndex }) => hasIndex);
  const upgraded = await followUpgrades(deployment, witnesses, needed, signal);
  return {
    deployment: upgraded,
    members,
    ...services,
    ...(index === undefined ? {} : { subgraph: `${index.url}/index` }),
  };
}

/**
 * The remembered validators that may get an invitation for `named`: a removed one must not learn a new secret. If `named`
 * does not answer, they all may, because they are the only way into the network.
 */
async function stillListed(named: string, remembered: string[], signal: AbortSignal | undefined): Promise<string[]> {
  const secret = secretFor(named);
  if (secret === undefined || remembered.every((url) => secretFor(url) === secret)) return remembered;
  const ends = AbortSignal.any([AbortSignal.timeout(WAIT_MS.second), ...(signal ? [signal] : [])]);
  const told = await describe(named, ends).catch(() => signal?.throwIfAborted());
  return remembered.filter((url) => told?.members.some((member) => member.url === url) ?? true);
}

/** Failures that come from a URL of the wrong form, in plainer words than OpenSSL's or HTTP's. */
const EXPLANATIONS: readonly (readonly [RegExp, string])[] = [
  [/wrong version number/, "it speaks http, not https"],
  [/HTTP status 426/, "it speaks only https; use your invitation, or its whole URL with the /tls-... part"],
  [
    /^self.signed certificate(?! in)/,
    "it has a self-signed certificate; use your invitation, or its whole URL with the /tls-... part",
  ],
];

/** What an address says of itself, of which nothing is known yet. */
async function introduce(url: string, signal: AbortSignal | undefined): Promise<Description> {
  const late = AbortSignal.timeout(WAIT_MS.first);
  const told = await describe(url, signal === undefined ? late : AbortSignal.any([signal, late])).catch(
    (cause: Error) => {
      signal?.throwIfAborted();
      if (isInvitationRefused(cause)) throw cause;
      const why = late.aborted
        ? `no answer in ${WAIT_MS.first / 1000} s`
        : (cause.cause as Error | undefined)?.message || cause.message;
      const told = EXPLANATIONS.find(([symptom]) => symptom.test(why))?.[1] ?? why;
      throw failure("NETWORK_UNREACHABLE", `${url} serves no network: ${told}.`, { cause });
    },
  );
  const { chainId } = told.deployment;
  if (!isPublicChain(chainId)) return told;
  throw failure(
    "NETWORK_DISPUTED",
    `${url} gives its network the id of another chain, ${chainId}: signatures would count there.`,
  );
}
