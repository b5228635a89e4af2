import { toQuantity } from "ethers";
import { ROOT } from "../../scripts/lib/workspace.ts";
import { type Hardfork, rulesOf } from "./hardfork.ts";
import { type ChainNode, type Mining, MNEMONIC, request } from "./node.ts";

/** Serves a chain of Hardhat's from this process: it knows rules that anvil does not. Its time can be set forward. */
export async function startHardhatNode(hardfork: Hardfork, mining: Mining = {}, chainId = 31337): Promise<ChainNode> {
  const { createHardhatRuntimeEnvironment } = await import("hardhat/hre"); // takes a while, and most tests need none
  // Without the project's plugins, one of which replaces Chai's assertions for the whole process.
  const networks = { hardhatMainnet: { type: "edr-simulated", chainType: "l1" } } as const;
  const hre = await createHardhatRuntimeEnvironment({ networks }, {}, ROOT);
  const { atOnce = true, everySeconds = 0 } = mining;
  const override = {
    ...rulesOf(hardfork),
    chainId,
    mining: { auto: atOnce, interval: everySeconds * 1000 },
    // Otherwise each block is a second later, and many transactions take the chain into the future.
    allowBlocksWithSameTimestamp: true,
    // As other nodes: a transaction that fails is taken, and its receipt says so.
    throwOnTransactionFailures: false,
  };
  const server = await hre.network.createServer({ network: "hardhatMainnet", override }, "127.0.0.1", 0);
  const url = `http://127.0.0.1:${(await server.listen()).port}`;
  const ask = (method: string, ...params: unknown[]) => request(url, method, params);
  return {
    url,
    mnemonic: MNEMONIC,
    request: ask,
    fund: async (account, wei) => void (await ask("hardhat_setBalance", account, toQuantity(wei))),
    stop: async () => {
      await ask("evm_setIntervalMining", 0);
      await server.close();
    },
  };
}
