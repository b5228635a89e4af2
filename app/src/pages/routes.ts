import type { Network } from "../data/network.ts";
import type { Route } from "../parts/routes.tsx";

/** Every page of the app; the code of each is loaded when somebody goes there. */
export const routes: readonly Route[] = [
  ["/", () => import("./front/front.tsx")],
  ["/jobs", () => import("./jobs/jobs.tsx")],
  ["/job/:id", () => import("./job/job.tsx")],
  ["/workers", () => import("./workers/workers.tsx")],
  ["/pools", () => import("./pools/pools.tsx")],
  ["/pools/:id", () => import("./pools/pool.tsx")],
  ["/members", () => import("./members/members.tsx")],
  ["/account/:address", () => import("./account/account.tsx")],
  ["/activity", () => import("./activity/activity.tsx")],
  ["/disputes", () => import("./disputes/disputes.tsx")],
  ["/dispute/:id", () => import("./dispute/dispute.tsx")],
  ["/about", () => import("./about/about.tsx")],
  ["/me", () => import("./me/me.tsx")],
  ["/pay", () => import("./pay/pay.tsx")],
  ["/till", () => import("./till/till.tsx")],
  ["/new", () => import("./new/new.tsx")],
  ["/earn", () => import("./earn/earn.tsx")],
  ["/compute", () => import("./compute/compute.tsx")],
  ["/compute/public", () => import("./compute/public/public.tsx")],
  ["/economy", () => import("./economy/economy.tsx")],
  ["/economy/sale", () => import("./economy/sale.tsx")],
  ["/economy/research", () => import("./economy/research.tsx")],
  ["/economy/treasury", () => import("./economy/treasury.tsx")],
  ["/economy/votes", () => import("./economy/votes.tsx")],
  ["/economy/vote/:id", () => import("./economy/vote.tsx")],
];

/** A closed network opens on its machines and its queue. */
const status: Route = ["/", () => import("./status/status.tsx"), "status"];
const closedRoutes = [status, ...routes];
const labRoutes: readonly Route[] = [
  status,
  ["/jobs", () => import("./jobs/lab.tsx")],
  ["/job/:id", () => import("./job/lab/job.tsx")],
];
const labWithMembers = [...labRoutes, ...routes.filter(([path]) => path === "/members")];

/** A lab with one server has no validators to compare. */
export const showsMembers = ({ lab, members }: Network): boolean =>
  members !== undefined && (!lab || members.length > 1);

export function routesOf(network: Network): readonly Route[] {
  if (!network.lab) return network.closed ? closedRoutes : routes;
  return showsMembers(network) ? labWithMembers : labRoutes;
}
