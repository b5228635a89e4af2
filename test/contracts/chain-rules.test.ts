import { deployWith, measureGas } from "@conun/contracts/deploy";
import { artifactOf, CANCUN_GAS, whyUnfit, withRoles } from "@conun/contracts/internal/deploy";
import { expect } from "chai";
import { BrowserProvider, ContractFactory } from "ethers";
import { play, prepare } from "../../bench/dispute/play.ts";
import { setDisputeStage } from "../../bench/dispute/stage.ts";
import { checkDeployment } from "../../scripts/contracts/check.ts";
import { moveGasOf, type ResolverGas } from "../../sdk/src/dispute/game/cost.ts";
import { HARDFORKS } from "../lib/hardfork.ts";
import { type Chain, startChain } from "./lib/chain.ts";
import { LOCAL, setStageOn } from "./lib/stage.ts";

const providerOf = (chain: Chain) => ({
  request: ({ method, params }: { method: string; params?: readonly unknown[] | object }) =>
    chain.request<unknown>(method, ...((params ?? []) as readonly unknown[])),
});

describe("the rules of a chain", function () {
  this.timeout(120_000);
  const chains: Chain[] = [];
  const kept = (chain: Chain): Chain => {
    chains.push(chain);
    return chain;
  };
  afterEach(() => Promise.all(chains.splice(0).map((chain) => chain.close())));

  it("are measured: the prices of a word and of a byte", async () => {
    const prices = [];
    for (const hardfork of HARDFORKS) {
      const { newWord, dataByte } = await measureGas(providerOf(kept(await startChain({ hardfork }))));
      prices.push([hardfork, newWord, dataByte]);
    }
    expect(prices).to.deep.equal([
      ["cancun", 22_100, 16],
      ["osaka", 22_100, 40],
      ["amsterdam", 102_920, 64],
    ]);
  });

  for (const hardfork of ["osaka", "amsterdam"] as const) {
    it(`${hardfork}: no move takes more than the game pays for, or than the SDK expects`, async () => {
      const stage = await setDisputeStage({ hardfork, plain: true });
      kept(stage.chain);
      await prepare(stage);
      const gas = (await stage.game.call<{ toObject(): ResolverGas }>("gasParameters")).toObject();
      const expected = moveGasOf(gas);
      const most: Readonly<Record<string, bigint>> = { ...expected, ...gas, pickAndProve: expected.prove };
      const moves = await play(stage, true);
      for (const [name, used] of moves) expect(used, name).to.be.at.most(Number(most[name]));
      const defence = moves.filter(([name]) => name === "open" || name === "divide");
      expect(defence.reduce((sum, [, used]) => sum + used, 0)).to.be.below(Number(gas.defence));
    });
  }

  it("are compared with those that a game was deployed for", async () => {
    const chain = kept(await startChain({ hardfork: "osaka" }));
    const provider = new BrowserProvider(providerOf(chain));
    const { deployment } = await setStageOn(chain, { ...LOCAL, gasParameters: CANCUN_GAS });
    const { differences } = await checkDeployment(provider, deployment, withRoles(LOCAL, deployment.deployer));
    provider.destroy();
    expect(differences).to.deep.equal([
      { what: "gas parameter defence by the chain's rules", expected: "at least 971760", found: "930000" },
      { what: "gas parameter divide by the chain's rules", expected: "at least 113280", found: "104000" },
      { what: "gas parameter dataByte by the chain's rules", expected: "at least 40", found: "16" },
    ]);
  });

  it("are those of cancun for a game that is deployed with the three arguments that releases took", async () => {
    const chain = kept(await startChain());
    const { market, machine } = await deployWith(providerOf(chain));
    const runner = new BrowserProvider(providerOf(chain));
    const { abi, bytecode } = artifactOf("DisputeGame");
    const factory = new ContractFactory(abi, bytecode, await runner.getSigner());
    const game = await factory.deploy(market, machine, LOCAL.gameParameters);
    const gas = await (await game.waitForDeployment()).getFunction("gasParameters")();
    runner.destroy();
    expect(gas.toObject()).to.deep.equal(
      Object.fromEntries(Object.entries(CANCUN_GAS).map(([key, value]) => [key, BigInt(value)])),
    );
  });

  it("of Arbitrum are refused before anything is sent, by its id or by its precompile", async () => {
    const one = kept(await startChain({ chainId: 42161 }));
    const refusal = await deployWith(providerOf(one)).then(String, (error: Error) => error.message);
    expect(refusal).to.match(/^Chain 42161 runs by Arbitrum's rules: .*Lotteries and audits/);
    expect(Number(await one.request("eth_blockNumber"))).to.equal(0);
    const other = kept(await startChain({ chainId: 660279 }));
    expect(await whyUnfit(providerOf(other))).to.equal(undefined);
    await other.request("hardhat_setCode", `0x${"64".padStart(40, "0")}`, "0xfe");
    expect(await whyUnfit(providerOf(other))).to.include("Arbitrum");
  });
});
