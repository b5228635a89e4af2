import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { connect } from "node:net";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { listen } from "@conun/cli-kit/internal";
import { expect } from "chai";
import { concat, parseEther, Transaction, Wallet, zeroPadBytes } from "ethers";
import WebSocket from "ws";
import { until } from "../../../test/lib/until.ts";
import { askComet, FOLLOWERS } from "../../src/engines/cometbft.ts";
import { dataPath } from "../../src/folder/folder.ts";
import { portsOf } from "../../src/folder/settings.ts";
import { startGateway } from "../../src/gateway/gateway.ts";
import { LIMITS } from "../../src/gateway/limits.ts";
import { ask, bulky, call, LOG_A_MIB, LOOP, send, sign, startStrangerGeth } from "./load.ts";
import { membersHere, type TestNetwork } from "./network.ts";

const MIB = 2 ** 20;
/** A client behind a proxy on this machine. */
const as = (address: string) => ({ headers: { "x-forwarded-for": address } });

/** The limits of a validator's three ports, on a network of one that the calling file has started. */
export function describeBounds(started: () => TestNetwork): void {
  describe("its limits", () => {
    let stack: AsyncDisposableStack;
    let [network, member, folder, rpc, chainId] = [];
    before(() => {
      network = started();
      [member] = network.members;
      folder = member.folder;
      [rpc, chainId] = [`${member.url}/rpc`, folder.genesis.deployment.chainId];
    });
    beforeEach(() => {
      stack = new AsyncDisposableStack();
    });
    afterEach(() => stack.disposeAsync());

    const funded = async () => {
      const wallet = Wallet.createRandom();
      await (await network.wallet().sendTransaction({ to: wallet.address, value: parseEther("2") })).wait();
      return wallet;
    };
    const mined = (hash) =>
      until("it is mined", async () => (await network.provider().getTransactionReceipt(hash)) ?? false);
    const askGeth = (method, ...params) => member.chain.current.rpc.ask(method, ...params);
    /** Another front for the same chain, with servers of the test on the ports of its parts. */
    const frontFor = async (parts, more = {}) => {
      const settings = { ...folder.settings, port: (await membersHere(1))[0].port };
      for (const [name, handler] of Object.entries(parts)) {
        stack.defer((await listen(createServer(handler), portsOf(settings)[name], "127.0.0.1")).stop);
      }
      const index = () => `http://127.0.0.1:${portsOf(settings).index}/`;
      const front = await startGateway({ ...member, folder: { ...folder, settings }, index, ...more });
      stack.defer(front.stop);
      return front.url;
    };

    it("give a simulation the gas of one transaction, also with overrides", async () => {
      const data = "0x5a5f5260205ff3"; // returns the gas that is left
      const to = Wallet.createRandom().address;
      const answers = await ask(rpc, [
        call("eth_call", { data, gas: "0x2faf080" }),
        call("eth_call", { to }, "latest", { [to]: { code: data } }, { gasLimit: "0xffffffffff" }),
        call("eth_estimateGas", { data: LOOP }),
      ]);
      for (const { result } of answers.slice(0, 2)) expect(Number(result)).to.be.within(16e6, LIMITS.callGas);
      expect(answers[2].error.message).to.contain(String(LIMITS.callGas));
    });

    it("cut a batch off at the response size, and name the limit", async () => {
      const answers = await ask(rpc, Array(18).fill(call("eth_call", { data: "0x621000005ffd" })), as("192.0.2.10"));
      expect(answers.filter(({ error }) => error.data?.length > 2 * MIB)).to.have.length(15);
      expect(answers.filter(({ error }) => /response size is limited/.test(error.message))).to.have.length(3);
      const deep = `{"method":"eth_call","params":${"[".repeat(500_000)}${"]".repeat(500_000)}}`;
      expect(await text(await send(rpc, deep))).to.match(/nested too deeply|exceeded max depth|invalid response/);
    });

    for (const [path, part, body, caps] of [
      ["rpc", "rpc", call("eth_getLogs", {}), LIMITS.costlyCalls],
      ["rpc", "rpc", call("eth_chainId"), LIMITS.simpleCalls],
      ["index", "index", { query: "{a}" }, LIMITS.indexQueries],
    ]) {
      it(`run only a few of ${body.method ?? "index queries"} at once, and queue the rest`, async () => {
        const held = [];
        let isOpen = false;
        const url = await frontFor({ [part]: (_, response) => (isOpen ? response.end("[{}]") : held.push(response)) });
        const flood = (client) => Array.from({ length: 10 }, () => ask(url + path, body, as(client)));
        const settled = () => send(`${url}networks.json`).then(text);
        const asked = flood("192.0.2.1");
        await until("the first run", () => held.length >= caps.perClient).then(settled);
        expect(held).to.have.length(caps.perClient);
        asked.push(...flood("192.0.2.2"), ...flood("192.0.2.3"));
        await until("all places are taken", () => held.length >= caps.total).then(settled);
        expect(held).to.have.length(caps.total);
        isOpen = true;
        for (const response of held) response.end("[{}]");
        expect(JSON.stringify(await Promise.all(asked))).not.to.contain("error");
      });
    }

    it("refuse a client whose open requests hold its memory, and serve it again when they end", async () => {
      const url = await frontFor({ storage: () => undefined });
      const count = Math.floor(LIMITS.memory.perClient / (LIMITS.requestOverhead + LIMITS.streamOverhead));
      const open = Array.from({ length: count }, () =>
        request(`${url}storage/x`, as("192.0.2.4"))
          .on("error", () => undefined)
          .end(),
      );
      const status = async (client) => (await send(`${url}networks.json`, undefined, as(client))).resume().statusCode;
      await until("it is refused", async () => (await status("192.0.2.4")) === 429);
      expect(await status("192.0.2.5")).to.equal(200);
      for (const one of open) one.destroy();
      await until("it is served", async () => (await status("192.0.2.4")) === 200);
    });

    it("stream storage no faster than the client reads, and tell storage who the client is", async () => {
      let [sent, source, headers] = [0];
      const url = await frontFor({
        storage: (asked, response) => {
          headers = asked.headers;
          const part = Buffer.alloc(2 ** 16);
          const read = () => {
            sent += part.length;
            source.push(sent > 400 * MIB ? null : part);
          };
          source = new Readable({ read });
          source.pipe(response);
        },
      });
      const forged = { headers: { "x-forwarded-for": "198.51.100.7, 192.0.2.6", "x-real-ip": "198.51.100.7" } };
      const response = await send(`${url}storage/ipfs/x`, undefined, forged);
      const seen = [];
      await until("the stream stands still", () => seen.push(sent) > 1 && seen.at(-2) === sent);
      expect(sent).to.be.below(64 * MIB);
      expect([headers["x-forwarded-for"], headers["x-real-ip"]]).to.deep.equal(["192.0.2.6", undefined]);
      response.destroy();
      if (process.platform === "darwin") return; // it has only one loopback address
      (await send(`${url}storage/ipfs/x`, undefined, { ...forged, from: "127.0.0.9" })).destroy();
      expect(headers["x-forwarded-for"]).to.equal("127.0.0.9");
    });

    it("serve a few pipelined requests, and close a connection with many", async () => {
      const pipeline = async (count) => {
        const socket = connect(portsOf(folder.settings).web, "127.0.0.1");
        const get = (more = "") => `GET /networks.json HTTP/1.1\r\nhost: x\r\n${more}\r\n`;
        socket.write(get().repeat(count - 1) + get("connection: close\r\n"));
        return (await text(socket).catch(() => "")).match(/HTTP\/1.1 200/g)?.length ?? 0;
      };
      expect(await pipeline(4)).to.equal(4);
      expect(await pipeline(100)).to.be.below(10);
    });

    it("drop a listener that floods its WebSocket", async () => {
      const socket = new WebSocket(rpc, as("192.0.2.7")).on("error", () => undefined);
      await once(socket, "open");
      socket.send(JSON.stringify(call("eth_subscribe", "newHeads")));
      await once(socket, "message");
      for (let ping = 0; ping < 5_000; ping++) socket.ping(Buffer.alloc(120));
      await once(socket, "close");
    });

    it("keep no more unminable transactions than the pool holds, and no journal", async () => {
      const wallet = await funded();
      const signed = await Promise.all(Array.from({ length: 80 }, (_, nonce) => sign(wallet, chainId, nonce + 1)));
      await ask(
        rpc,
        signed.map((raw) => call("eth_sendRawTransaction", raw)),
      );
      await until("the pool is cut", async () => Number((await askGeth("txpool_status")).queued) === 64);
      expect(existsSync(dataPath(folder, "execution", "geth", "transactions.rlp"))).to.equal(false);
    });

    it("ask the storage tip of a client that has used its disk allowance, and of no other", async () => {
      const [wallet, client] = [await funded(), as("192.0.2.8")];
      const sendAs = async (who, nonce, fields) =>
        ask(rpc, call("eth_sendRawTransaction", await sign(wallet, chainId, nonce, fields)), who);
      const tipOf = async (who) => BigInt((await ask(rpc, call("eth_maxPriorityFeePerGas"), who)).result);
      const first = [
        await sendAs(client, 0, bulky()),
        await sendAs(client, 1, { to: null, data: LOG_A_MIB, gasLimit: 11e6 }),
      ];
      expect((await Promise.all(first.map(({ result }) => mined(result)))).map(({ status }) => status)).to.eql([1, 1]);
      // Behind a gap, so that they keep their full charge of 2 MiB each.
      let [nonce, answer] = [100];
      do answer = await sendAs(client, nonce++, { gasLimit: LIMITS.callGas });
      while (answer.result && nonce < 150);
      expect(answer.error.message).to.contain("underpriced").and.contain("storage allowance");
      expect(nonce - 100).to.be.within(30, 34);

      const tip = await tipOf(client);
      expect(tip >= LIMITS.storageTip).to.equal(true);
      await mined((await sendAs(client, 2, { maxPriorityFeePerGas: tip })).result);
      await mined((await sendAs(as("192.0.2.9"), 3)).result);
      expect(await tipOf(as("192.0.2.9"))).to.equal(1_000_000n);
    });

    it("run a query over many logs in parts, with geth's own result, up to the response size", async () => {
      const wallet = await funded();
      const fromBlock = await askGeth("eth_blockNumber");
      // Each logs 1 KiB twice, and then 1 MiB: together they take more gas than a block has.
      const fields = { to: null, data: `0x6104005fa06104005fa0${LOG_A_MIB.slice(2)}`, gasLimit: 11e6 };
      const emit = async (first, count) => {
        let hash = "";
        for (let nonce = first; nonce < first + count; nonce++) {
          hash = await askGeth("eth_sendRawTransaction", await sign(wallet, chainId, nonce, fields));
        }
        await mined(hash);
      };
      await emit(0, 11);
      const query = (filter) =>
        ask(rpc, { ...call("eth_getLogs", { fromBlock, ...filter }), id: "q" }, as("192.0.2.11"));
      const { id, result } = await query({});
      expect([id, result.length]).to.deep.equal(["q", 33]);
      expect(JSON.stringify(result) === JSON.stringify(await askGeth("eth_getLogs", { fromBlock }))).to.equal(true);
      expect((await query({ address: wallet.address })).result).to.deep.equal([]);
      expect(await query({ address: "none" }))
        .to.have.property("error")
        .that.has.property("code", -32602);
      await emit(11, 6);
      expect((await query({})).error.message).to.contain("response size is limited");
    });

    it("build no block with blobs, even if geth is given one", async () => {
      const wallet = await funded();
      // Commitment and proofs of an empty blob are the point at infinity.
      const infinity = zeroPadBytes("0xc0", 48);
      const blob = { data: new Uint8Array(2 ** 17), commitment: infinity, proof: concat(Array(128).fill(infinity)) };
      const fees = { maxPriorityFeePerGas: 10n ** 9n, maxFeePerGas: 10n ** 10n, maxFeePerBlobGas: 10n ** 9n };
      const fields = { type: 3, chainId, to: wallet.address, gasLimit: 21_000, blobWrapperVersion: 1, blobs: [blob] };
      const transaction = Transaction.from({ ...fields, ...fees });
      transaction.signature = wallet.signingKey.sign(transaction.unsignedHash);
      const hash = await askGeth("eth_sendRawTransaction", transaction.serialized);
      await funded();
      expect(await askGeth("eth_getTransactionByHash", hash)).to.equal(null);
    });

    it("send transactions elsewhere while the node is not a validator", async () => {
      const url = await frontFor({}, { roster: { seats: [] } });
      const { error } = await ask(url, call("eth_sendRawTransaction", await sign(Wallet.createRandom(), chainId, 0)));
      expect(error.message).to.contain("temporarily unavailable").and.contain("not a validator");
    });

    it("let no stranger's geth become a peer", async () => {
      const geth = await startStrangerGeth(folder, `${network.path}/stranger`);
      const log = `${network.path}/stranger/geth.log`;
      stack.defer(() => geth.stop());
      const peers = async () => Number(await askGeth("net_peerCount"));
      const isRefused = () => existsSync(log) && readFileSync(log, "utf8").includes("too many peers");
      await until("it is refused or admitted", async () => isRefused() || (await peers()) > 0);
      expect(await peers()).to.equal(0);
    });

    it("let CometBFT take only a few strangers, and no bulk in its pool", async () => {
      let greeted = 0;
      const sockets = Array.from({ length: FOLLOWERS + 5 }, () =>
        connect(portsOf(folder.settings).consensus, "127.0.0.1")
          .once("data", () => greeted++)
          .on("error", () => undefined),
      );
      stack.defer(() => sockets.forEach((socket) => void socket.destroy()));
      await until("the first are greeted", () => greeted >= FOLLOWERS);
      const tx = Buffer.alloc(1_000).toString("base64");
      expect(await askComet(folder.settings, "broadcast_tx_async", { tx }).catch(String)).to.contain("too large");
      expect(greeted).to.equal(FOLLOWERS);
    });
  });
}
