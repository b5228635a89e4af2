import { availableParallelism } from "node:os";
import { con } from "@conun/sdk";
import { BOND_RISK, GAS_RESERVE } from "@conun/sdk/protocol";
import { z } from "zod";
import { listOf } from "../cli/config.ts";
import { parseHours } from "../idle/hours.ts";

const MIB = 2 ** 20;
const UNLIMITED = "unlimited";
const MONEY = /^(\d+(?:\.\d+)?)\s*(\p{Sc}|\p{L}{1,12})?$/u;

/** A number without an exponent. */
const decimal = (value: number): string =>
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
/** In a variable, commas after a time separate entries; others stand between days. */
const hours = z.preprocess(
  (value) => (typeof value === "string" ? value.split(/(?<=\d)\s*[,;]\s*/).filter(Boolean) : value),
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
const lower = (values: readonly string[]) => values.map((value) => value.toLowerCase());

/** All keys of the configuration file, with their defaults. Unknown keys are errors. */
export const configSchema = z
  .strictObject({
    /** `local`, the address of any member of a network, or a name of networks.json in the configuration folder. */
    network: z.string().min(1).default("local"),
    /** Endpoints of the chain, HTTP or WebSocket; the next one is used when one fails or lags. Default: the network's own. */
    rpc: listOf(z.url({ protocol: /^(https?|wss?)$/ })).default([]),
    /** GraphQL address of a subgraph, which `earnings` asks. Default: the network's own. */
    subgraph: z.url({ protocol: /^https?$/ }).optional(),
    /** File with the addresses of the contracts. Default: the network's own. */
    deployment: z.string().min(1).optional(),
    /** Where journal, outputs and state are kept. Default: `worker` in the data folder. */
    state_dir: z.string().min(1).optional(),
    /** Where the locks are, one for each operator key. Default: `locks` in the data folder. */
    lock_dir: z.string().min(1).optional(),
    key: z
      .strictObject({
        /** The operator's encrypted key. Default: `keystores/operator.json` in the configuration folder. */
        file: z.string().min(1).optional(),
        /** File that holds the password. */
        password_file: z.string().min(1).optional(),
        /** External signer that has the operator's key, in place of a file. */
        signer: z.url({ protocol: /^https?$/ }).optional(),
        /** The operator's account there. Default: the only one. */
        account: address.optional(),
      })
      .prefault({}),
    run: z
      .strictObject({
        /**
         * When tasks run: `always`, `never`, or `auto`, which is only while nobody uses the machine. What was promised on
         * chain is kept all the same. `init` chooses `auto` on a machine with a display. Default: `always`.
         */
        mode: z.enum(["always", "auto", "never"]).default("always"),
        /** Times in which tasks may run, by this machine's clock: `22:00-07:00`, `mon-fri 18:00-08:00`. Default: all. */
        hours: hours.default([]),
        /** `auto`: minutes for which nobody has touched keyboard, pointer or a terminal. */
        idle_minutes: positive.default(3),
        /** `auto`: also while a program fills the screen or keeps it awake, such as a film. */
        while_full_screen: flag.default(false),
        /** `auto`: also on battery. */
        on_battery: flag.default(false),
        /** `auto`: share of the processors, 0 to 1, that other programs may use. */
        max_other_load: z.coerce.number().min(0).max(1).default(0.25),
        /** `auto`: degrees Celsius that the processor may have, where a sensor can be read. */
        max_temperature: positive.default(90),
      })
      .prefault({}),
    work: z
      .strictObject({
        /** Tasks at a time. Default: half the processors. */
        cores: count.default(Math.max(1, Math.floor(availableParallelism() / 2))),
        /** A task that takes longer is not taken, or given back. */
        max_task_seconds: positive.default(300),
        /** Memory that a task may ask for. */
        max_memory_mib: count.default(512),
        /** Output that a task may be allowed. */
        max_output_mib: count.default(10),
        /** Outputs of one batch together. */
        max_batch_output_mib: count.default(1024),
        /** Batches that take less are run first and claimed with their result in one transaction. */
        short_batch_seconds: z.coerce.number().nonnegative().default(20),
        /** Work that is prepared ahead, so that no core waits. */
        lookahead_seconds: positive.default(15),
        /**
         * Share of tasks, 0 to 1, that run a second time on the machine's interpreter before their result is committed to.
         * It takes ten times a task's own time, fifty times below 512 MiB a process. If the two differ the batch is given
         * back, and a report is written to `reports` in `state_dir`. Tasks of more than 2 * 10^10 steps are left out.
         */
        replay_share: z.coerce.number().min(0).max(1).default(0),
      })
      .prefault({}),
    price: z
      .strictObject({
        /** The least to work for: CON for 10^9 steps, protocol fee taken off. */
        per_billion_steps: amount.default(0n),
        /** And CON for each task, on top. */
        per_task: amount.default(0n),
        /** Work at a loss on purpose: also take what brings less than its gas, its electricity and its risk. */
        at_a_loss: flag.default(false),
      })
      .prefault({}),
    stake: z
      .strictObject({
        /** CON reserved for one batch, at most. */
        max_per_batch: limit,
        /**
         * CON reserved for all batches together, at most: what one outage or one broken machine can cost. Or `unlimited`,
         * or `half` of what is allocated to the operator, which allows 100 CON in any case. Default: `half`.
         */
        max_at_risk: z
          .union([z.literal(["half", UNLIMITED]), amount])
          .default("half")
          .transform((value) => (value === UNLIMITED ? undefined : value)),
      })
      .prefault({}),
    accept: z
      .strictObject({
        /** Only work for these requesters. Default: all. */
        requesters: listOf(address).default([]).transform(lower),
        /** Only run programs with these ids. Default: all. */
        programs: listOf(digest).default([]).transform(lower),
        /** Take jobs that need several equal results and have no slot to spare: a single false one voids the batch, unpaid. */
        without_spare: flag.default(false),
        /** Contracts that may judge results; an empty list means jobs by votes alone. Default: the network's own. */
        resolvers: listOf(address)
          .optional()
          .transform((values) => values && lower(values)),
        /** Longest window of a job whose results are judged: so long the bond is bound after the reveal. */
        max_window_hours: positive.default(336),
      })
      .prefault({}),
    refuse: z
      .strictObject({
        /** Never work for these requesters. */
        requesters: listOf(address).default([]).transform(lower),
        /** Never run programs with these ids. */
        programs: listOf(digest).default([]).transform(lower),
      })
      .prefault({}),
    defend: z
      .strictObject({
        /**
         * Any number but 0 keeps coins aside for defending results: those of one opening, which pays for all that follows.
         * While the operator holds less, it takes on no result that can be challenged. Where the contract that judges asks
         * defenders for a bond, it is the number of games whose bonds and gas are kept.
         */
        games: z.coerce.number().int().nonnegative().default(2),
        /** Owners whose results are defended too; they name this key with `conun-worker stake defender`. */
        for: listOf(address).default([]).transform(lower),
        /** Challenge whoever reveals another result for a batch that this worker holds a slot of. */
        rivals: flag.default(true),
      })
      .prefault({}),
    watch: z
      .strictObject({
        /** Look at results of others: what `start --watch` turns on. */
        enabled: flag.default(false),
        /** Share of results that is looked at, 0 to 1; four times as often where four times as much is at stake. */
        share: z.coerce.number().min(0).max(1).default(0.25),
        /** Share of their tasks that is run again. Below 1 a single wrong task may be missed. */
        sample: z.coerce.number().gt(0).max(1).default(1),
        /** Results for these requesters are looked at first, all of them, in full. */
        requesters: listOf(address).default([]).transform(lower),
        /** Tasks of looks at a time; they wait while any task of the worker's own does. Default: half of `work.cores`, all with `watch`. */
        cores: count.optional(),
        /** Results that take longer are left alone. */
        max_batch_seconds: positive.default(3600),
        /** Coins that a challenge has to bring beyond its gas, unless the pay for an own result depends on it. */
        min_profit: z
          .union([z.string(), z.number()])
          .transform((value) => String(value).trim())
          .refine((value) => /^-?\d+(\.\d{1,18})?$/.test(value), "must be an amount of coins such as 0.01 or -0.5")
          .transform((value) => (value.startsWith("-") ? -con(value.slice(1)) : con(value)))
          .default(0n),
        /**
         * What a CON is worth in the chain's own coin. Set it: gas is paid in coins, pay and rewards come in CON. Without
         * it work is judged by the network's rate, if there is one; in games a CON counts as a coin, they pay no more than
         * `gas.max_fee_gwei`, and outputs are not shown on the chain in place of a receipt. Default: 1; where CON pays for
         * gas, it is always set so.
         */
        coins_per_con: amount.optional(),
        /** Coins that challenges may bind and spend at a time. Default: all but what `defend` keeps aside. */
        capital: limit,
      })
      .prefault({}),
    phones: z
      .strictObject({
        /** Let phones compute for this worker: what `start --phones` turns on. */
        enabled: flag.default(false),
        /** Address that phones reach this machine at: its own one, one of the local network, or `lan`, which finds that. */
        host: z.string().min(1).default("127.0.0.1"),
        /** Port that phones reach it at. */
        port: z.coerce.number().int().min(0).max(65_535).default(8556),
        /**
         * CON that lying phones may cost you, all together and on average. More makes new phones useful sooner: without it
         * each answer is computed again until the phone has earned its trust.
         */
        risk: amount.default(0n),
        /** Public https address that leads here, of a proxy or a tunnel; then phones anywhere can join. */
        url: z.url({ protocol: /^https$/ }).optional(),
      })
      .prefault({}),
    fleet: z
      .strictObject({
        /** Let other machines of yours compute for this worker: what `start --fleet` turns on. */
        enabled: flag.default(false),
        /** Address that they reach this machine at: its own one, or one of the local network. */
        host: z.string().min(1).default("127.0.0.1"),
        /** Port that they reach it at. */
        port: z.coerce.number().int().min(0).max(65_535).default(8557),
        /**
         * CON that a faulty seat may cost you, on average. More makes new seats useful sooner: without it each answer is computed
         * again until the seat has earned its trust.
         */
        risk: amount.default(0n),
        /** Groups of machines, and when each may compute. Default: `fleet.toml` in the configuration folder. */
        file: z.string().min(1).optional(),
      })
      .prefault({}),
    store: z
      .strictObject({
        /**
         * Where hubs with one operator key share their journal, `postgres://user@host/database`: one is active, the others
         * take over when it ends. The password may stand in `PGPASSWORD` or `~/.pgpass`. Default: none; the worker is alone.
         */
        postgres: z.url({ protocol: /^postgres(ql)?$/ }).optional(),
        /** Seconds without a sign of life after which another hub takes over, and this one is silent. */
        takeover_seconds: positive.default(10),
      })
      .prefault({}),
    pay: z
      .strictObject({
        /** Be paid with every settlement; otherwise earnings are credited and withdrawn together, which costs less gas. */
        direct: flag.default(false),
        /**
         * Withdraw credited earnings to the owner, and claim a month's reward, when they reach this many CON. A withdrawal
         * waits while its gas is more than a hundredth of it. A reward that would lapse is claimed once it is worth more than its gas, if `watch.coins_per_con` is set.
         */
        withdraw_above: amount.default(con("10")),
      })
      .prefault({}),
    cost: z
      .strictObject({
        /** What a kilowatt hour costs you, in a currency of your choice. Without it electricity is not counted. */
        per_kwh: money.optional(),
        /** Watts that this machine draws more while it works. Default: as `simulate` measured it, else 10.5 for each core. */
        watts: positive.optional(),
        /** What a CON is worth to you, in the same currency. Default: the network's rate. */
        con_price: money.optional(),
        /** Share by which gas may become dearer between claim and pay, and a batch still pays. */
        gas_reserve: z.coerce.number().min(0).max(100).default(GAS_RESERVE),
        /** Chance, 0 to 1, of losing the bond of a batch because this machine fails or is away. Counted where gas is. */
        risk: z.coerce.number().min(0).max(1).default(BOND_RISK),
      })
      .refine(
        ({ per_kwh, con_price }) =>
          !per_kwh?.currency || !con_price?.currency || per_kwh.currency === con_price.currency,
        "per_kwh and con_price must be in the same currency",
      )
      .prefault({}),
    gas: z
      .strictObject({
        /** Never pay more for a unit of gas. Only what was promised and games about results may, up to what is at stake, if `watch.coins_per_con` is set. */
        max_fee_gwei: positive.default(500),
        /** Below this balance of the chain's own coin nothing new is claimed. */
        min_balance: amount.default(con("0.005")),
      })
      .prefault({}),
    storage: z
      .strictObject({
        /** Longest wait for one object of a job. */
        timeout_seconds: positive.default(60),
        /** More places to store outputs at, besides those that a job names. */
        publish: listOf(z.string().min(1)).default([]),
      })
      .prefault({}),
    monitor: z
      .strictObject({
        /** Serve `/metrics` for Prometheus, `/healthz` and `/readyz`. */
        enabled: flag.default(false),
        /** Address that they are served at. Whoever reaches it sees state and earnings, and can change nothing. */
        host: z.string().min(1).default("127.0.0.1"),
        /** Port that they are served at. */
        port: z.coerce.number().int().min(0).max(65_535).default(8558),
      })
      .prefault({}),
    alerts: z
      .strictObject({
        /** Address that gets `{"text": "...", "content": "..."}` by POST when something needs you: Slack, Discord, ntfy. */
        webhook: z.url({ protocol: /^https?$/ }).optional(),
        /** Program with its arguments that gets the text on standard input, such as `["mail", "-s", "CONUN", "me@example.org"]`. */
        command: listOf(z.string().min(1)).default([]),
        /** Hours after which a machine of the fleet that was there is missed. */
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
  if (type instanceof z.ZodPrefault) return unwrap(type.unwrap() as z.ZodType);
  return type;
}
