import {
  artifactOf,
  type FoundingCall as Call,
  type Lock,
  listOf,
  type TakeoverPlan,
  takeoverCalls,
} from "@conun/contracts/internal/deploy";
import { type Address, con } from "@conun/sdk";
import { vestedAt } from "@conun/sdk/economy";
import { expect } from "chai";
import { Contract, ContractFactory, dataSlice, id, JsonRpcProvider, type JsonRpcSigner } from "ethers";
import { type Anvil, startAnvil } from "../lib/anvil.ts";

const account = (name: string) => dataSlice(id(name), 12) as Address;
const [ANN, BOB, MEMBERS] = [account("ann"), account("bob"), account("members")];
const START = 4_000_000_000n;
const EVENLY: Lock = { total: con(1000), released: con(100), start: START, duration: 1000n, steps: 0n };
const IN_STEPS: Lock = { total: con(40), released: 0n, start: START, duration: 1000n, steps: 4n };
const AT_ONCE: Lock = { total: con(7), released: 0n, start: START + 600n, duration: 0n, steps: 0n };

/** More gifts, and more locks, than one call takes. */
const PLAN: TakeoverPlan = {
  origin: id("a block"),
  supply: con(510 + 200 * 40 + 900 + 40 + 7 + 3 + 2),
  shares: [
    ...Array.from({ length: 510 }, (_, index) => ({ to: account(`holder ${index}`), amount: con(1) })),
    ...Array.from({ length: 200 }, (_, index) => ({ to: account(`buyer ${index}`), lock: IN_STEPS })),
    ...[EVENLY, IN_STEPS, AT_ONCE].map((lock) => ({ to: ANN, lock })),
    { to: "members", amount: con(3) },
  ],
  coins: [{ to: BOB, amount: con(2) }],
};

describe("the contract Takeover", function () {
  this.timeout(120_000);
  let node: Anvil;
  let provider: JsonRpcProvider;
  let founder: JsonRpcSigner;
  let stranger: JsonRpcSigner;
  let at: Parameters<typeof takeoverCalls>[1];
  let takeover: Contract;
  let token: Contract;
  const conOf = (holder: string): Promise<bigint> => token.getFunction("balanceOf")(holder);
  const errorOf = (from: JsonRpcSigner, data: string): Promise<string | undefined> =>
    from.call({ to: at.takeover, data }).then(
      () => undefined,
      (error: { data: string }) => takeover.interface.parseError(error.data)?.name,
    );
  const send = async (from: JsonRpcSigner, { gas, ...call }: Call) => {
    expect(Number(gas)).to.be.at.most(2 ** 24);
    await (await from.sendTransaction({ ...call, gasLimit: gas })).wait();
  };

  before(async () => {
    node = await startAnvil("--hardfork", "osaka");
    provider = new JsonRpcProvider(node.url, undefined, { cacheTimeout: -1, pollingInterval: 50 });
    [founder, stranger] = [await provider.getSigner(0), await provider.getSigner(1)];
    const deploy = async (name: string, ...args: unknown[]): Promise<Contract> => {
      const { abi, bytecode } = artifactOf(name);
      const made = await (await new ContractFactory(abi, bytecode, founder).deploy(...args)).waitForDeployment();
      return new Contract(made.target, abi, stranger);
    };
    const parties = { deployer: founder.address as Address, members: MEMBERS };
    takeover = await deploy("Takeover", PLAN.origin, PLAN.supply, listOf(PLAN, parties).first);
    token = await deploy("ConunToken", takeover.target);
    const exchange = (await deploy("CoinExchange", token.target, { value: PLAN.supply })).target as Address;
    at = { ...parties, exchange, takeover: takeover.target as Address, token: token.target as Address };
  });
  after(async () => {
    provider?.destroy();
    await node?.stop();
  });

  it("gives out its list and no other, once and in order, with the gas that is planned", async () => {
    const [begin, first, second, ...rest] = takeoverCalls(PLAN, at) as [Call, Call, Call, ...Call[]];
    expect(await errorOf(founder, first.data), "before it knows the token").to.equal("NotNextOnList");
    expect(await errorOf(stranger, begin.data)).to.equal("CannotBegin");
    await send(founder, begin);
    expect(await errorOf(founder, begin.data)).to.equal("CannotBegin");
    const other = first.data.replace(account("holder 3").slice(2), BOB.slice(2));
    for (const data of [other, second.data]) expect(await errorOf(founder, data)).to.equal("NotNextOnList");
    await send(stranger, first);
    expect(await errorOf(founder, first.data)).to.equal("NotNextOnList");
    for (const call of [second, ...rest]) await send(founder, call);

    const holders = [account("holder 0"), account("holder 509"), MEMBERS, at.exchange, at.deployer, at.takeover];
    expect(await Promise.all(holders.map(conOf))).to.deep.equal([1, 1, 3, 2, 0, 8947].map(con));
    expect(await token.getFunction("totalSupply")()).to.equal(PLAN.supply);
    expect(await provider.getBalance(BOB)).to.equal(con(2));
  });

  it("releases by the calendars of vaults, to the holder, whoever asks", async () => {
    const hadBy = ({ total, released, start, duration, steps }: Lock, time: bigint): bigint => {
      const calendar = { total, start: Number(start), end: Number(start + duration), steps: Number(steps) };
      const vested = vestedAt(calendar, Number(time));
      return vested > released ? vested - released : 0n;
    };
    for (const time of [-1n, 50n, 249n, 250n, 599n, 600n, 999n, 1000n, 5000n].map((passed) => START + passed)) {
      await node.request("evm_setNextBlockTimestamp", Number(time));
      await (await takeover.getFunction("release")(ANN, { gasLimit: 300_000 })).wait();
      expect(await conOf(ANN), `${time}`).to.equal(hadBy(EVENLY, time) + hadBy(IN_STEPS, time) + hadBy(AT_ONCE, time));
    }
    expect([await conOf(ANN), await conOf(at.takeover)]).to.deep.equal([con(947), con(8000)]);
  });
});
