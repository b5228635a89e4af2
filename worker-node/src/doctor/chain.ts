import { roughAmount, withClient } from "@conun/cli-kit/internal";
import {
  type Client,
  ConunError,
  describeError,
  fromUnits,
  getAllotment,
  getAllotmentOf,
  getChainParameters,
  getGasFunds,
  getOwnerOf,
  getResolverClosed,
  getTerms,
  getTotalStake,
  type Hex,
  LOCAL_CHAIN_ID,
  requireLogs,
} from "@conun/sdk";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { isDevelopmentKey } from "@conun/sdk/node";
import { LACKS_LOGS } from "../chain/endpoint-log.ts";
import { resolversOf } from "../chain/resolvers.ts";
import { hasOperator, operatorAddress } from "../commands/operator.ts";
import { type Scope, scopesOf } from "../commands/stake-allocation.ts";
import type { LoadedConfig } from "../config/load.ts";
import { DisputeBudget, type DisputeFunds } from "../services/disputes/dispute-budget.ts";
import { readStatus } from "../services/status/status-file.ts";
import { lowGas, refillText } from "../strategy/gas-supply.ts";
import { bonds } from "./bonds.ts";
import { type Check, type CheckResult, fail, ok, warn } from "./check.ts";
import { endpointCheck, membersCheck } from "./endpoint.ts";
import { owedToNodes, payouts } from "./payouts.ts";
import { prices } from "./prices.ts";
import { requests } from "./requests.ts";

/** Checks of endpoints, contracts, clock, gas and, unless the machine only watches, stake. A lab's machine may need neither. */
export function chainChecks(
  loaded: LoadedConfig,
  network: NetworkDefinition,
  { watch, signal }: { readonly watch: boolean; readonly signal: AbortSignal },
): readonly Check[] {
  const withOwn = (name: string, check: Parameters<typeof withOperator>[3]): Check => ({
    name,
    run: () => withOperator(loaded, network, signal, check),
  });
  const owed = owedToNodes(loaded);
  const endpoints = network.rpc.map((url) => endpointCheck(url, network.deployment, signal));
  const ofNetwork = [
    ...(network.members === undefined ? endpoints : [membersCheck(endpoints)]),
    { name: "contracts", run: () => contracts(network, signal) },
  ];
  if (readStatus(loaded.stateDir)?.stakesOnDemand) return ofNetwork;
  return [
    ...ofNetwork,
    { name: "logs", run: () => withClient({ ...network, signal }, (client) => logs(client, signal)) },
    { name: "requests", run: async () => [requests(network.deployment)] },
    withOwn("gas", (client, operator) => gas(loaded, client, operator)),
    ...(watch
      ? []
      : [
          withOwn("stake", (client, operator) => stake(loaded, client, operator, signal)),
          { name: "prices", run: async () => [prices(loaded.config, network)] },
        ]),
    ...(owed === undefined ? [] : [withOwn("payouts", (client, operator) => payouts(client, operator, owed, signal))]),
    withOwn("disputes", (client, operator) => disputes(loaded, client, operator, { watch, signal })),
  ];
}

/** Whether the contracts are there, and of the kind that this worker speaks to. */
async function contracts(network: NetworkDefinition, signal: AbortSignal): Promise<CheckResult[]> {
  const { chainId } = network.deployment;
  const todo =
    chainId === LOCAL_CHAIN_ID
      ? "The local network was restarted, or is an older one: run `conun dev` again, which writes its addresses."
      : "Correct `deployment` or `network`.";
  try {
    return await withClient({ ...network, signal }, async (client) => {
      const { provider, deployment } = client;
      const names = ["market", "registry", "token"] as const;
      const codes = await Promise.all(names.map((name) => provider.getCode(deployment[name])));
      await Promise.all([getChainParameters(client, { signal }), getTerms(client, { signal })]);
      await getTotalStake(client, { signal });
      return names.map((name, i) => {
        const at = `${name} at ${deployment[name]}`;
        return codes[i] === "0x" ? fail("contracts", `no code: ${at}`, todo) : ok("contracts", at);
      });
    });
  } catch (error) {
    signal.throwIfAborted();
    if (!isForeign(error)) throw error;
    return [fail("contracts", `the deployment is not on this chain: ${describeError(error).message}`, todo)];
  }
}

/** Whether other contracts answered than those that the worker was told of, or none. */
function isForeign(error: unknown): boolean {
  if (!(error instanceof ConunError)) return false;
  return error.code === "DEPLOYMENT_MISMATCH" || error.code === "CONTRACT_REVERTED";
}

/** Whether the endpoints keep the market's past: who starts for the first time reads it. */
async function logs(client: Client, signal: AbortSignal): Promise<CheckResult[]> {
  const { block } = client.deployment;
  await requireLogs(client, block, { signal });
  const lacking = (client.rpc?.health() ?? []).flatMap(({ url, lacksLogs }) =>
    lacksLogs === undefined ? [] : [warn("logs", `${new URL(url).origin} ${lacksLogs}`, LACKS_LOGS)],
  );
  return lacking.length > 0 ? lacking : [ok("logs", `deployed at block ${block}`)];
}

async function gas({ config }: LoadedConfig, client: Client, operator: Hex): Promise<CheckResult[]> {
  if (client.chainId !== LOCAL_CHAIN_ID && isDevelopmentKey(operator)) {
    return [fail("key", `the key of ${operator} is publicly known`, "Make one of your own with `conun-worker init`.")];
  }
  const balance = await getGasFunds(client, { address: operator });
  const refill = refillOf(client, operator);
  const shown = `${roughAmount(balance, "down")} ${refill === undefined ? "of the native token" : "CON"}`;
  const least = config.gas.min_balance;
  if (balance < least)
    return [fail("gas", `${shown}, less than gas.min_balance`, refill ?? `Send some to ${operator}.`)];
  return [
    refill !== undefined && balance < lowGas(least)
      ? warn("gas", `${shown}, which runs low`, refill)
      : ok("gas", shown),
  ];
}

/** What helps an operator that has too little, where CON pays for gas. */
const refillOf = ({ deployment }: Client, operator: Hex): string | undefined =>
  deployment.exchange === undefined ? undefined : refillText(operator);

async function stake(loaded: LoadedConfig, client: Client, operator: Hex, signal: AbortSignal): Promise<CheckResult[]> {
  const owner = await getOwnerOf(client, { operator });
  if (owner === undefined) {
    return [
      fail(
        "stake",
        "no owner has authorised this operator",
        "conun-worker init --owner ADDRESS, then the owner runs what it prints. To watch only: conun-worker doctor --watch.",
      ),
    ];
  }
  const scopes = scopesOf(client.deployment);
  const found = await Promise.all(scopes.map((scope) => allotted(client, { operator, owner, scope })));
  const none = found.every(({ level }) => level !== "ok");
  const results = found.map(
    (result): CheckResult => (none || result.level === "ok" ? result : { ...result, level: "warn" }),
  );
  return [...results, ...(await bonds(loaded, client, operator, signal))];
}

const USES: Readonly<Record<string, string>> = {
  votes: "for quorum jobs",
  proofs: "for optimistic jobs",
};

async function allotted(
  client: Client,
  { operator, owner, scope }: { readonly operator: Hex; readonly owner: Hex; readonly scope: Scope },
): Promise<CheckResult> {
  const { name, address: market } = scope;
  const use = USES[name] ?? `for ${name}`;
  const allotmentId = await getAllotmentOf(client, { operator, market });
  if (allotmentId === 0) {
    const todo =
      "If you want such jobs: conun-worker stake setup AMOUNT --votes PART, or init --owner ADDRESS and what it prints.";
    return fail("stake", `none ${use}`, todo);
  }
  const { free, units } = await getAllotment(client, { allotmentId });
  const shown = `${roughAmount(fromUnits(free), "down")} of ${roughAmount(fromUnits(units), "down")} CON free ${use}, owner ${owner}`;
  const more = `conun-worker stake allocate ${operator} AMOUNT --for ${name}`;
  if (units === 0n) return fail("stake", shown, `The owner can raise the allocation: ${more}.`);
  if (free > 0n) return ok("stake", shown);
  return warn("stake", shown, `All of it is reserved: wait for payments, or the owner raises it: ${more}.`);
}

/** Whether the operator can pay for defending results, where any can be challenged, or a watcher for challenges. */
async function disputes(
  { config }: LoadedConfig,
  client: Client,
  operator: Hex,
  { watch, signal }: { readonly watch: boolean; readonly signal: AbortSignal },
): Promise<CheckResult[]> {
  const resolvers = resolversOf(config.accept.resolvers, client.deployment);
  const [resolver] = resolvers;
  if (resolver === undefined) return [];
  const disabled = await Promise.all(resolvers.map((one) => getResolverClosed(client, { resolver: one, signal })));
  const found = resolvers.filter((_, i) => disabled[i]);
  const gone = found.map((one) =>
    warn(
      "disputes",
      `the contract ${one} is disabled`,
      "Its jobs are not taken. Leave it in `accept.resolvers` while results are open: only there are they defended.",
    ),
  );
  const budget = new DisputeBudget(client, config, resolver);
  await budget.refresh(signal);
  const balance = await getGasFunds(client, { address: operator, signal });
  const refill = refillOf(client, operator);
  if (watch) return [...gone, ...challenges(budget.state(balance, 0n), operator, refill)];
  const shortage = budget.shortage(balance);
  if (shortage === undefined) {
    const aside = budget.state(balance, 0n)?.defence ?? 0n;
    return [...gone, ok("disputes", `${roughAmount(aside, "up")} native tokens reserved for defending results`)];
  }
  return [...gone, warn("disputes", shortage, refill ?? `Send native tokens to ${operator}.`)];
}

function challenges(state: DisputeFunds | undefined, operator: Hex, refill: string | undefined): CheckResult[] {
  if (state === undefined) return [];
  const takes = `a challenge takes ${roughAmount(state.perChallenge, "up")} native tokens`;
  if (state.challenges > 0) return [ok("disputes", `${takes}; enough for ${state.challenges}`)];
  const kept = `besides ${roughAmount(state.defence, "up")} reserved for defending`;
  const todo = `Send native tokens to ${operator}, or, if this key never worked, set defend.games to 0: it has nothing to defend.`;
  return [warn("disputes", `${takes}, ${kept}: not enough for one`, refill ?? todo)];
}

async function withOperator(
  loaded: LoadedConfig,
  network: NetworkDefinition,
  signal: AbortSignal,
  check: (client: Client, operator: Hex) => Promise<CheckResult[]>,
): Promise<CheckResult[]> {
  if (!hasOperator(loaded)) return [];
  const operator = await operatorAddress(loaded);
  try {
    return await withClient({ ...network, signal }, (client) => check(client, operator));
  } catch (error) {
    // The check of the contracts has said so.
    if (isForeign(error)) return [];
    throw error;
  }
}
