import { untilAborted, withClient } from "@conun/cli-kit/internal";
import { type Address, createPool, describeError } from "@conun/sdk";
import { developmentAddress, findPodman } from "@conun/sdk/node";
import { cliError } from "../errors.ts";
import type { Context } from "../globals.ts";
import { primesPath } from "../installed.ts";
import { COINS, GIFT } from "../local/gift.ts";
import { takeLocalName } from "../local/name.ts";
import { waitForPoolWorkers } from "../local/pool-ready.ts";
import { requireFreePorts } from "../local/ports.ts";
import { releaseOffer } from "../local/release.ts";
import type { ServeSubgraph } from "../local/subgraph.ts";
import { startTogether } from "../local/together.ts";
import { COMMAND } from "../name.ts";
import { conText, count, pairs } from "../output/output.ts";

export interface DevOptions {
  readonly workers: number;
  readonly forgers: number;
  /** MiB. */
  readonly memory?: number;
  /** Whether the workers form a pool and run its containers. */
  readonly containers?: boolean;
  /** Seconds. */
  readonly minWindow: number;
  readonly port: number;
  readonly storagePort: number;
  /** Addresses that get CON, and coins for gas. */
  readonly fund?: readonly Address[];
  readonly graphPort?: number;
  readonly appPort?: number;
  readonly hubPort?: number;
  readonly gatewayPort?: number;
  /** Folder of a release, whose files the web app offers. */
  readonly release?: string;
}

/** Accounts that get CON to try things with, besides account 0, which holds the rest of it. */
const GIFTED = 4;
const FIRST_OWNER = 4;
const POOL = "lab";

/** How to find a forger out. The budget is for all tasks at once: none waits until others are paid. */
const practice = (): string[] => [
  `  seq 1000 1007 | ${COMMAND} job map ${primesPath()} --lines - --resolver proofs --window 600 --budget 1 --no-wait --yes`,
  `  ${COMMAND} audit-job JOB --challenge --yes`,
];

/** `conun dev`: a local market to develop against, with its subgraph if somebody serves it, until it is interrupted. */
export const devCommand =
  (serve?: ServeSubgraph) =>
  async (context: Context, options: DevOptions): Promise<void> => {
    const { signal } = context;
    const {
      workers,
      forgers,
      memory,
      minWindow,
      port,
      storagePort,
      fund = [],
      graphPort = 0,
      appPort,
      hubPort,
      gatewayPort,
      release,
    } = options;
    const downloads = releaseOffer(release);
    await using stage = new AsyncDisposableStack();
    stage.defer(() => {
      if (signal.aborted) context.out.note("stopped");
    });
    try {
      await requireFreePorts([
        { port, purpose: "chain", option: "--port", code: "CHAIN_NOT_STARTED" },
        { port: storagePort, purpose: "storage service", option: "--storage-port", code: "STORAGE_NOT_STARTED" },
        { port: appPort ?? 0, purpose: "web app", option: "--app-port", code: "USAGE" },
        { port: hubPort ?? 0, purpose: "hub", option: "--hub-port", code: "USAGE" },
        { port: gatewayPort ?? 0, purpose: "gateway", option: "--gateway-port", code: "USAGE" },
        { port: graphPort, purpose: "subgraph", option: "--graph-port", code: "USAGE" },
      ]);
      if (options.containers && findPodman() === undefined) {
        const hint = "Install Podman: docs/operate/containers.md.";
        throw cliError("USAGE", "--containers needs Podman, which is not on the search path.", { hint });
      }
      context.out.note("starting a local network: a chain, its contracts, storage");
      // Loading these takes seconds, and nobody should wait for them without a word.
      const [{ startLocalMarket }, { hireCrew }, { startForgers }, { startApp }, { setUpLocalPay }] = await Promise.all(
        [
          import("../local/market.ts"),
          import("../local/crew.ts"),
          import("../local/forgers.ts"),
          import("../local/app.ts"),
          import("../local/pay.ts"),
        ],
      );
      const market = await startLocalMarket({ port, storagePort, storesOnDisk: true, sale: {}, minWindow, signal });
      stage.defer(() => market.stop());
      const { chain, deployment, storage } = market;
      const accounts = Array.from({ length: GIFTED }, (_, index) => developmentAddress(index));
      const payments = await setUpLocalPay(market, { dollarsFor: [...accounts, ...fund], signal });
      await market.setUp(async () => {
        for (const address of accounts.slice(1)) await market.give(address, GIFT);
        for (const address of fund) {
          await market.giveCoins(address, COINS);
          await market.give(address, GIFT);
        }
      });
      const applicants = Array.from({ length: workers }, (_, index) => ({
        owner: market.account(FIRST_OWNER + index),
      }));
      const liars = Array.from({ length: forgers }, (_, index) => market.account(FIRST_OWNER + workers + index));
      const members = [...applicants.map(({ owner }) => owner), ...liars].map(({ address }) => address as Address);
      const manager = { rpc: chain.rpc, deployment, signer: market.account(0), signal };
      const { pool } = options.containers
        ? await market.setUp(() => withClient(manager, (client) => createPool(client, { name: POOL, members, signal })))
        : { pool: undefined };
      const containers = pool === undefined ? undefined : { pools: [pool], requesters: [...accounts, ...fund] };
      const onError = (error: unknown) =>
        context.out.note(`a dishonest worker failed during a dispute: ${describeError(error).message}`);
      const hireAll = (signal: AbortSignal) =>
        startTogether(stage, signal, [
          // Honest workers leave forgers some of each job: these are there to be found.
          (signal) =>
            hireCrew(market, applicants, {
              logLevel: "warn",
              shares: forgers > 0,
              memoryMiB: memory,
              containers,
              signal,
            }),
          async (signal) => (forgers === 0 ? undefined : startForgers(market, liars, { signal, onError, containers })),
        ]);
      if (workers + forgers > 0) context.out.note(`contracts deployed; starting ${count(workers + forgers, "worker")}`);
      if (serve !== undefined) context.out.note("starting the subgraph");
      const onPayError = (error: unknown) => context.out.note(`payments: ${describeError(error).message}`);
      const [graph, , { hub, gateway, dollar }] = await startTogether(stage, signal, [
        async (signal) => serve?.(market, { port: graphPort, signal }),
        async (signal) => void (await market.setUp(() => hireAll(signal))),
        (signal) => payments.start({ hubPort, gatewayPort, onError: onPayError, signal }),
      ]);
      const ready =
        pool === undefined
          ? 0
          : await withClient(manager, (client) => waitForPoolWorkers(client, pool, members.length, signal));
      const pay = { hub: hub.url, gateway: gateway.url };
      const subgraph = graph === undefined ? {} : { subgraph: graph.url };
      const app = await startApp(market, { port: appPort, subgraph: graph?.url, pay, release });
      stage.defer(() => app?.stop());
      const name = await takeLocalName({ rpc: [chain.rpc], storage: [storage.url], deployment, pay, ...subgraph });
      stage.defer(() => name.release());
      if (context.config.network !== "local" && context.config.networkSource === undefined) {
        context.out.note("You are logged in to another network. To use this one: export CONUN_NETWORK=local");
      }
      if (name.taken !== undefined) {
        context.out.note(
          `"local" now refers to this network; after it stops, "local" refers to the one at ${name.taken} again`,
        );
      }

      const { token, registry, market: jobs } = deployment;
      const value = {
        ok: true,
        chainId: chain.chainId,
        rpc: chain.rpc,
        storage: storage.url,
        ...subgraph,
        ...(app === undefined ? {} : { app: app.url }),
        ...pay,
        dollar,
        workers,
        pool,
        owners: applicants.map(({ owner }) => owner.address),
        forgers: liars.map(({ address }) => address),
        deployment,
        accounts,
        funded: fund,
      };
      context.out.result(
        value,
        [
          pairs([
            ...(app === undefined ? [] : [["web app", app.url] as const, ["downloads", downloads] as const]),
            ["chain", `${chain.rpc}, chain id ${chain.chainId}`],
            ["storage", storage.url],
            ...Object.entries(subgraph),
            ...Object.entries(pay),
            ["token", token],
            ["test dollar", dollar],
            ["registry", registry],
            ["market", jobs],
            ["workers", String(workers)],
            ...applicants.map(({ owner }) => ["", `owner ${owner.address}`] as const),
            [
              "pool",
              pool === undefined ? undefined : `${pool}, named ${POOL}; containers run on ${count(ready, "worker")}`,
            ],
            ...liars.map(({ address }) => ["dishonest worker", `owner ${address}`] as const),
            ...accounts.map((address, index) => [`account ${index}`, address] as const),
            ...fund.map(
              (address) => ["funded", `${address}, ${conText(GIFT)}, test dollars and native tokens for gas`] as const,
            ),
            ["keys", `the accounts' keys are public: mnemonic "${chain.mnemonic}"`],
          ]),
          "",
          "In another terminal:",
          `  ${COMMAND} validate ${primesPath()}`,
          `  echo 1000000 | ${COMMAND} job run ${primesPath()} --input - --yes`,
          `  ${COMMAND} job list`,
          `  ${COMMAND} pay fetch ${gateway.url}/run --data '{"program":"primes","input":"1000"}'    # and pay deposit, pay till`,
          `  ${COMMAND} sale show    # and vesting, fees, research, treasury, vote`,
          ...(forgers === 0 ? [] : practice()),
          ...(graph === undefined ? [] : [`  ${graph.example}`]),
          "",
          "Press Ctrl-C to stop.",
        ].join("\n"),
      );
      const lost = AbortSignal.any([chain.lost, ...(graph === undefined ? [] : [graph.lost])]);
      await untilAborted(AbortSignal.any([signal, lost]));
      lost.throwIfAborted();
    } catch (error) {
      if (!signal.aborted) throw error; // interrupted while it started: that is an end like any other
    }
  };
