import { coinExchangeAbi, conunTokenAbi } from "@conun/contracts";
import { artifactOf, SUPPLY } from "@conun/contracts/internal/deploy";
import { expect } from "chai";
import { concat, Interface, MaxUint256, Signature, toQuantity, Wallet, ZeroAddress } from "ethers";
import * as fc from "fast-check";
import { At, type Chain, Refusal, startChain } from "./lib/chain.ts";

const HELD = 1_000n;
const PERMIT = {
  Permit: [
    { name: "owner", type: "address" },
    { name: "spender", type: "address" },
    { name: "value", type: "uint256" },
    { name: "nonce", type: "uint256" },
    { name: "deadline", type: "uint256" },
  ],
};
const wallets = [1, 2, 3].map((key) => new Wallet(`0x${`${key}`.repeat(64)}`));
const [ANN, BOB] = wallets.map(({ address }) => address) as [string, string];

describe("CoinExchange", () => {
  let chain: Chain;
  let token: At;
  let exchange: At;
  let start: string;

  /** Gas is free, so that coins move by the exchange alone. */
  async function send(from: string, to: At | undefined, data: string, value = 0n) {
    const request = { from, to: to?.address, data, value: toQuantity(value), gas: "0x400000", gasPrice: "0x0" };
    const hash = await chain.request("eth_sendTransaction", request).catch((error) => {
      throw exchange.refusal("it", error);
    });
    return chain.request<{ contractAddress: string }>("eth_getTransactionReceipt", hash);
  }
  const call = (from: string, at: At, name: string, args: unknown[], value = 0n) =>
    send(from, at, at.abi.encodeFunctionData(name, args), value);
  const refusal = (sent: Promise<unknown>): Promise<string | undefined> =>
    sent.then(
      () => undefined,
      (error) => (error instanceof Refusal ? error.message : Promise.reject(error)),
    );
  const holdings = async (account: string) => ({
    con: await token.call<bigint>("balanceOf", account),
    coins: BigInt(await chain.request<string>("eth_getBalance", account, "latest")),
  });
  async function permit(by: Wallet, value: bigint, deadline = MaxUint256): Promise<unknown[]> {
    const domain = { name: "CONUN", version: "1", chainId: 31337, verifyingContract: token.address };
    const nonce = await token.call("nonces", by.address);
    const message = { owner: by.address, spender: exchange.address, value, nonce, deadline };
    const { v, r, s } = Signature.from(await by.signTypedData(domain, PERMIT, message));
    return [by.address, value, deadline, v, r, s];
  }
  async function reset(): Promise<void> {
    await chain.request("evm_revert", start);
    start = await chain.request("evm_snapshot");
  }

  before(async () => {
    chain = await startChain({ accounts: 1 });
    const founder = chain.accounts[0] as string;
    await chain.request("hardhat_setBalance", founder, toQuantity(SUPPLY));
    const deploy = async (name: string, argument: string, value = 0n): Promise<string> => {
      const { abi, bytecode } = artifactOf(name);
      const data = concat([bytecode, new Interface(abi).encodeDeploy([argument])]);
      return (await send(founder, undefined, data, value)).contractAddress;
    };
    token = new At(chain, await deploy("ConunToken", founder), conunTokenAbi);
    exchange = new At(chain, await deploy("CoinExchange", token.address, SUPPLY), coinExchangeAbi, [token.abi]);
    for (const { address } of wallets) {
      await chain.request("hardhat_impersonateAccount", address);
      await call(founder, token, "transfer", [address, HELD]);
      await call(address, token, "approve", [exchange.address, MaxUint256]);
    }
    start = await chain.request("evm_snapshot");
  });
  beforeEach(reset);
  after(() => chain?.close());

  it("has as much CON inside as there are coins outside, whatever is done", async () => {
    const who = fc.constantFrom(...wallets);
    const kind = fc.constantFrom("toCoins", "permit", "toCon", "payment");
    const step = fc.record({ kind, from: who, other: who, amount: fc.bigInt(0n, HELD + 100n) });
    const seen = new Set<string>();
    const property = fc.property(fc.array(step, { minLength: 12, maxLength: 12 }), async (steps) => {
      await reset();
      const books = new Map(wallets.map(({ address }) => [address, { con: HELD, coins: 0n }]));
      const of = ({ address }: Wallet) => books.get(address) as { con: bigint; coins: bigint };
      for (const { kind, from, other, amount: wanted } of steps) {
        const [gives, gets] =
          kind === "toCoins" || kind === "permit" ? (["con", "coins"] as const) : (["coins", "con"] as const);
        // More coins than there are no node takes.
        const amount = gives === "coins" ? wanted % (of(from).coins + 1n) : wanted;
        if (kind === "toCoins") await call(from.address, token, "approve", [exchange.address, amount]);
        const ways = {
          toCoins: () => call(from.address, exchange, "toCoins", [amount, other.address]),
          permit: async () => call(other.address, exchange, "toCoinsByPermit", await permit(from, amount)),
          toCon: () => call(from.address, exchange, "toCon", [other.address], amount),
          payment: () => send(from.address, exchange, "0x", amount),
        };
        const fits = amount <= of(from)[gives];
        expect(await refusal(ways[kind]())).to.equal(fits ? undefined : "ERC20InsufficientBalance");
        if (amount > 0n) seen.add(`${kind} ${fits}`);
        if (fits) {
          of(from)[gives] -= amount;
          of(kind === "toCoins" || kind === "toCon" ? other : from)[gets] += amount;
        }
        expect(await Promise.all([...books.keys()].map(holdings))).to.deep.equal([...books.values()]);
        const outside = [...books.values()].reduce((sum, { coins }) => sum + coins, 0n);
        expect(await holdings(exchange.address)).to.deep.equal({ con: outside, coins: SUPPLY - outside });
      }
    });
    await fc.assert(property, { numRuns: 10 });
    expect(seen.size, [...seen].join()).to.equal(6);
    expect(await token.call("totalSupply")).to.equal(SUPPLY);
  });

  it("takes a permit once, for its holder and amount, until its deadline: an approval is no order", async () => {
    const bring = (signed: unknown[]) => refusal(call(BOB, exchange, "toCoinsByPermit", signed));
    const signed = await permit(wallets[0] as Wallet, 5n);
    expect(await bring(signed.with(1, 6n))).to.equal("ERC2612InvalidSigner");
    expect(await bring(signed.with(0, BOB))).to.equal("ERC2612InvalidSigner");
    expect(await bring(await permit(wallets[0] as Wallet, 5n, 1n))).to.equal("ERC2612ExpiredSignature");
    expect(await bring(signed)).to.equal(undefined);
    await call(ANN, token, "approve", [exchange.address, MaxUint256]);
    expect(await bring(signed)).to.equal("ERC2612InvalidSigner");
    expect(await holdings(ANN)).to.deep.equal({ con: HELD - 5n, coins: 5n });
  });

  it("sends nothing where it would be lost, and keeps nothing for coins that are refused", async () => {
    await call(ANN, exchange, "toCoins", [5n, ANN]);
    for (const to of [ZeroAddress, exchange.address]) {
      expect(await refusal(call(ANN, exchange, "toCoins", [1n, to]))).to.equal("ReceiverInvalid");
      expect(await refusal(call(ANN, exchange, "toCon", [to], 1n))).to.equal("ReceiverInvalid");
    }
    expect(await refusal(call(ANN, exchange, "toCoins", [1n, token.address]))).to.equal("FailedCall");
    expect(await holdings(ANN)).to.deep.equal({ con: HELD - 5n, coins: 5n });
  });
});
