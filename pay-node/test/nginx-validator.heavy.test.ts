import { deepEqual, equal, ok } from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { describeWithEngines, startNetwork } from "../../network-node/test/lib/network.ts";
import { itWithNginx, startNginx } from "./lib/nginx.ts";

const call = (method: string, ...params: unknown[]) => JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });

describeWithEngines("a validator behind the shipped nginx configuration", () => {
  itWithNginx("answers JSON-RPC, announces blocks by WebSocket, and stores more than 1 MiB", async () => {
    await using stack = new AsyncDisposableStack();
    const network = stack.adopt(await startNetwork(1), (one) => one.stop());
    const { node: url } = stack.use(await startNginx({ node: new URL(`${network.members[0]?.url}`).origin }));
    equal((await (await fetch(`${url}/rpc`, { method: "POST", body: call("eth_chainId") })).json()).result, "0xfb5");

    const socket = stack.adopt(new WebSocket(`${url}/rpc`), (one) => one.close());
    await once(socket, "open");
    socket.send(call("eth_subscribe", "newHeads"));
    await once(socket, "message");
    const announced = once(socket, "message");
    const wallet = network.wallet();
    await wallet.sendTransaction({ to: wallet.address });
    deepEqual(JSON.parse((await announced)[0].data).method, "eth_subscription");

    const body = randomBytes(3 * 2 ** 20);
    const { cid } = await (await fetch(`${url}/storage/v0/objects`, { method: "POST", body })).json();
    ok(body.equals(Buffer.from(await (await fetch(`${url}/storage/ipfs/${cid}`)).arrayBuffer())));
  });
});
