import { cloneRelease, isOwn, readApp } from "@conun/cli-kit/internal";
import type { Address, Client } from "@conun/sdk";
import { DAY_MS, isClearText, PROTOCOL_VERSION, throughOutage } from "@conun/sdk/internal";
import { getDirectory } from "@conun/sdk/internal/pools";
import { servicesOf } from "@conun/sdk/members";
import type { Logger } from "pino";
import { withoutLimit } from "../../chain/outages.ts";
import type { Config } from "../../config/schema.ts";
import { workerError } from "../../errors.ts";
import { withoutSecrets } from "../../phones/address.ts";
import type { WorkerOptions } from "../../worker.ts";
import type { NodeAccounts } from "./accounts.ts";
import type { PublicFleet } from "./open.ts";
import { HOLD_BACK } from "./pay/balance.ts";
import { PublicPort } from "./port.ts";
import { coordinatorUrl, type Statement, type Terms } from "./protocol.ts";

type Settings = NonNullable<Config["public"]>;
type Network = Pick<WorkerOptions, "members" | "money" | "rpc" | "storage">;

interface Given extends Pick<PublicFleet, "accounts" | "policy" | "registry"> {
  readonly client: Client;
  readonly log: Logger;
  readonly network: Network;
  readonly settings: Settings;
}

/** The URL that nodes join. @throws WorkerError `CONFIG_INVALID` if they would connect without encryption. */
export function publicUrlOf({ host, proxies = [], url = "" }: Settings): string {
  const spelled = coordinatorUrl(url);
  if (spelled === undefined) {
    throw workerError("CONFIG_INVALID", "public.url must be an https:// URL without credentials or a query.", {
      hint: "Name your reverse proxy: conun-worker start --public https://HOST. Plain http:// works only on loopback.",
    });
  }
  if (isOwn(host) || proxies.length > 0) return spelled;
  throw workerError("CONFIG_INVALID", `public.host is ${host}, but public.proxies is empty.`, {
    hint: "Only reverse proxies may connect from other machines: list their addresses in public.proxies.",
  });
}

/** A coordinator's port, not yet started. @throws WorkerError `CONFIG_INVALID`, also on a closed network. */
export async function openPublicPort(given: Given, signal: AbortSignal): Promise<PublicPort> {
  const { accounts, client, log, network, policy, registry, settings } = given;
  const url = publicUrlOf(settings);
  if ((await throughOutage(() => getDirectory(client, { signal }), signal, withoutLimit(log)))?.closed) {
    throw workerError("CONFIG_INVALID", "A closed network cannot have a public fleet: strangers would see its jobs.", {
      hint: "Start without --public and public.enabled. For your own machines, use --fleet.",
    });
  }
  const { chainId, deployment } = client;
  const validator = network.members?.find((member) => !isClearText(member.url)) ?? network.members?.[0];
  const terms = (): Terms => ({
    protocol: PROTOCOL_VERSION,
    url,
    sharePercent: settings.share_percent,
    holdBackPercent: HOLD_BACK.percent,
    holdBackDays: HOLD_BACK.days,
    minPayout: `${accounts.minPayout}`,
    payoutSeconds: DAY_MS / 1000,
    network: { chainId, url: validator?.url },
    outlook: policy.outlook.figures,
  });
  const name = new URL(url).hostname;
  const shown = { id: name, name, chainId, deployment, ...network.money, ...publicServices(network, url) };
  return new PublicPort({
    app: await readApp(),
    release: cloneRelease(),
    config: settings,
    log,
    registry,
    terms,
    networks: { networks: [{ ...shown, coordinators: [url] }] },
    standing: (node) => accounts.standing(node),
    statement: (node) => statementOf(accounts, node),
  });
}

/** The endpoints that the web app may know: the validators, or those without a key that a page at `url` can use. */
export function publicServices({ members, rpc, storage = [] }: Network, url: string): object {
  if (members !== undefined) return { coin: "CON", members, ...servicesOf(members) };
  const scheme = new URL(url).protocol;
  const usable = (endpoints: readonly unknown[]): readonly string[] =>
    withoutSecrets(endpoints.filter((one): one is string => typeof one === "string" && one.startsWith(scheme)));
  return { rpc: usable([rpc].flat()), storage: usable(storage) };
}

function statementOf(accounts: NodeAccounts, node: Address): Statement {
  const { due, earned, evidence, excluded, heldBack, isPayoutBlocked, paid, pending, tasks } = accounts.statement(node);
  return {
    tasks,
    pending: `${pending}`,
    earned: `${earned}`,
    heldBack: `${heldBack}`,
    due: `${due}`,
    paid: `${paid}`,
    isPayoutBlocked,
    excluded,
    evidence,
  };
}
