import { equal, rejects, throws } from "node:assert/strict";
import { type Client, con, createClient } from "@conun/sdk";
import { collectTakings, tokenContract } from "@conun/sdk/pay";
import { channelsContract, linesContract } from "../../../sdk/src/pay/chain.ts";
import { decodePayment } from "../../../sdk/src/pay/codes/codes.ts";
import { asAnvil } from "../../../test/lib/anvil.ts";
import { itWithAnvil, startDevelopmentNode } from "../../../test/lib/chosen-node.ts";
import { altered } from "./forge.ts";
import { COVER, net, useScene } from "./scene.ts";

const OTHER_CHAIN = 31338;

describe("what was signed for one place is worth nothing in another", function () {
  this.timeout(120_000);
  const scene = useScene();

  it("a payment on another channel", async () => {
    const [payer, victim, shop] = await Promise.all([scene.customer("20"), scene.customer("20"), scene.shop()]);
    const { code } = await payer.purse.sign(await shop.till.order({ amount: con("5") }));
    await rejects(shop.till.take(altered.payment(code, { channel: victim.purse.id })), { code: "PAY_DENIED" });
    await shop.till.take(code);

    // Nor can the hub claim it there, or more than it says here.
    const { ceiling, signature } = decodePayment(code);
    const claim = (channel: unknown, total: bigint) =>
      channelsContract(scene.owner.client).write("claim", [[[[channel, ceiling], signature, total]]]);
    await scene.hub.stop();
    await rejects(claim(victim.purse.channel, ceiling), { message: /InvalidSignature/ });
    await rejects(claim(payer.purse.channel, ceiling + 1n), { message: /ClaimExceedsCeiling/ });

    await scene.restartHub();
    await scene.hub.settle();
    await scene.expectPaid(shop, net("5"));
    equal(await payer.purse.close(), con("15"));
    equal(await victim.purse.close(), con("20"));
  });

  it("a guarantee on another line, or a second time on its own", async () => {
    const [{ purse }, shop, other] = await Promise.all([scene.customer("20"), scene.shop(), scene.shop()]);
    const { guarantee } = await scene.buy(purse, shop.till, "5");
    const { id } = await other.till.order({ amount: con("5") });
    await rejects(other.till.take(guarantee), { code: "PAY_ORDER_FOREIGN" });
    await rejects(other.till.take(altered.guarantee(guarantee, { order: id })), { code: "PAY_GUARANTEE_INVALID" });
    const takings = (await shop.till.exportTakings()) ?? "";
    const moved = altered.takings(takings, other.till.line);
    await rejects(collectTakings(scene.stranger, moved), { message: /GuaranteeInvalid/ });

    equal(await collectTakings(scene.stranger, takings), net("5"));
    await scene.hub.settle();
    equal(await collectTakings(scene.stranger, takings), 0n);
    await scene.expectPaid(shop, net("5"));
    await scene.expectPaid(other, 0n);
  });

  itWithAnvil("an order, a payment and a guarantee on a chain that has split off", async () => {
    const [{ purse }, shop] = await Promise.all([scene.customer("20"), scene.shop()]);
    const order = await shop.till.order({ amount: con("5") });
    throws(() => purse.review(altered.order(order.code, { chainId: OTHER_CHAIN })), { code: "PAY_ORDER_FOREIGN" });
    const { code } = await purse.sign(order);
    await shop.till.take(code);

    await using all = new AsyncDisposableStack();
    const node = all.adopt(await startDevelopmentNode({ chainId: OTHER_CHAIN }), (one) => one.stop());
    await node.request("anvil_loadState", await asAnvil(scene.chain.node).save());
    const deployment = { ...scene.chain.deployment, chainId: OTHER_CHAIN };
    const connection = { rpc: node.url, deployment, signer: scene.owner.wallet, pollingMs: 30 };
    const hub: Client = all.adopt(await createClient(connection), (one) => one.close());
    // The same line has cover there too.
    const token = tokenContract(hub, deployment.token);
    await token.write("approve", [linesContract(hub).address, COVER]);
    await linesContract(hub).write("cover", [shop.till.line, COVER, "0x"]);

    const takings = (await shop.till.exportTakings()) ?? "";
    await rejects(collectTakings(hub, takings), { code: "DEPLOYMENT_MISMATCH" });
    const moved = altered.takings(takings, { chainId: OTHER_CHAIN });
    await rejects(collectTakings(hub, moved), { message: /GuaranteeInvalid/ });
    const { ceiling, signature } = decodePayment(code);
    const claim = channelsContract(hub).write("claim", [[[[purse.channel, ceiling], signature, ceiling]]]);
    await rejects(claim, { code: "PAY_REVERTED" });
    equal((await token.read("balanceOf", [shop.merchant]))[0], 0n);

    await scene.hub.settle();
    await scene.expectPaid(shop, net("5"));
  });
});
