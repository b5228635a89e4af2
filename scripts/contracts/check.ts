import { conunTimelockAbi, conunTokenAbi, type Deployment, jobMarketAbi, workerRegistryAbi } from "@conun/contracts";
import { CHAIN_NAMES } from "@conun/contracts/deploy";
import { CANCUN_GAS, type FullParameters } from "@conun/contracts/internal/deploy";
import { Contract, type InterfaceAbi, type JsonRpcApiProvider, type Provider, ZeroAddress } from "ethers";
import { checkChain, deployedGas } from "./check-chain.ts";
import { checkCode, checkEconomy } from "./check-code.ts";
import { checkPay } from "./check-pay.ts";
import { checkResolver } from "./check-resolver.ts";
import { checkRoles } from "./check-roles.ts";
import { Comparison, reader } from "./differences.ts";

/** Seconds that a vote can take with its delays, by the bounds in `ConunGovernor`. */
const LONGEST_VOTE = 12 * 86_400;
const SUPPLY = 5_000_000_000n * 10n ** 18n;
/** Blocks within which a deployment is finished: the mint lies there. */
const MINT_RANGE = 1000;

async function checkToken(compare: Comparison, provider: Provider, d: Deployment, p: FullParameters): Promise<void> {
  const read = reader(provider, d.token, conunTokenAbi);
  const constants = { CLOCK_MODE: "mode=timestamp", INITIAL_SUPPLY: SUPPLY };
  await compare.getters("token", read, { name: "CONUN", symbol: "CON", decimals: 18, ...constants });
  const supply = (await read("totalSupply")) as bigint;
  compare.holds("token total supply", supply <= SUPPLY, `at most ${SUPPLY}, what was burned less`, String(supply));
  const contract = new Contract(d.token, conunTokenAbi as InterfaceAbi, provider);
  const filter = contract.filters.Transfer?.(ZeroAddress);
  const mints = filter === undefined ? [] : await contract.queryFilter(filter, d.block, d.block + MINT_RANGE);
  const minted = mints.map((log) => ("args" in log ? `${log.args.value} to ${log.args.to}` : "unreadable"));
  compare.equal("token mint", `${SUPPLY} to ${p.holder}`, minted.join(", "));
}

async function checkRegistry(compare: Comparison, provider: Provider, d: Deployment, p: FullParameters): Promise<void> {
  const constants = { UNIT: 10n ** 12n, UNBONDING: p.unbonding, QUARANTINE: p.quarantine };
  await compare.getters("registry", reader(provider, d.registry, workerRegistryAbi), { token: d.token, ...constants });
}

async function checkMarket(compare: Comparison, provider: Provider, d: Deployment, p: FullParameters): Promise<void> {
  const read = reader(provider, d.market, jobMarketAbi);
  const { token, annex, registry, seed, timelock: governor } = d;
  const { guardian } = p;
  const feeReceiver = d.splitter ?? p.feeReceiver;
  const roles = { governor, guardian, feeReceiver, claimsStoppedUntil: 0 };
  await compare.getters("market", read, { token, annex, registry, seed, ...roles });
  compare.fields("market terms", p.terms, await read("terms", await read("currentTerms")));
  compare.fields("market chain parameter", p.chainParameters, await read("chainParameters"));
}

async function checkTimelock(compare: Comparison, provider: Provider, d: Deployment, p: FullParameters): Promise<void> {
  const delay = (await reader(provider, d.timelock, conunTimelockAbi)("getMinDelay")) as bigint;
  compare.equal("timelock delay", p.timelockDelay, delay);
  if (CHAIN_NAMES.get(d.chainId) !== "local") {
    const leave = p.unbonding + p.chainParameters.minWindow;
    compare.holds("timelock delay beyond unbonding and window", delay > leave, `more than ${leave}`, String(delay));
    const rest = p.quarantine - LONGEST_VOTE;
    compare.holds("timelock delay and a vote within quarantine", delay < rest, `less than ${rest}`, String(delay));
  }
  await checkRoles(compare, provider, d, p);
}

/** Reads everything about a deployment that can be read from a chain again and compares it with what was meant. */
export async function checkDeployment(
  provider: JsonRpcApiProvider,
  deployment: Deployment,
  parameters: FullParameters,
): Promise<Comparison> {
  const compare = new Comparison();
  compare.equal("chain id", deployment.chainId, (await provider.getNetwork()).chainId);
  const gas = await deployedGas(provider, deployment);
  await checkChain(compare, provider, parameters, gas);
  await checkCode(compare, provider, deployment, { gasParameters: gas ?? CANCUN_GAS, ...parameters });
  await checkEconomy(compare, provider, deployment);
  await checkPay(compare, provider, deployment);
  // Without the right code the getters have no meaning, or are not there.
  if (compare.differences.some(({ what }) => / code( hash)?$/.test(what))) return compare;
  await checkToken(compare, provider, deployment, parameters);
  await checkTimelock(compare, provider, deployment, parameters);
  await checkRegistry(compare, provider, deployment, parameters);
  await checkMarket(compare, provider, deployment, parameters);
  await checkResolver(compare, provider, deployment, parameters);
  return compare;
}
