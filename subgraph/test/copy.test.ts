import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Deployment } from "@conun/contracts";
import { deployments } from "@conun/contracts/internal";
import { expect } from "chai";
import { parse, stringify } from "yaml";
import { copySubgraph } from "../node/copy.ts";
import { SubgraphError } from "../node/errors.ts";
import { networksOf } from "../node/networks.ts";

const address = (byte: string) => `0x${byte.repeat(20)}` as const;
const deployment: Deployment = {
  ...{ chainId: 31337, block: 7, deployer: address("01"), token: address("02"), seed: address("03") },
  ...{ timelock: address("04"), registry: address("05"), annex: address("06"), market: address("07") },
};

describe("copy of a subgraph", () => {
  let folder = "";
  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "conun-subgraph-test-"));
  });
  after(() => rm(folder, { recursive: true, force: true }));

  const source = (name: string) => ({ name, network: "any", source: { abi: name, address: "0x", startBlock: 0 } });
  const copy = async (manifest: unknown) => {
    const build = join(folder, "build");
    await mkdir(build, { recursive: true });
    await writeFile(join(build, "subgraph.yaml"), stringify(manifest));
    const path = await copySubgraph({ build, folder: join(folder, "copy"), deployment, network: "here" });
    return parse(await readFile(path, "utf8")) as unknown;
  };

  it("follows the deployment's contracts on its chain, from its first block on", async () => {
    const names = ["ConunToken", "ConunTimelock", "WorkerRegistry", "JobMarket"];
    const game = { name: "DisputeGame", network: "any", source: { abi: "DisputeGame" } };
    const file = { name: "JobManifest", kind: "file/ipfs" };
    const at = (name: string, address: string) => ({
      ...{ name, network: "here" },
      source: { abi: name, address, startBlock: 7 },
    });
    expect(await copy({ dataSources: names.map(source), templates: [game, file], specVersion: "1" })).to.deep.equal({
      dataSources: [
        at("ConunToken", deployment.token),
        at("ConunTimelock", deployment.timelock),
        at("WorkerRegistry", deployment.registry),
        at("JobMarket", deployment.market),
      ],
      templates: [{ ...game, network: "here" }, file],
      specVersion: "1",
    });
  });

  it("says what it cannot place, and when nothing is built", async () => {
    const failure = async (work: Promise<unknown>) => {
      const error = await work.catch((thrown: unknown) => thrown);
      expect(error).to.be.instanceOf(SubgraphError);
      return (error as SubgraphError).message;
    };
    expect(await failure(copy({ dataSources: [source("Other")] }))).to.match(/Other/);
    const nothing = { build: join(folder, "none"), folder: join(folder, "copy"), deployment, network: "here" };
    expect(await failure(copySubgraph(nothing))).to.match(/no built subgraph/);
  });

  it("networks.json has the same addresses, for `graph`", async () => {
    const networks = networksOf([deployment]);
    expect(networks.local?.JobMarket).to.deep.equal({ address: deployment.market, startBlock: 7 });
    expect(networks.local?.TokenSale?.address, "where nothing happens").to.equal(address("00"));
    const written = JSON.parse(await readFile(new URL("../networks.json", import.meta.url), "utf8")) as unknown;
    expect(written, "`pnpm subgraph:networks` brings it up to date").to.deep.equal(networksOf(deployments.values()));
  });
});
