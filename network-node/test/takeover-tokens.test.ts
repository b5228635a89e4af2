import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { localDollarAbi } from "@conun/contracts/internal";
import { artifactOf } from "@conun/contracts/internal/deploy";
import { type Address, con, NOBODY } from "@conun/sdk";
import { expect } from "chai";
import { concat, dataSlice, id, keccak256, toBeHex } from "ethers";
import { Calls } from "../../sdk/src/testing/calls.ts";
import { type Anvil, startAnvil } from "../../test/lib/anvil.ts";
import type { RpcRequest } from "../../test/lib/rpc/node.ts";
import { verifyTakeover } from "../src/takeover/allot.ts";
import { checkChain } from "../src/takeover/check-chain.ts";
import { type MakeOptions, makeTakeover } from "../src/takeover/make/make.ts";
import { payerOfCoins } from "../src/takeover/plan.ts";
import { providerOf } from "./lib/old-chain.ts";
import { refusalOf } from "./lib/refusal.ts";

const { signal } = new AbortController();
const account = (name: string | number) => dataSlice(id(`${name}`), 12) as Address;
const word = (value: bigint | number | string) => toBeHex(value, 32);
const [ANN, BOB] = [account("ann"), account("bob")];

/** Code that tells its decimals, the word in slot 3 as its supply, and as balances a multiple of Vyper's mapping at slot 7. */
function codeOf(decimals: number, multiple: number): string {
  const answer = "0x5f5260205ff3";
  return concat([
    "0x36602414602d57", // with an argument: to the balance
    ...["0x5f3560e01c63313ce56714602457", "0x600354", answer], // decimals(), else the supply
    "0x000000000000",
    ...["0x5b60", toBeHex(decimals), answer],
    ...["0x5b60075f5260043560205260405f205460", toBeHex(multiple), "0x02", answer],
  ]);
}

/** A service before a node, which refuses what `refuse` has a message for. */
async function serviceBefore(node: Anvil, refuse: (request: RpcRequest) => string | undefined) {
  const server = createServer(async (request, response) => {
    const asked = (await json(request)) as RpcRequest;
    const message = refuse(asked);
    const said = message
      ? { error: { code: -32000, message } }
      : { result: await node.request(asked.method, ...asked.params) };
    response.end(JSON.stringify({ jsonrpc: "2.0", id: asked.id, ...said }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const rpc = [`http://127.0.0.1:${(server.address() as AddressInfo).port}`];
  return { rpc, [Symbol.dispose]: () => void server.close().closeAllConnections() };
}

describe("taking over other tokens", function () {
  this.timeout(120_000);
  let node: Anvil;
  let minter: string;
  const make = (token: Address, more: Partial<MakeOptions> = {}) =>
    makeTakeover({ rpc: [node.url], token, signal, ...more });
  const unfit = (token: Address, more: Partial<MakeOptions> = {}) => refusalOf("TOKEN_UNFIT", () => make(token, more));
  const place = async (code: string, words: readonly (readonly [string, bigint])[] = []): Promise<Address> => {
    const token = account(`${await node.request("eth_blockNumber")}`);
    await node.request("anvil_setCode", token, code);
    for (const [slot, value] of words) await node.request("anvil_setStorageAt", token, slot, word(value));
    await node.request("evm_mine");
    return token;
  };
  /** A token of six decimals. */
  const dollar = async () => {
    const token = await place(artifactOf("LocalDollar").deployedBytecode as string);
    return new Calls(providerOf(node.url), token, localDollarAbi);
  };
  /** One that tells of nothing by events. */
  const silent = (decimals: number, multiple: number, holders: readonly Address[]) =>
    place(codeOf(decimals, multiple), [
      [word(3), con(holders.length)],
      ...holders.map((holder) => [keccak256(concat([word(7), word(holder)])), con(1)] as const),
    ]);

  before(async () => {
    node = await startAnvil("--slots-in-an-epoch", "0");
    [minter] = (await node.request("eth_accounts")) as [string];
  });
  after(() => node?.stop());

  it("scales six decimals, takes the block that is named, and leaves out who has nothing", async () => {
    const token = await dollar();
    await token.send(minter, "mint", minter, 7_500_000);
    await token.send(minter, "transfer", ANN, 5_000_000);
    await token.send(minter, "transfer", BOB, 2_500_000);
    const block = Number(await node.request("eth_blockNumber"));
    await token.send(minter, "mint", BOB, 1);
    const { file, takeover } = await make(token.address, { block, holders: [minter as Address] });
    expect(takeover.shares).to.have.deep.members([
      { to: ANN, amount: con(5) },
      { to: BOB, amount: con("2.5") },
    ]);
    expect([takeover.block.number, takeover.supply]).to.deep.equal([block, con("7.5")]);
    expect(payerOfCoins(takeover, 2).to, "without a pot the largest pays for gas").to.equal(ANN);
    expect(() => payerOfCoins(takeover, 6)).to.throw("No holder has the 6 CON");

    const tenfold = await verifyTakeover({ ...file, decimals: 5 });
    const held = () => checkChain(tenfold, { rpc: [node.url], signal });
    expect(await refusalOf("TAKEOVER_INVALID", held)).to.contain("has 6 decimals, not 5");
  });

  it("finds Vyper's layout, and needs the names of holders whom no event tells", async () => {
    const holders = [NOBODY, ...Array.from({ length: 300 }, (_, index) => account(`holder ${index}`))];
    const token = await silent(18, 1, holders);
    expect(await unfit(token)).to.contain("No holder");
    expect(await unfit(token, { holders: holders.slice(1) })).to.contain("300 CON, and the supply is 301 CON");
    const { file, takeover } = await make(token, { holders });
    expect(file.layout).to.deep.equal({ compiler: "vyper", balances: 7n, supply: 3n });
    expect(await verifyTakeover(file)).to.deep.equal(takeover);
    const receivers = ["0x000000000000000000000000000000000000dead", ...holders.slice(1)];
    expect(takeover.shares.map(({ to }) => to)).to.have.members(receivers);
    const elsewhere = () =>
      checkChain({ ...takeover, layout: { ...file.layout, supply: 4n } }, { rpc: [node.url], signal });
    expect(await refusalOf("TAKEOVER_INVALID", elsewhere)).to.contain("reports amounts that differ");
  });

  it("asks for fewer proofs at once where a service wants that, and stops when it is told to", async () => {
    const holders = Array.from({ length: 60 }, (_, index) => account(`holder ${index}`));
    const token = await silent(18, 1, holders);
    let refused = 0;
    using stingy = await serviceBefore(node, ({ method, params }) =>
      method === "eth_getProof" && (params[1] as unknown[]).length > 50 ? `too many keys (${++refused})` : undefined,
    );
    expect(await make(token, { holders, rpc: stingy.rpc })).to.deep.equal(await make(token, { holders }));
    expect(refused).to.be.above(0);
    const abort = new AbortController();
    const stopped = make(token, {
      holders,
      signal: abort.signal,
      onProgress: (what) => what === "proofs" && abort.abort(),
    });
    expect(await stopped.catch((error: Error) => error.name)).to.equal("AbortError");
  });

  it("asks for an archive to make a file of an old block, and needs none to check one", async () => {
    const { takeover } = await make(await silent(18, 1, [ANN]), { holders: [ANN] });
    const { number: block } = takeover.block;
    await node.request("evm_mine");
    using pruned = await serviceBefore(node, ({ params }) =>
      params.at(-1) === `0x${block.toString(16)}` ? "historical state is not available" : undefined,
    );
    const failed = await make(takeover.token, { block, rpc: pruned.rpc }).catch(({ hint }) => hint);
    expect(failed).to.contain("need an archive node");
    await checkChain(takeover, { rpc: pruned.rpc, signal });
  });

  it("refuses what computes its balances, has too many decimals or tokens, or is no token", async () => {
    expect(await unfit(await silent(18, 2, [ANN]), { holders: [ANN] })).to.contain("as rebasing ones do");
    expect(await unfit(await silent(24, 1, [ANN]))).to.contain("24 decimals");
    const token = await dollar();
    await token.send(minter, "mint", ANN, 5n * 10n ** 15n + 1n);
    expect(await unfit(token.address)).to.contain("5000000000.000001 CON");
    expect(await unfit(ANN)).to.contain("is not an ERC-20");
    expect(await unfit(await place("0x5f5ffd"))).to.contain("is not an ERC-20");
    expect(await refusalOf("ARGUMENT_INVALID", () => make(token.address, { block: 10 ** 6 }))).to.contain("no block");
  });
});
