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

/** The releases, oldest first, and the data that each has recorded. The tests open exactly these. */
export const RECORDINGS: Readonly<Record<string, readonly DataKind[]>> = {
  "25cce15": ["work", "evidence"],
  // It has no data, but a release's position in this table determines the ports of its recordings.
  c25de997: [],
  c4cdf50f: ["work", "evidence", "sidecars", "payments", "validator"],
  b15f5527: ["work", "pool", "images", "closed"],
  "3ef99048": ["lab", "market"],
  c5925a5d: ["lab", "trustedLab", "market"],
};
