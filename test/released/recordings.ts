import type { OFFERS } from "../../scripts/released/offer.ts";

const MARKET = ["facts.json", "chain.br", "worker.br", "requester.br", "storage.br"] as const;

/** The files of each kind of recorded data, in `data/COMMIT`. A first file in JSON describes the recording. */
export const DATA_FILES = {
  work: MARKET,
  evidence: ["evidence.br"],
  sidecars: ["sidecars.br"],
  payments: ["payments.json", "payments.br", "payments-chain.br"],
  validator: ["validator.json", "validator.br"],
  pool: MARKET.map((file) => `pool/${file}`),
  images: ["images.json", "images.br"],
  closed: ["closed.json", "closed.br", "closed-user.br"],
  lab: ["lab.json", "lab.br"],
  trustedLab: ["trusted-lab.json", "trusted-lab.br"],
  market: [...MARKET, "second.br", "node.br"].map((file) => `market/${file}`),
} as const;

export type DataKind = keyof typeof DATA_FILES;

interface Recordings {
  /** What `COMMIT.tar.gz` holds besides the packages' exports and types. Without this list, there is no such file. */
  readonly interfaces?: readonly (keyof typeof OFFERS)[];
  readonly data: readonly DataKind[];
}

const CORE = ["codes", "commands", "contracts", "graph", "networks", "routes", "settings"] as const;

/** The releases, oldest first, and the recordings that each must have. The tests run exactly these. */
export const RECORDINGS: Readonly<Record<string, Recordings>> = {
  "25cce15": { interfaces: CORE, data: ["work", "evidence"] },
  c25de997: { interfaces: CORE, data: [] },
  c4cdf50f: {
    interfaces: [...CORE, "http", "python"],
    data: ["work", "evidence", "sidecars", "payments", "validator"],
  },
  b15f5527: {
    interfaces: [...CORE, "http", "python"],
    data: ["work", "pool", "images", "closed"],
  },
  "3ef99048": { interfaces: [...CORE, "http", "python"], data: ["lab", "market"] },
  c5925a5d: { data: ["lab", "trustedLab", "market"] },
};

/** The releases whose interfaces are recorded, each with the list of those. */
export const INTERFACES = Object.entries(RECORDINGS).flatMap(([name, { interfaces }]) =>
  interfaces === undefined ? [] : [{ name, interfaces }],
);
