import { once } from "node:events";
import { createRequire } from "node:module";
import { decodeMessage, encodeMessage, PROTOCOL_VERSION } from "@conun/sdk/internal";
import { signal } from "@preact/signals";
import { expect } from "chai";
import { id, verifyMessage, Wallet } from "ethers";
import { until } from "../../test/lib/until.ts";
import { CLOSE, challengeText, WIRE_LIMITS } from "../../worker-node/src/fleet/public/protocol.ts";
import { runSession } from "../src/pages/compute/public/session.ts";

const { WebSocketServer } = createRequire(new URL("../../worker-node/", import.meta.url))("ws");
const key = new Wallet(id("node"));
const PROGRAM = id("program");
const CHALLENGE = {
  type: "challenge",
  nonce: id("nonce"),
  terms: {
    protocol: PROTOCOL_VERSION,
    url: "https://another.example",
    sharePercent: 15,
    holdBackPercent: 50,
    holdBackDays: 14,
    minPayout: "0",
    payoutSeconds: 60,
    network: { chainId: 1 },
  },
};
const STATEMENT = { tasks: 0, pending: "0", earned: "0", heldBack: "0", due: "0", paid: "0" };
const task = (number, program = PROGRAM, pages = "1") => ({
  type: "task",
  task: number,
  program,
  limits: { steps: "9", pages, outputBytes: "9" },
  seconds: 9,
});

/** A session with a coordinator that says what the test wants. Node has no page workers: tasks run until they are ended. */
async function connect(chainId = 1, protocol = PROTOCOL_VERSION) {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  await once(server, "listening");
  const url = `http://127.0.0.1:${server.address().port}`;
  const runs = [];
  const run = async (_id, _input, _limits, over) => {
    over.throwIfAborted();
    runs.push(over);
    throw await once(over, "abort");
  };
  const computer = { has: () => false, load: async () => PROGRAM, run, close() {} };
  const pause = signal(undefined);
  const listeners = { onTerms() {}, onStatement() {}, onBusy() {}, onResult() {} };
  const ended = runSession(
    { url, key, chainId, pause, computer, memoryBytes: 2 ** 16, ...listeners },
    new AbortController().signal,
  );
  const [socket] = await once(server, "connection");
  const heard = [];
  socket.on("message", (bytes) => heard.push(decodeMessage(bytes).said));
  const say = (...messages) => {
    for (const message of messages) socket.send(encodeMessage(message));
  };
  const answers = async (count) => {
    await until("the node's answers", () => heard.length >= 2 + count);
    return heard.slice(2).map(({ type, task, hold }) => `${type} ${task ?? hold?.reason}`);
  };
  const challenge = { ...CHALLENGE, terms: { ...CHALLENGE.terms, protocol } };
  say(challenge, { type: "statement", statement: STATEMENT }, { type: "program", id: PROGRAM });
  const close = async () => {
    socket.terminate();
    server.close();
    await ended;
  };
  return { url, socket, heard, say, answers, runs, pause, ended, [Symbol.asyncDispose]: close };
}

describe("a browser's session with a public coordinator", () => {
  it("signs for the URL that it dialled, whatever the coordinator calls itself", async () => {
    await using node = await connect();
    await node.answers(0);
    expect(verifyMessage(challengeText(node.url, CHALLENGE.nonce), node.heard[0].signature)).to.equal(key.address);
  });

  it("signs nothing for a coordinator of another chain", async () => {
    await using node = await connect(2);
    await once(node.socket, "close");
    expect([await node.ended, node.heard]).to.deep.equal(["foreign", []]);
  });

  it("signs nothing for a coordinator of another protocol, and names the side to upgrade", async () => {
    for (const [protocol, ending] of [
      [PROTOCOL_VERSION - 1, "upgradeCoordinator"],
      [PROTOCOL_VERSION + 1, "upgradePage"],
    ] as const) {
      await using node = await connect(1, protocol);
      await until(
        "the node answers or leaves",
        () => node.heard.length > 0 || node.socket.readyState === WebSocket.CLOSED,
      );
      expect(node.heard).to.deep.equal([]);
      expect(await node.ended).to.equal(ending);
    }
  });

  it("ends its tasks and takes no more while the owner's rules forbid computing", async () => {
    await using node = await connect();
    node.say(task(1), { type: "drop", task: 1 }, task(2));
    await until("the first task", () => node.runs.length > 0);
    node.say(...Array.from({ length: 20 }, (_, at) => task(3 + at)));
    await until("a full queue", () => node.heard.some((said) => said.task === 22));
    node.pause.value = "battery";
    node.say(task(23));
    const handedBack = Array.from({ length: 22 }, (_, at) => `back ${2 + at}`);
    expect(await node.answers(23)).to.have.members(["state paused", ...handedBack]);
    expect(node.runs.filter(({ aborted }) => !aborted)).to.deep.equal([]);
  });

  it("does not run a task that is too large, or whose program is missing or another one", async () => {
    await using node = await connect();
    node.say(task(1, PROGRAM, "2"), task(2, id("missing")), { type: "program", id: id("other") }, task(3, id("other")));
    expect(await node.answers(3)).to.deep.equal(["failure 1", "failure 2", "failure 3"]);
    expect(node.runs).to.deep.equal([]);
  });

  it("holds no more programs and inputs than the device has room for", async () => {
    await using node = await connect();
    const half = new Uint8Array(2 ** 15);
    for (const message of [{ type: "program", id: PROGRAM }, task(1), task(2)])
      node.socket.send(encodeMessage(message, half));
    expect(await node.answers(1)).to.deep.equal(["back 2"]);
  });

  it("leaves a coordinator that breaks the protocol", async () => {
    const programs = Array.from({ length: WIRE_LIMITS.programs }, (_, at) => ({ type: "program", id: id(`${at}`) }));
    const markup = { type: "statement", statement: { ...STATEMENT, paid: "<b>" } };
    for (const messages of [[CHALLENGE], [markup], [task(1), task(1)], programs]) {
      await using node = await connect();
      node.say(...messages);
      expect(await node.ended).to.equal("invalid");
    }
  });

  it("reports why it was refused, and stops computing", async () => {
    for (const [ending, code] of Object.entries({ ...CLOSE, away: 1001 })) {
      await using node = await connect();
      node.say(task(1));
      await until("the task", () => node.runs.length > 0);
      node.socket.close(code);
      expect([await node.ended, node.runs[0].aborted]).to.deep.equal([ending, true]);
    }
  });
});
