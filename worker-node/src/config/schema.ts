import { availableParallelism } from "node:os";
import { listOf } from "@conun/cli-kit/internal";
import { con } from "@conun/sdk";
import { usableMemory } from "@conun/sdk/internal/node";
import { z } from "zod";
import { parseHours, splitHours } from "../idle/hours.ts";
import { mountsProblem } from "./mounts.ts";

const MIB = 2 ** 20;
const UNLIMITED = "unlimited";
const MONEY = /^(\d+(?:\.\d+)?)\s*(\p{Sc}|\p{L}{1,12})?$/u;

/** A number without an exponent. */
export const decimal = (value: number): string =>
  value.toLocaleString("en", { useGrouping: false, maximumFractionDigits: 18 });
const amount = z
  .union([z.string(), z.number()])
  .transform((value) => (typeof value === "number" ? decimal(value) : value.trim()))
  .refine((value) => /^\d+(\.\d{1,18})?$/.test(value), "must be an amount of CON such as 12.5")
  .transform((value) => con(value));
const limit = z
  .union([z.literal(UNLIMITED).transform(() => undefined), amount])
  .optional()
  .transform((value) => value);
const positive = z.coerce.number().positive();
const count = z.coerce.number().int().positive();
/** A price in whatever money its reader uses: `0.30 EUR`, `0.3`. */
const money = z
  .union([z.string(), z.number()])
  .transform((value) => (typeof value === "number" ? decimal(value) : value.trim()))
  .refine((value) => MONEY.test(value), "must be an amount with a currency such as 0.30 EUR")
  .transform((value) => {
    const [, amount = "", currency = ""] = MONEY.exec(value) ?? [];
    return { amount: Number(amount), currency };
  });
const flag = z.union([z.boolean(), z.enum(["true", "false"]).transform((value) => value === "true")]);
const hours = z.preprocess(
  (value) => (typeof value === "string" ? splitHours(value) : value),
  z.array(
    z.string().transform((text, context) => {
      const parsed = parseHours(text);
      if (parsed === undefined) context.addIssue("must be hours such as 22:00-07:00 or mon-fri 18:00-08:00");
      return parsed ?? z.NEVER;
    }),
  ),
);
const address = z.string().regex(/^0x[0-9a-fA-F]{40}$/, "must be an address: 0x and 40 hex digits");
const digest = z.string().regex(/^0x[0-9a-fA-F]{64}$/, "must be a program id: 0x and 64 hex digits");
const pool = count.max(2 ** 32 - 1);
const mounts = listOf(z.string()).superRefine((entries, context) => {
  const problem = mountsProblem(entries);
  if (problem !== undefined) context.addIssue(problem);
});
const gpu = z.union([
  z.string().regex(/^(all|[^\s/]+\/[^\s=]+=\S+)$/, "must be `all` or a CDI name such as nvidia.com/gpu=0"),
  z.strictObject({ device: z.string().min(1), model: z.string().min(1), memory_mib: count }),
]);
const lower = (values: readonly string[]) => values.map((value) => value.toLowerCase());

/** All keys of the configuration file, with their defaults. Unknown keys are errors. */
export const configSchema = z
  .strictObject({
    /** `local`, the URL of any validator of a network, an invitation to one, or a name from networks.json in the configuration folder. */
    network: z.string().min(1).default("local"),
    /** RPC endpoints, HTTP or WebSocket. The next one is used when one fails or lags. Default: the network's own. */
    rpc: listOf(z.url({ protocol: /^(https?|wss?)$/ })).default([]),
    /** GraphQL URL of a subgraph for `earnings` to query. Default: the network's own. */
    subgraph: z.url({ protocol: /^https?$/ }).optional(),
    /** File with the addresses of the contracts. Default: the network's own. */
    deployment: z.string().min(1).optional(),
    /** Directory for the journal, outputs and state. Default: `worker` in the data folder. */
    state_dir: z.string().min(1).optional(),
    /** Directory for lock files, one per operator key. Default: `locks` in the data folder. */
    lock_dir: z.string().min(1).optional(),
    key: z
      .strictObject({
        /** The operator's encrypted key. Default: `keystores/operator.json` in the configuration folder. */
        file: z.string().min(1).optional(),
        /** File that holds the password. */
        password_file: z.string().min(1).optional(),
        /** External signer that holds the operator's key, instead of a key file. */
        signer: z.url({ protocol: /^https?$/ }).optional(),
        /** The operator's account at the signer. Default: the only one. */
        account: address.optional(),
      })
      .prefault({}),
    run: z
      .strictObject({
        /**
         * When tasks run: `always`, `never`, or `auto` (only while the machine is idle). On-chain obligations are met
         * in every mode. `init` chooses `auto` on a machine with a display. Default: `always`.
         */
        mode: z.enum(["always", "auto", "never"]).default("always"),
        /** Hours in which tasks may run, in local time: `22:00-07:00`, `mon-fri 18:00-08:00`. Default: all. */
        hours: hours.default([]),
        /** `auto`: minutes without keyboard, pointer or terminal input before the machine counts as idle. */
        idle_minutes: positive.default(3),
        /** `auto`: also run while a program is full-screen or keeps the screen awake, such as a video player. */
        while_full_screen: flag.default(false),
        /** `auto`: also run on battery power. */
        on_battery: flag.default(false),
        /** `auto`: maximum CPU load from other programs, 0 to 1. */
        max_other_load: z.coerce.number().min(0).max(1).default(0.25),
        /** `auto`: maximum CPU temperature in degrees Celsius, if a sensor is available. */
        max_temperature: positive.default(90),
        /**
         * Keep the machine from falling asleep while it computes or has results to defend, on mains power. A
         * fleet node follows its own setting, not its group's. Default: `true`.
         */
        keep_awake: flag.optional(),
      })
      .prefault({}),
    work: z
      .strictObject({
        /** Number of tasks to run in parallel. Default: half the processors. */
        cores: count.default(Math.max(1, Math.floor(availableParallelism() / 2))),
        /**
         * Maximum run time of a task. The worker skips or releases longer ones. Only a job's first batches, claimed
         * before any task was timed, may take four times as long, because releasing them can cost stake.
         */
        max_task_seconds: positive.default(300),
        /** The same for a segment of a long task. If only `work.max_task_seconds` is set, that applies. */
        max_segment_seconds: positive.default(1800),
        /** Maximum memory limit of a task. */
        max_memory_mib: count.default(512),
        /** Maximum output limit of a task. */
        max_output_mib: count.default(10),
        /** The same for a segment, whose output is a checkpoint. If only `work.max_output_mib` is set, that applies. */
        max_checkpoint_mib: count.default(256),
        /** Maximum total output of one batch. */
        max_batch_output_mib: count.default(1024),
        /**
         * Batches shorter than this, and than about two blocks, are computed first, then claimed and committed in one
         * transaction.
         */
        short_batch_seconds: z.coerce.number().nonnegative().default(20),
        /**
         * When to claim a batch. `before` it is computed: no other worker takes it meanwhile, but a power cut can cost
         * the expiry penalty. `after`: unfinished work costs no stake, but it is unpaid if another worker claims the
         * batch first. `auto` means `after` with `run.mode = "auto"` and no fleet, and `before` otherwise. Container jobs
         * are always claimed before, and so are long audits and replicas, except by a fleet.
         */
        claim: z.enum(["auto", "before", "after"]).default("auto"),
        /**
         * Maximum seconds of work to queue, so that no core is idle. A fleet queues this much; a single machine at most
         * about two blocks of short tasks, and no long ones.
         */
        lookahead_seconds: positive.default(15),
      })
      .prefault({}),
    containers: z
      .strictObject({
        /** Numbers of the pools whose container jobs run here. It applies together with `containers.requesters`. */
        pools: listOf(pool).default([]),
        /** The requesters whose containers run here. Anybody can post a job to a pool, so name only people you trust. */
        requesters: listOf(address).default([]).transform(lower),
        /** On a closed network, also run the containers that any user with a valid invitation posts to the network's pool. Default: `false`. */
        invited: flag.optional(),
        /** Memory for all container tasks together. Default: half of the machine's, or of the worker's cgroup limit. */
        memory_mib: count.default(Math.floor(usableMemory() / MIB / 2)),
        /** Maximum disk limit of a container task. */
        max_disk_gib: positive.default(10),
        /** Maximum time limit of a container task. */
        max_task_hours: positive.default(24),
        /** Disk space for cached images. */
        image_cache_gib: positive.default(20),
        /** Disk space for the input files of tasks, and so the most that one task can have. Default: 50. */
        input_cache_gib: positive.optional(),
        /**
         * GPUs for container tasks: `all` (NVIDIA), CDI names such as `nvidia.com/gpu=0`, or tables with `device`, `model`
         * and `memory_mib` for other cards. Default: none.
         */
        gpus: listOf(gpu).default([]),
        /** Folders that tasks may ask for and read below /mnt, as `NAME=FOLDER`, such as `genomes=/nfs/genomes`. Default: none. */
        mounts: mounts.optional(),
        /** Directories with CDI specifications. Default: Podman's own. */
        cdi_dirs: listOf(z.string().min(1)).optional(),
        /** Path of Podman. Default: the one on the search path. */
        podman: z.string().min(1).optional(),
      })
      .prefault({}),
    price: z
      .strictObject({
        /** Minimum pay in CON per hour of one core, by the time that a job's tasks take here, after the protocol fee. */
        per_hour: amount.default(0n),
        /** Additional minimum pay in CON per hour of one GPU. */
        per_gpu_hour: amount.default(0n),
        /** Additional minimum price in CON per 10^9 steps. It refuses fast programs, whose steps cost less. */
        per_billion_steps: amount.default(0n),
        /** Additional minimum price in CON per task. */
        per_task: amount.default(0n),
        /** Also accept work that pays less than its gas, electricity and risk. */
        at_a_loss: flag.default(false),
      })
      .prefault({}),
    stake: z
      .strictObject({
        /** Move the stake to the new market after an upgrade, with the wallet that `join` has made. `join` sets this for a lab's machines. Default: `false`. */
        follow_upgrades: flag.optional(),
        /** Maximum CON reserved for one batch. Default: `unlimited`. */
        max_per_batch: limit,
        /**
         * Maximum CON reserved for all batches together, which limits what an outage or a faulty machine can cost. An
         * amount, `unlimited`, or `half` of the operator's allocation (but at least 100 CON). Default: `half`.
         */
        max_at_risk: z
          .union([z.literal(["half", UNLIMITED]), amount])
          .default("half")
          .transform((value) => (value === UNLIMITED ? undefined : value)),
      })
      .prefault({}),
    accept: z
      .strictObject({
        /** Only work for these requesters and their long runs. Default: all. */
        requesters: listOf(address).default([]).transform(lower),
        /** Only run programs with these ids. Default: all. */
        programs: listOf(digest).default([]).transform(lower),
        /** Accept quorum jobs that have no spare slot. One wrong result voids such a batch, and nobody is paid. */
        without_spare: flag.default(false),
        /**
         * Pools whose quorum jobs are accepted, besides `containers.pools`. A pool's manager chooses who votes, and can add
         * you without your consent. Other jobs of a pool need only membership.
         */
        pools: listOf(pool).default([]),
        /** Managers whose pools count for `accept.pools` although their numbers had other managers before a market upgrade. */
        pool_managers: listOf(address).transform(lower).optional(),
        /** Accepted dispute resolvers. An empty list means quorum jobs only. Default: the network's own. */
        resolvers: listOf(address)
          .optional()
          .transform((values) => values && lower(values)),
        /** Longest accepted challenge window. The bond stays locked for that long after the reveal. */
        max_window_hours: positive.default(336),
      })
      .prefault({}),
    refuse: z
      .strictObject({
        /** Never work for these requesters or their long runs. */
        requesters: listOf(address).default([]).transform(lower),
        /** Never run programs with these ids. */
        programs: listOf(digest).default([]).transform(lower),
      })
      .prefault({}),
    defend: z
      .strictObject({
        /**
         * Any value above 0 reserves gas for defending results: enough for one opening move, which pays for the later
         * moves. With less, the operator accepts no optimistic jobs. If the resolver requires a bond from defenders,
         * this is the number of disputes for which bonds and gas are reserved.
         */
        games: z.coerce.number().int().nonnegative().default(2),
        /**
         * Other owners whose results this worker defends. They authorise its key with `conun-worker stake defender`.
         */
        for: listOf(address).default([]).transform(lower),
        /** Challenge any worker that reveals a different result for a batch in which this worker holds a slot. */
        rivals: flag.default(true),
      })
      .prefault({}),
    watch: z
      .strictObject({
        /** Verify other workers' results. Same as `start --watch`. */
        enabled: flag.default(false),
        /**
         * Fraction of results to verify, 0 to 1. A result with four times the stake is verified four times as often.
         */
        share: z.coerce.number().min(0).max(1).default(0.25),
        /** Results for these requesters, and all segments of their long runs, are always verified, and first. */
        requesters: listOf(address).default([]).transform(lower),
        /** Skip results that take longer than this to verify. */
        max_batch_seconds: positive.default(3600),
        /**
         * Minimum profit of a challenge after gas, in the native token. Ignored if the worker's own pay depends on the
         * challenge.
         */
        min_profit: z
          .union([z.string(), z.number()])
          .transform((value) => String(value).trim())
          .refine(
            (value) => /^-?\d+(\.\d{1,18})?$/.test(value),
            "must be an amount of the native token such as 0.01 or -0.5",
          )
          .transform((value) => (value.startsWith("-") ? -con(value.slice(1)) : con(value)))
          .default(0n),
        /**
         * Value of one CON in the native token. Set it, because gas is paid in the native token while pay and rewards
         * are in CON. If unset, work is priced at the network's rate, if there is one; disputes count one CON as one
         * native token and pay at most `gas.max_fee_gwei`; and outputs are not published on chain when a receipt is
         * missing. Default: 1; always 1 on networks where CON pays for gas.
         */
        coins_per_con: amount.optional(),
        /**
         * Maximum native tokens locked or spent in challenges at a time. Default: everything except the `defend`
         * reserve. A worker that takes jobs also keeps half of the rest for them, up to ten times `gas.min_balance`.
         */
        capital: limit,
      })
      .prefault({}),
    phones: z
      .strictObject({
        /** Let phones compute for this worker. Same as `start --phones`. */
        enabled: flag.default(false),
        /** Address to listen on for phones: loopback, a local network address, or `lan` to detect it. */
        host: z.string().min(1).default("127.0.0.1"),
        /** Port to listen on for phones. */
        port: z.coerce.number().int().min(0).max(65_535).default(8556),
        /**
         * Acceptable expected loss in CON from all dishonest phones together. A higher value makes new phones useful
         * sooner. At 0, every answer is recomputed until the phone has earned trust.
         */
        risk: amount.default(0n),
        /** Public HTTPS URL of a proxy or tunnel to this port, so that phones can join from anywhere. */
        url: z.url({ protocol: /^https$/ }).optional(),
      })
      .prefault({}),
    fleet: z
      .strictObject({
        /** Act as a fleet coordinator for your other machines. Same as `start --fleet`. */
        enabled: flag.default(false),
        /** Address to listen on for fleet nodes: loopback or a local network address. */
        host: z.string().min(1).default("127.0.0.1"),
        /** Port to listen on for fleet nodes. */
        port: z.coerce.number().int().min(0).max(65_535).default(8557),
        /**
         * Acceptable expected loss in CON from a faulty fleet node. A higher value makes new nodes useful sooner. At 0,
         * every answer is recomputed until the node has earned trust.
         */
        risk: amount.default(0n),
        /**
         * File that defines groups of machines and when each may compute. Default: `fleet.toml` in the configuration
         * folder.
         */
        file: z.string().min(1).optional(),
      })
      .prefault({}),
    public: z
      .strictObject({
        /** Accept anybody's machine as a node, and pay it. Same as `start --public`. */
        enabled: flag.default(false),
        /** The HTTPS URL at which nodes reach this coordinator. */
        url: z.url({ protocol: /^https?$/ }).optional(),
        /** Address to listen on for public nodes. */
        host: z.string().min(1).default("127.0.0.1"),
        /** Port to listen on for public nodes. */
        port: z.coerce.number().int().min(0).max(65_535).default(8560),
        /** Addresses of reverse proxies on other machines. Only they and this machine may connect. Default: none. */
        proxies: listOf(z.union([z.ipv4(), z.ipv6()])).optional(),
        /** The percentage of its nodes' pay that the coordinator keeps. Nodes see it when they join. */
        share_percent: z.coerce.number().int().min(0).max(99).default(15),
        /** The most CON that wrong answers of public nodes can ever cost. At 0, every answer is recomputed. */
        max_loss: amount.default(con("5000")),
      })
      .optional(),
    store: z
      .strictObject({
        /**
         * Database in which fleet coordinators with the same operator key share their journal:
         * `postgres://user@host/database`. One is active, and another takes over when it stops. The password can be in
         * `PGPASSWORD` or `~/.pgpass`. Default: none; the worker runs alone.
         */
        postgres: z.url({ protocol: /^postgres(ql)?$/ }).optional(),
        /** Seconds without a heartbeat after which another coordinator takes over and this one stops sending. */
        takeover_seconds: positive.default(10),
      })
      .prefault({}),
    pay: z
      .strictObject({
        /**
         * Receive payment with every settlement. Otherwise earnings are credited and withdrawn together, which costs
         * less gas.
         */
        direct: flag.default(false),
        /**
         * Withdraw credited earnings to the owner, and claim a monthly reward, once they reach this many CON. A
         * withdrawal waits while its gas exceeds 1% of the amount. If `watch.coins_per_con` is set, a reward that is
         * about to expire is claimed whenever it is worth more than its gas.
         */
        withdraw_above: amount.default(con("10")),
      })
      .prefault({}),
    cost: z
      .strictObject({
        /** Your electricity price per kWh, in any currency. If unset, electricity is not counted. */
        per_kwh: money.optional(),
        /** Extra power draw under load. Default: the value measured by `simulate`, or 10.5 per core. */
        watts: positive.optional(),
        /** Extra power draw of one GPU under load. */
        gpu_watts: positive.default(300),
        /** Value of one CON, in the same currency. Default: the network's rate. */
        con_price: money.optional(),
      })
      .refine(
        ({ per_kwh, con_price }) =>
          !per_kwh?.currency || !con_price?.currency || per_kwh.currency === con_price.currency,
        "per_kwh and con_price must be in the same currency",
      )
      .prefault({}),
    gas: z
      .strictObject({
        /**
         * Maximum gas price. If `watch.coins_per_con` is set, on-chain obligations and disputes may exceed it, up to
         * the amount at stake.
         */
        max_fee_gwei: positive.default(500),
        /** The worker claims nothing new while its native token balance is below this. */
        min_balance: amount.default(con("0.005")),
      })
      .prefault({}),
    storage: z
      .strictObject({
        /** Timeout for fetching one object of a job, or 2 MiB of its program or inputs. */
        timeout_seconds: positive.default(60),
        /** Additional storage providers for outputs, besides those that the job names. */
        publish: listOf(z.string().min(1)).default([]),
        /**
         * Exchange the blocks of programs and images of 4 MiB or more with other workers. The worker listens on a port during
         * such a download, for ten minutes after it, and while it offers an image.
         */
        share: flag.default(true),
        /** Maximum upload rate to other workers, in Mbit/s. */
        share_mbit: positive.default(100),
        /** The TCP port for other workers, from 1024. Default: one that the system chooses. */
        share_port: z.coerce.number().int().min(1024).max(65_535).optional(),
        /** Disk space for the copies of images that other workers fetch. Default: half of `containers.image_cache_gib`. */
        share_gib: positive.optional(),
      })
      .prefault({}),
    monitor: z
      .strictObject({
        /** Serve `/metrics` for Prometheus, `/healthz` and `/readyz`. */
        enabled: flag.default(false),
        /** Address to listen on. Anyone who can reach it can read state and earnings, but cannot change anything. */
        host: z.string().min(1).default("127.0.0.1"),
        /** Port to listen on. */
        port: z.coerce.number().int().min(0).max(65_535).default(8558),
      })
      .prefault({}),
    alerts: z
      .strictObject({
        /**
         * URL that receives alerts as a POST of `{"text": "...", "content": "..."}`. Works with Slack, Discord and
         * ntfy.
         */
        webhook: z.url({ protocol: /^https?$/ }).optional(),
        /**
         * Command and arguments that receive alerts on standard input, such as `["mail", "-s", "CONUN",
         * "me@example.org"]`.
         */
        command: listOf(z.string().min(1)).default([]),
        /** Send an alert when a known fleet node has been disconnected for this many hours. */
        seat_hours: positive.default(24),
      })
      .prefault({}),
    log: z
      .strictObject({
        /** `trace`, `debug`, `info`, `warn`, `error` or `silent`. */
        level: z.enum(["trace", "debug", "info", "warn", "error", "silent"]).default("info"),
      })
      .prefault({}),
  })
  .transform((config) => ({
    ...config,
    work: {
      ...config.work,
      maxMemoryBytes: config.work.max_memory_mib * MIB,
      maxOutputBytes: config.work.max_output_mib * MIB,
      maxCheckpointBytes: config.work.max_checkpoint_mib * MIB,
      maxBatchOutputBytes: config.work.max_batch_output_mib * MIB,
    },
    stake: {
      ...config.stake,
      // Programs read an amount there, or none.
      max_at_risk: config.stake.max_at_risk === "half" ? undefined : config.stake.max_at_risk,
      riskLimit: config.stake.max_at_risk,
    },
  }));

/** A whole configuration: amounts in wei, all defaults filled in. */
export type Config = z.output<typeof configSchema>;
/** A configuration as it stands in a file: every key may be left out. */
export type ConfigInput = z.input<typeof configSchema>;

/** Paths of all keys, `["work", "cores"]` and so on, in the order of the file. */
export const CONFIG_KEYS: readonly (readonly string[])[] = keysOf(configSchema.in as z.ZodObject);

function keysOf(schema: z.ZodObject, prefix: readonly string[] = []): (readonly string[])[] {
  return Object.entries(schema.shape).flatMap(([key, value]) => {
    const inner = unwrap(value as z.ZodType);
    return inner instanceof z.ZodObject ? keysOf(inner, [...prefix, key]) : [[...prefix, key]];
  });
}

function unwrap(type: z.ZodType): z.ZodType {
  if (type instanceof z.ZodPrefault || type instanceof z.ZodOptional) return unwrap(type.unwrap() as z.ZodType);
  return type;
}
