import { rejects } from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { decodeMessage, encodeMessage, useInvitation } from "@conun/sdk/internal";
import { inputRegion, pin, programId } from "@conun/vm";
import { install } from "@sinonjs/fake-timers";
import { expect } from "chai";
import { WebSocketServer } from "ws";
import { at } from "../../../scripts/lib/workspace.ts";
import { listen } from "../../../test/lib/http-proxy.ts";
import { Computer } from "../../../test/lib/lab.ts";
import { until } from "../../../test/lib/until.ts";
import { evidenceText } from "../../src/commands/exclusion-shown.ts";
import { parseConfig } from "../../src/config/load.ts";
import { AnswerLog, evidenceOf } from "../../src/fleet/public/evidence.ts";
import { GuardedTasks } from "../../src/fleet/public/guarded-tasks.ts";
import { readNodeRecords, saveNodeRecord } from "../../src/fleet/public/node-record.ts";
import { NodeState } from "../../src/fleet/public/node-state.ts";
import { openPublicPort, publicServices, publicUrlOf } from "../../src/fleet/public/open-port.ts";
import { PATHS } from "../../src/fleet/public/protocol.ts";
import { createLog } from "../../src/log.ts";
import { NO_EARNINGS, TestNode, termsAt } from "../lib/public-nodes.ts";

const PRIMES = readFileSync(at("examples/primes/primes.wasm"));
const idOf = (number: number) => `0x${number.toString(16).padStart(64, "0")}`;
const LIMITS = { steps: "1000000000000", pages: "64", outputBytes: "1024" };

describe("a public node", function () {
  this.timeout(120_000);
  let opened: AsyncDisposableStack;
  let pc: Computer;

  beforeEach(() => {
    opened = new AsyncDisposableStack();
    const folder = mkdtempSync(join(tmpdir(), "conun-node-"));
    opened.defer(() => rmSync(folder, { recursive: true, force: true }));
    pc = new Computer(folder, opened);
  });
  afterEach(() => opened.disposeAsync());

  /** A coordinator that says whatever a test wants. */
  async function coordinator({ hasStatements = false } = {}) {
    const server = createServer((request, response) => {
      if (request.url === PATHS.terms) response.end(JSON.stringify(termsAt(url)));
      else if (hasStatements && request.url.startsWith(PATHS.statement)) response.end(JSON.stringify(NO_EARNINGS));
      else response.writeHead(404).end();
    });
    const sockets = new WebSocketServer({ server });
    const url = `http://127.0.0.1:${await listen(server)}`;
    opened.defer(() => {
      for (const socket of sockets.clients) socket.terminate();
      server.close().closeAllConnections();
    });
    const accept = async (terms: object = termsAt(url)) => {
      const [socket] = await once(sockets, "connection");
      const heard = [];
      socket.on("message", (bytes) => heard.push(decodeMessage(bytes).said));
      const say = (said) => socket.send(encodeMessage(said));
      say({ type: "challenge", nonce: idOf(1), terms });
      say({ type: "statement", statement: NO_EARNINGS });
      return { socket, heard, say };
    };
    return { url, accept };
  }

  async function guarded(mode) {
    const heard = [];
    const answers = new AnswerLog();
    const tasks = new GuardedTasks({
      config: parseConfig({ run: { mode }, work: { cores: 1, max_memory_mib: 64 } }),
      stateDir: pc.folder,
      log: createLog("silent"),
      machine: undefined,
      answers,
      say: (said, output = new Uint8Array(0)) => heard.push({ ...said, output: Buffer.from(output).toString() }),
    });
    opened.defer(() => tasks.stop());
    await until("its state", () => heard[0]);
    const run = (task: number, program: string, limits = {}) => {
      const input = inputRegion({ stdin: Buffer.from("1000") });
      tasks.hear({ type: "task", task, program, limits: { ...LIMITS, ...limits }, seconds: 1e12 }, input);
      return until("the answer", () => heard.find((said) => said.task === task));
    };
    return { tasks, heard, run };
  }

  it("runs only what fits its owner's limits, and holds a bounded number of tasks and programs", async () => {
    const { tasks, run } = await guarded("always");
    const id = programId(pin(PRIMES).module);
    for (const name of [id, idOf(0)]) tasks.hear({ type: "program", id: name }, PRIMES);
    const answers = await Promise.all(Array.from({ length: 17 }, (_, task) => run(task, id)));
    expect(answers.map(({ type, output }) => output || type)).to.deep.equal([...Array(16).fill("168\n"), "back"]);
    expect((await run(20, id, { pages: "1025" })).message).to.contain("limits");
    expect((await run(21, id, { outputBytes: `${2 ** 29}` })).message).to.contain("limits");
    expect((await run(22, idOf(0))).type, "a program under a false id").to.equal("failure");
    expect(() => run(22, id)).to.throw("repeated");
    const send = (number: number, bytes = 1) =>
      tasks.hear({ type: "program", id: idOf(number) }, new Uint8Array(bytes));
    expect(() => send(1, 2 ** 29)).to.throw("too many");
    for (let number = 1; number <= 62; number++) send(number);
    expect(() => send(63)).to.throw("too many");
  });

  it("hands tasks back while it is paused, and keeps the reason to itself", async () => {
    const { heard, run } = await guarded("never");
    expect(heard[0].hold).to.deep.equal({ reason: "paused", text: "" });
    expect((await run(0, idOf(1))).type).to.equal("back");
  });

  it("signs nothing for another URL or odd terms, and takes no rules from its coordinator", async () => {
    const { url, accept } = await coordinator();
    const odd = { ...termsAt(url), network: { chainId: 1, url: "https://node.example/;reboot" } };
    for (const terms of [termsAt("https://other.example"), odd, undefined]) {
      const node = opened.adopt(new TestNode({ url }), (one) => one.leave());
      const { heard, say } = await accept(terms);
      say({ type: "policy", policy: {} });
      expect(await until("it leaves", () => node.disconnects[0])).to.match(/other\.example|invalid message/);
      await node.leave();
      if (terms !== undefined) expect(heard).to.deep.equal([]);
    }
  });

  it("waits for an idle machine, keeps the user's wallet, reconnects, and shows its last figures as text", async () => {
    const { url, accept } = await coordinator();
    const wallet = join(pc.env.CONUN_CONFIG_DIR, "wallet.json");
    mkdirSync(pc.env.CONUN_CONFIG_DIR);
    writeFileSync(wallet, "mine");
    const node = pc.start(`conun-worker join ${url}/`);
    (await accept()).socket.close(4005, "full\u001b[2J");
    const statement = { ...NO_EARNINGS, paid: `${10n ** 18n}`, excluded: "wrong\u001b[2J" };
    (await accept()).say({ type: "statement", statement });
    await until("it is told", () => node.log.includes("excluded this node"));
    expect(node.out).to.contain("while nobody uses it");
    expect(await pc.refused(`conun-worker join ${url}`)).to.contain("already running");
    expect(await node.end()).to.equal(0);
    const { out, log } = await pc.run("conun-worker earnings");
    expect(log).to.contain("last figures");
    expect(out).to.match(/paid +1 CON/);
    expect(out + node.log)
      .to.contain("full [2J")
      .and.not.contain("\u001b");
    expect(readFileSync(wallet, "utf8")).to.equal("mine");
  });

  it("says what it can expect, and compares the evidence of its exclusion with its own answer", async () => {
    const { url, accept } = await coordinator();
    const node = pc.start(`conun-worker join ${url} --always`, { env: { CONUN_WORK_CORES: "2" } });
    const outlook = { waitSeconds: 5, firstDay: { busyPercent: 60, hourlyPay: `${10n ** 17n}` } };
    const { heard, say, socket } = await accept({ ...termsAt(url), outlook });
    await until("it is ready", () => heard.some(({ type }) => type === "state"));
    const program = programId(pin(PRIMES).module);
    const input = inputRegion({ stdin: Buffer.from("1000") });
    socket.send(encodeMessage({ type: "program", id: program }, PRIMES));
    socket.send(encodeMessage({ type: "task", task: 0, program, limits: LIMITS, seconds: 60 }, input));
    const { steps } = await until("it answers", () => heard.find(({ type }) => type === "result"));
    const truth = { kind: "halted", code: 0, steps: BigInt(steps), output: Buffer.from("168\n") };
    const evidence = evidenceOf({ jobId: idOf(7), index: 3n, input, limits: LIMITS }, truth);
    say({ type: "statement", statement: { ...NO_EARNINGS, excluded: "wrong", evidence } });
    await until("it objects", () => node.log.includes("this machine sent no wrong answer"));
    expect(node.log).to.contain("waited about 5 s").and.contain("about 0.2 CON an hour on its first day (60 % busy)");
    expect(await node.end()).to.equal(0);
    expect((await pc.run("conun-worker earnings")).out).to.contain(
      `this machine's answer     exit code 0, ${steps} steps`,
    );
    const record = { terms: termsAt(url), statement: { evidence }, answered: { ...evidence.right, code: 1 } };
    expect(evidenceText(record)).to.contain(`conun job explain ${idOf(7)} 3 --replay`);
  });

  it("says when it has had no task for a minute", () => {
    const clock = install({ toFake: ["setTimeout", "clearTimeout"] });
    opened.defer(() => clock.uninstall());
    const said = [];
    const state = new NodeState({ onState: (text) => said.push(text) });
    state.tell("ready", "computes");
    for (const hasTasks of [true, false, true]) {
      state.hasTasks = hasTasks;
      clock.tick(60_000);
    }
    state.tell("paused", "input");
    state.hasTasks = false;
    clock.tick(60_000);
    expect(said.join("|")).to.match(/^ready\|[^|]*no task[^|]*\|ready\|paused$/);
  });

  it("remembers each coordinator for which it has computed", () => {
    const record = { address: "", wallet: "", statement: { ...NO_EARNINGS, tasks: 1 }, at: 0 };
    for (const host of ["a", "b", "b"]) saveNodeRecord(pc.folder, { ...record, terms: termsAt(`https://${host}`) });
    expect(readNodeRecords(pc.folder).map(({ terms }) => terms.url)).to.deep.equal(["https://b", "https://a"]);
  });

  it("is what `start` runs after `join --service`", async () => {
    const { url, accept } = await coordinator({ hasStatements: true });
    // As the system's worker, the command only sets up; its caller would start the unit.
    const joined = await pc.run(`conun-worker join ${url} --service --always`, {
      env: { CONUN_WORKER_OF_SYSTEM: "1" },
    });
    const node = pc.start("conun-worker start");
    const { heard } = await accept();
    await until("it computes", () => heard.length > 1 && node.log.includes("It is accepting tasks."));
    expect(joined.log).to.contain(heard[0].address);
    expect((await pc.run("conun-worker status")).out).to.match(/It is accepting tasks.*held back.*conun job run/s);
    expect((await pc.run("conun-worker doctor")).out)
      .to.include("coordinator: ")
      .and.not.include("init");
  });

  it("refuses a URL without encryption or without a coordinator", async () => {
    const { url } = await coordinator();
    expect(await pc.refused("conun-worker join http://fleet.invalid")).to.contain("only on loopback");
    expect(await pc.refused(`conun-worker join ${url}/typo`)).to.contain("No public coordinator answers");
  });
});

describe("a public coordinator", () => {
  const url = "https://fleet.example";

  it("refuses settings with which nodes would connect in clear text", () => {
    const urlOf = (settings) => () => publicUrlOf(parseConfig({ public: settings }).public);
    expect(urlOf({})).to.throw("public.url");
    expect(urlOf({ url: "http://fleet.example" })).to.throw("public.url");
    expect(urlOf({ url, host: "10.0.0.2" })).to.throw("public.proxies");
    expect(urlOf({ url: `${url}/`, host: "10.0.0.2", proxies: ["10.0.0.5"] })()).to.equal(url);
  });

  it("refuses a closed network", async () => {
    const directory = { closed: true, users: [], machines: [], formerMachines: [] };
    await using validator = createServer((_, response) => response.end(JSON.stringify(directory)));
    const rpc = `${useInvitation(`http://127.0.0.1:${await listen(validator)}/closed/invite/secret`)}/rpc`;
    const client = { deployment: {}, rpc: { health: () => [{ url: rpc }] } };
    const given = { client, settings: parseConfig({ public: { url } }).public };
    await rejects(openPublicPort(given as never, new AbortController().signal), /closed network/);
  });

  it("publishes no endpoint with a key", () => {
    const rpc = ["https://a.example/KEY", "https://me:KEY@a.example", "http://10.0.0.1:8545", "https://open.example"];
    expect(publicServices({ rpc }, url)).to.deep.equal({ rpc: ["https://open.example"], storage: [] });
  });
});
