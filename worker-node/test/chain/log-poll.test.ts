import { type Address, approve, type Client, con, createClient, stake } from "@conun/sdk";
import { developmentSigner } from "@conun/sdk/node";
import { expect } from "chai";
import { pino } from "pino";
import { type Anvil, startAnvil } from "../../../test/lib/anvil.ts";
import { loadDeployed } from "../../../test/lib/deployed.ts";
import { RpcService } from "../../../test/lib/rpc/service.ts";
import { LogPoll } from "../../src/chain/log-poll.ts";

describe("a poll for logs", function () {
  this.timeout(60_000);
  let anvil: Anvil;
  let service: RpcService;
  let client: Client;

  before(async () => {
    anvil = await startAnvil();
    const deployment = await loadDeployed(anvil.url);
    service = await RpcService.open(anvil.url);
    client = await createClient({ rpc: service.url, deployment, signer: developmentSigner(0), pollingMs: 20 });
    await approve(client, { spender: deployment.registry, amount: con("9") });
    await anvil.request("anvil_mine", "0x20");
  });
  after(async () => {
    await client?.close();
    await service?.stop();
    await anvil.stop();
  });

  it("takes one request, and tells of each log twice: who reads after the first may ask a node that lags", async () => {
    let touched = 0;
    const logPoll = new LogPoll({
      ...{ client, log: pino({ level: "silent" }), resolvers: [] },
      accounts: () => [client.address as Address],
      onStake: () => void touched++,
    });
    const head = () => client.provider.getBlockNumber();
    const from = await head();
    expect(await logPoll.isNews(from)).to.equal(false);
    await stake(client, { amount: con("1") });
    // Others have read further; that hides nothing.
    const read = await head();
    const before = service.total;
    const told = [await logPoll.isNews(read), await logPoll.isNews(read), await logPoll.isNews(read)];
    expect(told).to.deep.equal([true, true, false]);
    expect(service.total - before).to.equal(3);
    expect(touched).to.equal(1);
    await stake(client, { amount: con("1") });
    expect(await logPoll.isNews(read)).to.equal(true);
  });
});
