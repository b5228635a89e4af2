// The node under the markets of tests: a development chain, or geth where `pnpm test:geth` runs them.
import { startAnvil } from "./anvil.ts";
import { findGeth, startGeth } from "./geth.ts";
import { ANVIL_HARDFORK, HARDFORK, type Hardfork } from "./hardfork.ts";
import { startHardhatNode } from "./hardhat-node.ts";
import type { ChainNode, Mining } from "./node.ts";

export const isOnGeth: boolean = process.env.CONUN_TEST_NODE === "geth";

/** How a development chain is set. */
export interface NodeOptions {
  readonly chainId?: number | undefined;
  readonly hardfork?: Hardfork | undefined;
  readonly mining?: Mining | undefined;
}

/** Starts a development chain with 20 accounts: anvil, or Hardhat's for rules that anvil does not know. */
export function startDevelopmentNode(options: NodeOptions = {}): Promise<ChainNode> {
  const { chainId = 31337, hardfork = HARDFORK, mining = {} } = options;
  if (hardfork === "amsterdam") return startHardhatNode(hardfork, mining, chainId);
  return startAnvil("--chain-id", String(chainId), "--accounts", "20", "--hardfork", hardfork, ...anvilMining(mining));
}

function anvilMining({ atOnce = true, everySeconds }: Mining): string[] {
  if (everySeconds === undefined) return atOnce ? [] : ["--no-mining"];
  return ["--block-time", String(everySeconds), ...(atOnce ? ["--mixed-mining"] : [])];
}

/**
 * @param options How the development chain is set; geth is always the same.
 * @param gethCode By address, for geth's first block; a development chain can be given code at any time.
 */
export function startChosenNode(options: NodeOptions = {}, gethCode?: Record<string, string>): Promise<ChainNode> {
  return isOnGeth ? startGeth(findGeth() ?? "geth", gethCode) : startDevelopmentNode(options);
}

/** A test that has the chain set its time forward, undo blocks, or sign for anybody: other nodes are not asked to, and run the others of its file. */
export function itWithAnvil(title: string, test: Mocha.AsyncFunc): void {
  if (!isOnGeth && HARDFORK === ANVIL_HARDFORK) it(title, test);
}
