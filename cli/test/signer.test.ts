import { writeFile } from "node:fs/promises";
import { httpProvider } from "@conun/contracts/internal/deploy";
import { exitCode } from "@conun/sdk";
import { developmentSigner } from "@conun/sdk/node";
import { expect } from "chai";
import { loadDeployed } from "../../test/lib/deployed.ts";
import { startSigner, type TestSigner } from "../../test/lib/signer.ts";
import { type Chain, startChain } from "../src/local/anvil.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

const PRIMES = new URL("../../examples/primes/primes.wasm", import.meta.url).pathname;
const [FIRST, SECOND] = [developmentSigner(1), developmentSigner(2)];

describe("an external signer", function () {
  this.timeout(60_000);
  const folder = temporaryFolder();
  let chain: Chain;
  let signer: TestSigner;
  let deployment: string;
  before(async () => {
    [chain, signer] = await Promise.all([startChain(), startSigner([FIRST.privateKey, SECOND.privateKey])]);
    deployment = JSON.stringify(await loadDeployed(chain.rpc));
  });
  after(() => Promise.all([chain?.stop(), signer?.stop()]));

  it("signs what a command sends, in place of a wallet", async () => {
    await writeFile(folder.path("deployment.json"), deployment);
    const network = ["--rpc", chain.rpc, "--deployment", folder.path("deployment.json")];
    const env = { ...folder.env(), CONUN_SIGNER: signer.url, CONUN_WALLET: "" };
    const account = ["--signer-account", SECOND.address];
    const step = ["vm", "verify", PRIMES, "--input", folder.path("deployment.json"), "--step", "20"];
    const ended = await conun([...step, ...network, ...account, "--output", "json"], env);
    expect(ended.code, ended.stderr).to.equal(exitCode.ok);
    const { transaction } = JSON.parse(ended.stdout) as { transaction: string };
    const sent = (await httpProvider(chain.rpc).request({
      method: "eth_getTransactionByHash",
      params: [transaction],
    })) as { from: string };
    expect(sent.from).to.equal(SECOND.address.toLowerCase());
    expect(signer.asked).to.include("eth_signTransaction");

    const shown = await conun(["wallet", "show", ...network, ...account, "--output", "json"], env);
    expect(JSON.parse(shown.stdout)).to.include({ address: SECOND.address });
    const unnamed = await conun(["wallet", "show", ...network], env);
    expect(unnamed.stderr).to.include(FIRST.address).and.include(SECOND.address);
    expect(unnamed.code).to.equal(exitCode.usage);
  });

  it("whoever names a wallet later means no signer, and the other way round; both at once are refused", async () => {
    const wallet = ["--wallet", folder.path("none.json")];
    const file = await conun(["wallet", "show", ...wallet], { ...folder.env(), CONUN_SIGNER: signer.url });
    expect(file.stderr).to.match(/KEYSTORE_MISSING/);
    const both = await conun(["wallet", "show", ...wallet, "--signer", signer.url], folder.env());
    expect(both.stderr).to.match(/both a wallet and a signer/);
    expect(both.code).to.equal(exitCode.usage);
  });
});
