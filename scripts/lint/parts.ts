// Which files are the core, and which are not: docs/contributing/architecture.md, "The core and its extensions".

/** Files and folders, below the folder that is their key. */
type Places = Readonly<Record<string, readonly string[]>>;

/** Every source file here is core, unless it is named below. */
export const CORE_FOLDERS: readonly string[] = [
  "contracts",
  "vm/src",
  "sdk/src",
  "worker-node/src",
  "storage-node/src",
];

const EXTENSIONS = {
  payments: {
    contracts: ["pay", "src/pay.ts", "src/deploy/pay.ts"],
    "sdk/src": ["pay", "node/pay-store.ts"],
  },
  governance: {
    contracts: ["governance", "payment", "local", "token/TokenSale.sol", "token/VestingVault.sol", "src/upgrade.ts"],
    "contracts/src/deploy": ["decision.ts", "economy.ts", "local-economy.ts", "upgrade.ts"],
    "sdk/src": ["economy"],
  },
  "private networks": {
    contracts: ["network", "src/deploy/network.ts", "src/deploy/takeover.ts"],
    "sdk/src": ["access", "checkpoints", "members", "scheduler", "status", "rpc/members", "pools/network-pool.ts"],
    "sdk/src/node": ["invitations.ts", "login.ts", "login-key.ts", "members.ts", "scheduler"],
    "sdk/src/requester": ["streams", "results/trusted-lab.ts", "settle/administrator-stop.ts"],
    "worker-node/src/services": [
      "scheduler",
      "directory-watch.ts",
      "job-users.ts",
      "market-need.ts",
      "member-watch.ts",
      "stake-on-demand.ts",
    ],
    "storage-node/src": ["checkpoints", "funding", "group"],
  },
  containers: {
    "sdk/src/node": ["containers", "files", "images", "local-containers.ts"],
    "worker-node/src": [
      "services/checkpoints",
      "services/work/output-files.ts",
      "store/image-blocks.ts",
      "strategy/container-policy.ts",
    ],
    "worker-node/src/runtime": ["containers.ts", "gpu-watch.ts", "mount-watch.ts"],
  },
  fleets: {
    "sdk/src": ["fleets"],
    "worker-node/src": ["fleet", "phones", "store/shared"],
    "storage-node/src": ["exclusion-lists.ts", "exclusion-routes.ts"],
  },
} satisfies Record<string, Places>;

/** The worker's commands, page, installer, metrics and alerts. Like `cli/` and `app/`, they present every part. */
const FRONT_ENDS: Places = {
  "worker-node/src": [
    "alerts",
    "cli",
    "commands",
    "doctor",
    "earnings",
    "monitor",
    "page",
    "simulate",
    "lab-log.ts",
    "lab-server.ts",
  ],
  "worker-node/src/installation": ["service", "update", "windows"],
};

/** They put a deployment, a requester, a worker or a storage service together from the core and the extensions. */
const ROOTS: Places = {
  "contracts/src/deploy": ["deploy.ts"],
  "sdk/src": ["node/conun.ts", "testing/market.ts"],
  "worker-node/src": ["main.ts", "run.ts", "node.ts", "worker.ts", "composition.ts"],
  "worker-node/src/runtime": ["computing.ts"],
  "worker-node/src/store": ["open-keeper.ts"],
  "storage-node/src": ["service.ts", "http-app.ts", "http-options.ts", "http-server.ts"],
  "sdk/src/extensions": ["client.ts", "history.ts", "privacy.ts", "requester.ts", "rpc.ts", "run.ts"],
};

/** The SDK's functions take only a client, so its core fetches the extensions from the roots in this folder. */
export const SDK_ROOTS = "sdk/src/extensions/";

export type Part = "core" | keyof typeof EXTENSIONS | "front ends" | "composition roots";

const PLACES = { ...EXTENSIONS, "front ends": FRONT_ENDS, "composition roots": ROOTS };

/** The part of each file or folder that is named above. */
export const NAMED_PLACES: ReadonlyMap<string, Part> = new Map(
  Object.entries(PLACES).flatMap(([part, places]) =>
    Object.entries<readonly string[]>(places).flatMap(([folder, names]) =>
      names.map((name): [string, Part] => [`${folder}/${name}`, part as Part]),
    ),
  ),
);

/** @param file Its path in the repository. */
export const partOf = (file: string): Part =>
  [...NAMED_PLACES].find(([place]) => `${file}/`.startsWith(`${place}/`))?.[1] ?? "core";
