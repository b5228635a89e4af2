import { deepEqual, rejects } from "node:assert/strict";
import { type Address, X402_ADDRESSES } from "@conun/contracts";
import { payAddressesOf } from "@conun/contracts/internal";
import { artifactOf, payCode } from "@conun/contracts/internal/deploy";
import { getCreateAddress, Interface, id, toQuantity, Wallet, ZeroAddress, ZeroHash } from "ethers";
import { At, type Chain, startChain } from "../../../../test/contracts/lib/chain.ts";
import { type Channel, type Line, Papers, type Terms } from "../../../../test/lib/pay-papers.ts";

export const DAY = 86_400;
/** Dollars, in their smallest unit, that everybody begins with. */
export const POCKET = 1_000n;

const keyOf = (name: string): Wallet => new Wallet(id(name));
export const [payer, phone, hub] = [keyOf("payer"), keyOf("phone"), keyOf("hub")];
export const [merchant, till, stranger] = [keyOf("merchant"), keyOf("till"), keyOf("stranger")];
export const DOLLAR = getCreateAddress({ from: stranger.address, nonce: 0 }) as Address;

export const CHANNEL: Channel = {
  ...{ payer: payer.address, payerAuthorizer: phone.address, receiver: merchant.address },
  ...{ receiverAuthorizer: hub.address, token: DOLLAR, withdrawDelay: DAY, salt: ZeroHash },
};
export const LINE: Line = {
  hub: hub.address,
  merchant: merchant.address,
  till: till.address,
  token: DOLLAR,
  feeBps: 0,
};
const NOW = Math.floor(Date.now() / 1000);
export const TERMS: Terms = {
  ...{ operator: hub.address, payer: payer.address, receiver: merchant.address, token: DOLLAR, maxAmount: 100n },
  ...{ preApprovalExpiry: NOW + DAY, authorizationExpiry: NOW + 2 * DAY, refundExpiry: NOW + 3 * DAY },
  ...{ minFeeBps: 0, maxFeeBps: 1_000, feeReceiver: ZeroAddress, salt: 0n },
};

const ADDRESSES = { ...X402_ADDRESSES, lines: payAddressesOf({}).lines, dollar: DOLLAR };
const NAMES: Readonly<Record<keyof typeof ADDRESSES, string>> = {
  channels: "BatchSettlement",
  channelCollector3009: "ChannelCollector3009",
  channelCollectorPermit2: "ChannelCollectorPermit2",
  escrow: "AuthCaptureEscrow",
  escrowCollector3009: "EscrowCollector3009",
  escrowCollectorPermit2: "EscrowCollectorPermit2",
  escrowCollectorRefund: "EscrowCollectorRefund",
  exactProxy: "ExactPermit2Proxy",
  permit2: "Permit2Transfers",
  multicall: "ManyCalls",
  lines: "PayLines",
  dollar: "SigningDollar",
};
const ERRORS = Object.values(NAMES).map((name) => new Interface(artifactOf(name).abi));

/** The contracts for payments on a chain inside the process, with the same accounts and addresses on every one. */
export class Bench {
  readonly papers: Papers;
  readonly at: Readonly<Record<keyof typeof NAMES, At>>;
  readonly #chainId: number;
  #chain: Chain | undefined;
  readonly chain: Chain = {
    accounts: [],
    request: (method, ...params) => (this.#chain as Chain).request(method, ...params),
    close: async () => this.#chain?.close(),
  };

  constructor(chainId = 31337) {
    this.#chainId = chainId;
    this.papers = new Papers(chainId, DOLLAR);
    const keys = Object.keys(NAMES) as (keyof typeof NAMES)[];
    const all = keys.map((key) => [key, new At(this.chain, ADDRESSES[key], artifactOf(NAMES[key]).abi, ERRORS)]);
    this.at = Object.fromEntries(all);
  }

  async start(): Promise<this> {
    this.#chain = await startChain({ chainId: this.#chainId, accounts: 1 });
    const { request } = this.chain;
    const accounts = [stranger, payer, phone, hub, merchant, till].map(({ address }) => address);
    for (const [address, code] of Object.entries(payCode())) await request("hardhat_setCode", address, code);
    for (const account of accounts) {
      await request("hardhat_impersonateAccount", account);
      await request("hardhat_setBalance", account, toQuantity(10n ** 20n));
    }
    await request("eth_sendTransaction", { from: stranger.address, data: artifactOf(NAMES.dollar).bytecode });
    for (const account of accounts) await this.at.dollar.send(account, "mint", account, POCKET);
    return this;
  }

  /** The time of the next block. */
  next = (time: number | bigint): Promise<void> => this.chain.request("evm_setNextBlockTimestamp", Number(time));

  /** How many dollars these have more than they began with; contracts begin with none. */
  gains = (...holders: readonly (Wallet | At)[]): Promise<bigint[]> =>
    Promise.all(
      holders.map(
        async (one) =>
          (await this.at.dollar.call<bigint>("balanceOf", one.address)) - (one instanceof At ? 0n : POCKET),
      ),
    );

  /** Fills a channel by EIP-3009, through a stranger. */
  deposit(channel: Channel, amount: bigint, salt = 0n) {
    const collector = X402_ADDRESSES.channelCollector3009;
    const data = this.papers.deposit(payer, channel, amount, collector, salt);
    return this.at.channels.send(stranger.address, "deposit", channel, amount, collector, data);
  }

  async cover(line: Line, amount: bigint) {
    const permit = this.papers.permit(hub, ADDRESSES.lines, amount, await this.at.dollar.call("nonces", hub.address));
    return this.at.lines.send(hub.address, "cover", line, amount, permit);
  }

  /** Has a payment held, by EIP-3009. */
  authorize(terms: Terms, amount: bigint) {
    const collector = X402_ADDRESSES.escrowCollector3009;
    const data = this.papers.payment(payer, terms, collector);
    return this.at.escrow.send(hub.address, "authorize", terms, amount, collector, data);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.chain.close();
  }
}

/** A bench for the tests of a `describe`, each of which finds it as `prepare` has left it. */
export function useBench(prepare?: (bench: Bench) => Promise<unknown>): Bench {
  const bench = new Bench();
  let snapshot: string;
  before(async function () {
    this.timeout(120_000);
    await bench.start();
    await prepare?.(bench);
  });
  beforeEach(async () => {
    snapshot = await bench.chain.request("evm_snapshot");
  });
  afterEach(() => bench.chain.request("evm_revert", snapshot));
  after(() => bench.chain.close());
  return bench;
}

export const refuses = (error: string, sent: Promise<unknown>): Promise<void> =>
  rejects(sent, { name: "Refusal", message: error });

/** OpenZeppelin's: `tokens.test.ts` has cases for those that a token causes. */
const OF_LIBRARIES = /^(ECDSA|SafeERC20|Reentrancy|AddressEmptyCode|FailedCall)/;

/**
 * A test for each case, and one that every error of these contracts has a case.
 * @param elsewhere Errors that have none here.
 */
export function itRefuses(
  contracts: readonly At[],
  cases: readonly (readonly [error: string, what: string, act: () => Promise<unknown>])[],
  elsewhere: readonly string[] = [],
): void {
  for (const [error, what, act] of cases) it(`refuses ${what}: ${error}`, () => refuses(error, act()));

  it("has a case for each error", () => {
    const names: string[] = [];
    for (const { abi } of contracts) abi.forEachError(({ name }) => void names.push(name));
    const tested = [...cases.map(([error]) => error), ...elsewhere];
    deepEqual(
      names.filter((name) => !OF_LIBRARIES.test(name) && !tested.includes(name)),
      [],
    );
  });
}
