import { expect } from "chai";
import { type Signer, Wallet } from "ethers";
import { type SignerHabits, startSigner, type TestSigner } from "../../test/lib/signer.ts";
import { type Address, Conun, con, createTransactionManager, getBalance, signPermit, transfer } from "../src/index.ts";
import { connectExternalSigner } from "../src/node/index.ts";
import { Bench } from "./support/bench.ts";
import { KEYS } from "./support/keys.ts";

const SOMEBODY = new Wallet(KEYS[6]).address as Address;
const codeOf = (work: Promise<unknown>) =>
  work.then(
    () => "done",
    (error: { code: string }) => error.code,
  );

describe("external signers", function () {
  this.timeout(120_000);
  let bench: Bench;
  const signers: TestSigner[] = [];
  before(async () => {
    bench = await Bench.start();
  });
  after(async () => {
    await bench?.stop();
  });
  afterEach(async () => {
    await Promise.all(signers.splice(0).map((signer) => signer.stop()));
  });

  const start = async (habits: SignerHabits, keys: readonly string[] = [KEYS[0]]) => {
    const signer = await startSigner(keys, { rpc: bench.anvil.url, ...habits });
    signers.push(signer);
    return signer;
  };
  const connect = async (url: string, account?: Address) =>
    Conun.connect({
      rpc: bench.anvil.url,
      deployment: bench.deployment,
      signer: await connectExternalSigner(url, { account }),
    });

  for (const [dialect, methods] of [
    ["web3signer", ["eth_signTypedData", "eth_signTransaction"]],
    ["clef", ["account_signTypedData", "account_signTransaction"]],
    ["sends", ["eth_signTypedData_v4", "eth_sendTransaction"]],
  ] as const) {
    it(`${dialect}: signs a permit and sends a transaction with it`, async () => {
      const signer = await start({ dialect });
      await using conun = await connect(signer.url);
      const amount = con("1");
      const before = await getBalance(conun.client, { address: SOMEBODY });
      await transfer(conun.client, { to: SOMEBODY, amount });
      expect(await getBalance(conun.client, { address: SOMEBODY })).to.equal(before + amount);
      const permit = await signPermit(conun.client, { spender: bench.deployment.market, amount });
      expect(permit.r).to.match(/^0x[0-9a-f]{64}$/);
      expect(signer.asked).to.include.members(methods);
    });
  }

  it("has permits signed by Web3Signer whatever node is behind it, and says why one is refused", async () => {
    const alchemy = (method: string) => ({ code: -32600, message: `Unsupported method: ${method}.` });
    const nothing = () => ({ code: -32000, message: "Failed to connect to downstream node" });
    const permit = { spender: SOMEBODY, amount: 1n };
    for (const unknown of [alchemy, nothing]) {
      const signer = await start({ unknown });
      await using conun = await connect(signer.url);
      await signPermit(conun.client, permit);
      expect(signer.asked).to.include("eth_signTypedData");
      await using keyless = await connect(signer.url, SOMEBODY);
      const error = await signPermit(keyless.client, permit).catch((thrown: unknown) => thrown);
      expect(error).to.include({ code: "SIGNER_REFUSED" });
      expect(String(error)).to.include("eth_signTypedData with: no key for account");
    }
    const sender = await start({ dialect: "sends", unknown: alchemy });
    await using conun = await connect(sender.url);
    await transfer(conun.client, { to: SOMEBODY, amount: 1n });
    expect(sender.asked).to.include("eth_sendTransaction");
  });

  it("believes no signer that changes a transaction, or signs with another key", async () => {
    const changed = await start({ change: (transaction) => ({ ...transaction, value: "0x1" }) });
    await using one = await connect(changed.url);
    const error = await transfer(one.client, { to: SOMEBODY, amount: 1n }).catch((thrown: unknown) => thrown);
    expect(error).to.include({ code: "SIGNATURE_WRONG", exitCode: 10 });
    expect(String(error)).to.match(/differs in value/);

    const mixed = await start({ mixesUp: true }, [KEYS[0], KEYS[1]]);
    await using two = await connect(mixed.url, new Wallet(KEYS[0]).address as Address);
    expect(await codeOf(transfer(two.client, { to: SOMEBODY, amount: 1n }))).to.equal("SIGNATURE_WRONG");
    expect(await codeOf(signPermit(two.client, { spender: SOMEBODY, amount: 1n }))).to.equal("SIGNATURE_WRONG");

    const sender = await start({ dialect: "sends", change: (transaction) => ({ ...transaction, data: "0x" }) });
    await using three = await connect(sender.url);
    expect(await codeOf(transfer(three.client, { to: SOMEBODY, amount: 1n }))).to.equal("SIGNATURE_WRONG");
  });

  it("sends nothing twice where a signer has sent, and does not say so", async () => {
    const signer = await start({ dialect: "sends", hangsUpOn: "eth_sendTransaction" });
    await using conun = await connect(signer.url);
    const { provider, deployment, signer: own } = conun.client;
    const { chainId } = deployment;
    const manager = await createTransactionManager({ provider, signer: own as Signer, chainId, pollMs: 50 });
    const before = await provider.getBalance(SOMEBODY);
    const send = () => manager.send({ kind: "gift", to: SOMEBODY, data: "0x", value: 1n }, { ref: "gift" });
    expect(await codeOf(send())).to.equal("SIGNER_REFUSED");
    expect(await codeOf(send())).to.equal("TX_DROPPED");
    expect(signer.asked.filter((method) => method === "eth_sendTransaction")).to.have.length(1);
    expect(await provider.getBalance(SOMEBODY)).to.equal(before + 1n);
  });

  it("says what is wrong with a signer: several accounts, none, no answer, a refusal", async () => {
    const several = await start({}, [KEYS[0], KEYS[1]]);
    expect(await codeOf(connectExternalSigner(several.url))).to.equal("ARGUMENT_INVALID");
    expect(await codeOf(connectExternalSigner((await start({}, [])).url))).to.equal("SIGNER_REFUSED");
    expect(await codeOf(connectExternalSigner("http://127.0.0.1:9"))).to.equal("SIGNER_REFUSED");
    await using conun = await connect((await start({ declines: true })).url);
    expect(await codeOf(transfer(conun.client, { to: SOMEBODY, amount: 1n }))).to.equal("WALLET_DECLINED");
  });
});
