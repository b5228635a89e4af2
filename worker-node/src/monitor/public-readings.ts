import { toNumber } from "@conun/cli-kit/internal";
import type { PublicStatus } from "../services/status/extension-status.ts";
import type { Reading, Sample } from "./gauges.ts";

const byState = (amounts: Readonly<Record<string, string>>): Sample[] =>
  Object.entries(amounts).map(([state, wei]) => [{ state }, toNumber(BigInt(wei))]);

/** Totals only: anybody can make up more addresses. */
export const PUBLIC: readonly Reading<PublicStatus>[] = [
  {
    name: "conun_public_nodes",
    type: "gauge",
    labels: ["state"],
    help: "Public nodes that are connected, and that are excluded",
    read: ({ live, excluded }) => [
      [{ state: "connected" }, live?.connected ?? 0],
      [{ state: "excluded" }, excluded],
    ],
  },
  {
    name: "conun_public_owed",
    type: "gauge",
    labels: ["state"],
    help: "CON owed to public nodes: pending, held back or due",
    read: ({ pending, heldBack, due }) => byState({ pending, held: heldBack, due }),
  },
  {
    name: "conun_public_loss",
    type: "gauge",
    labels: ["state"],
    help: "CON at risk behind public nodes' unchecked answers, CON lost, and the limit of their sum",
    read: ({ live }) => (live ? byState({ at_risk: live.atRisk, lost: live.loss, limit: live.maxLoss }) : []),
  },
  {
    name: "conun_public_payout_problem",
    type: "gauge",
    help: "Whether payouts are stuck, or the owner's funds do not cover what is owed",
    read: ({ problem }) => [[{}, problem === undefined ? 0 : 1]],
  },
];
