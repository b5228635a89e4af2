import { type Address, type Client, ConunError } from "@conun/sdk";
import type { Takeover } from "./allot.ts";
import { ChainAt, headerOf } from "./make/chain.ts";
import { type OldChain, withChain } from "./make/connect.ts";
import { askToken, keepsAt } from "./make/token.ts";
import { decodeHeader, type Header } from "./proof/header.ts";
import { ProvenState, unproved } from "./proof/state.ts";
import { Preimages } from "./proof/trie.ts";

/**
 * Verifies what no file can prove: that the block is the chain's, and that the slots are those of the token's balances and supply.
 * Throws `TAKEOVER_INVALID`, `CHAIN_*`.
 */
export function checkChain(takeover: Takeover, chain: OldChain): Promise<void> {
  const { chainId, block, token } = takeover;
  return withChain(chain, token, async (client) => {
    if (client.chainId !== chainId)
      throw unproved(`The file is of chain ${chainId}, chain ${client.chainId} answered.`);
    const header = await headerOf(client, block.number);
    if (header === undefined || decodeHeader(header).hash !== block.hash) {
      throw unproved(`The chain has no block ${block.number} with the hash ${block.hash}.`);
    }
    await checkLayout(client, takeover, block).catch(async (error: unknown) => {
      if (!(error instanceof ConunError && error.code.startsWith("CHAIN_"))) throw error;
      // The node has forgotten that state. Where a token keeps what, it tells at any block.
      await checkLayout(client, takeover, decodeHeader((await headerOf(client, "latest")) as string));
    });
  });
}

async function checkLayout(client: Client, { token, decimals, layout, balances }: Takeover, block: Header) {
  const chain = new ChainAt(client, block.number);
  const state = new ProvenState(block.stateRoot, new Preimages(), chain);
  const largest = Object.entries(balances).sort(([, a], [, b]) => Number(b - a));
  const holders = largest.map(([holder]) => holder as Address);
  const told = await askToken(chain, token, holders);
  if (told.decimals !== decimals) throw unproved(`The token has ${told.decimals} decimals, not ${decimals}.`);
  if (told.supply !== (await state.word(token, layout.supply)) || !(await keepsAt(state, told, layout))) {
    throw unproved(`At block ${block.number} the token reports amounts that differ from the file's slots.`);
  }
}
