// The node under the markets of tests: the development chain, or geth where `pnpm test:geth` runs them.
import { startAnvil } from "./anvil.ts";
import { findGeth, startGeth } from "./geth.ts";
import type { ChainNode } from "./node.ts";

export const isOnGeth: boolean = process.env.CONUN_TEST_NODE === "geth";

/** @param anvilArgs How the development chain is set; geth is always the same. */
export function startChosenNode(...anvilArgs: readonly string[]): Promise<ChainNode> {
  return isOnGeth ? startGeth(findGeth() ?? "geth") : startAnvil(...anvilArgs);
}

/** A test that has the chain set its time forward, undo blocks, or sign for anybody: geth is not asked to, and runs the others of its file. */
export function itWithAnvil(title: string, test: Mocha.AsyncFunc): void {
  if (!isOnGeth) it(title, test);
}
