import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { chmod, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { conunPaths, loadNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import { Loopback } from "../../sdk/test/history/loopback.ts";
import { type Step, stepsOf } from "../../test/guides/lib/transcript.ts";
import { blocksOf } from "../../test/lib/documents.ts";
import { until } from "../../test/lib/until.ts";
import { ask } from "../node/ask.ts";
import { startGraphNode } from "../node/graph-node.ts";
import { whyNoGraphNode } from "../node/programs.ts";
import { family, LOOPBACK, listeners } from "./lib/listeners.ts";

const PRIMES = "../../examples/primes/primes.wasm";
const PORTS = ["--port", "0", "--storage-port", "0", "--graph-port", "0"];
const path = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));
const missing = whyNoGraphNode();
if (missing !== undefined) it.skip(`graph-node on this machine: ${missing}`);
else
  describe("graph-node on this machine", function () {
    this.timeout(300_000);
    let folder = "";
    const started: ChildProcess[] = [];
    const places = () => ({ CONUN_CONFIG_DIR: join(folder, "config"), CONUN_DATA_DIR: join(folder, "data") });

    /** Starts a script that has its files to itself; resolves when it has printed a line. */
    const start = async (script: string, ...args: string[]) => {
      const temporary = join(folder, String(started.length));
      await mkdir(temporary);
      const child = spawn(process.execPath, ["--conditions=conun-source", path(script), ...args], {
        env: { ...process.env, ...places(), TMPDIR: temporary },
        stdio: ["ignore", "pipe", "pipe"],
      });
      started.push(child);
      let log = "";
      child.stderr.setEncoding("utf8").on("data", (text: string) => {
        log += text;
      });
      const [line] = (await once(createInterface({ input: child.stdout }), "line")) as [string];
      return { child, line, log: () => log, left: () => readdir(temporary) };
    };

    /** What a command line of ours prints about the network that runs. */
    const told = async (script: string, ...args: string[]) => {
      const argv = ["--conditions=conun-source", path(script), ...args];
      return (await promisify(execFile)(process.execPath, argv, { env: { ...process.env, ...places() } })).stdout;
    };

    before(async () => {
      folder = await mkdtemp(join(tmpdir(), "conun-graph-"));
      await chmod(folder, 0o755); // where we are root, PostgreSQL is somebody else
    });
    after(async () => {
      for (const child of started) if (child.exitCode === null) child.kill("SIGKILL");
      await rm(folder, { recursive: true, force: true });
    });

    it("comes and goes with the local network, whose definition names it", async () => {
      const { child, line, left } = await start("../node/main.ts", ...PORTS, "--workers", "0", "--output", "json");
      const { subgraph } = JSON.parse(line) as { subgraph: string };
      expect(await ask(subgraph, "{ markets { jobCount } }")).to.deep.equal({ data: { markets: [{ jobCount: 0 }] } });
      expect((await loadNetwork("local", { paths: conunPaths(places()) })).subgraph).to.equal(subgraph);
      const open = listeners(child.pid ?? 0);
      expect(open.length).to.be.greaterThan(6); // chain, storage, database, and four of graph-node
      expect(open.filter((address) => address !== LOOPBACK)).to.deep.equal([]);
      child.kill("SIGINT");
      expect(await once(child, "exit")).to.deep.equal([0, null]);
      expect(await left()).to.deep.equal([]);
    });

    describe("beside a local network", () => {
      let child: ChildProcess | undefined;
      let network: { readonly rpc: string; readonly subgraph: string; readonly owners: readonly string[] };
      const estimate = (...args: string[]) =>
        told("../../cli/src/main.ts", "job", "estimate", path(PRIMES), "--lines", join(folder, "lines"), ...args);

      before(async () => {
        const running = await start("../node/main.ts", ...PORTS, "--workers", "1", "--output", "json");
        child = running.child;
        network = JSON.parse(running.line);
        await writeFile(join(folder, "lines"), "1000\n");
        const map = ["job", "map", path(PRIMES), "--lines", join(folder, "lines"), "--out", join(folder, "results")];
        await told("../../cli/src/main.ts", ...map, "--yes");
      });
      after(async () => {
        if (child?.kill("SIGINT")) await once(child, "exit");
      });

      it("tells `conun job list`, `conun job estimate` and `conun-worker earnings` of the past", async () => {
        const json = ["--output", "json"];
        const { prices } = await until("the subgraph knows the price", async () => {
          const answer = JSON.parse(await estimate(...json));
          return answer.prices.batches > 0 && answer;
        });
        expect(prices).to.include({ source: "subgraph", batches: 1 });
        expect(prices.percentiles.p10).to.match(/^[1-9]\d*$/);
        const list = JSON.parse(await told("../../cli/src/main.ts", "job", "list", ...json));
        expect(list.source).to.equal("subgraph");
        expect(list.jobs.map((job: object) => "settledBatches" in job && job.settledBatches)).to.deep.equal([1]);
        const [owner = ""] = network.owners;
        const earnings = JSON.parse(await told("../../worker-node/src/main.ts", "earnings", "--owner", owner, ...json));
        expect([earnings.source, earnings.prices.source]).to.deep.equal(["subgraph", "subgraph"]);
        expect(earnings.total.batches).to.equal(1);
      });

      it("answers the request of the manual's example as its page shows", async () => {
        const transcript = blocksOf("docs/guides/subgraph.md").find(({ info }) => info === "console");
        const { command, shown } = stepsOf(transcript?.code ?? "").at(-1) as Step;
        const curl = command.replace("http://127.0.0.1:8000", new URL(network.subgraph).origin);
        expect(curl).to.include(`${network.subgraph} `);
        let printed = "";
        const isShown = async (): Promise<boolean> => {
          printed = (await promisify(execFile)("sh", ["-c", curl])).stdout;
          return printed.trim() === shown.join();
        };
        await until("the subgraph gives the page's answer", isShown, { context: () => printed });
      });

      it("leaves `conun job estimate` its estimate where nobody tells prices, and it is said why", async () => {
        const provider = await Loopback.start<{ readonly id: number; readonly method: string }>(async (request) => {
          if (request.method === "eth_getLogs") {
            return { jsonrpc: "2.0", id: request.id, error: { code: -32601, message: "no logs here" } };
          }
          const headers = { "content-type": "application/json" };
          return (await fetch(network.rpc, { method: "POST", headers, body: JSON.stringify(request) })).json();
        });
        const nobody = ["--rpc", provider.url, "--subgraph", "http://127.0.0.1:9"];
        const [text, json] = [await estimate(...nobody), await estimate(...nobody, "--output", "json")];
        await provider.stop();
        expect(text).to.match(/^suggested budget .* CON$[\s\S]*^market pays +unknown: .*no logs here/m);
        expect(JSON.parse(json).prices.unknown).to.match(/no logs here/);
      });
    });

    for (const [program, name, signal] of [
      ["gnd", "graph-node", "SIGKILL"],
      ["postgres", "PostgreSQL", "SIGQUIT"], // with the other one it would keep shared memory
    ] as const) {
      it(`the local network ends when its ${name} does, and says so`, async () => {
        const { child, log, left } = await start("../node/main.ts", ...PORTS, "--workers", "0", "--output", "json");
        const ended = once(child, "close");
        const named = (pid: number) => readFileSync(`/proc/${pid}/comm`, "utf8").trim() === program;
        const pid = family(child.pid ?? 0).find(named);
        if (pid === undefined) throw new Error(`no ${program} runs`);
        process.kill(pid, signal);
        expect(await ended).to.deep.equal([1, null]);
        expect(log()).to.match(new RegExp(`GRAPH_ENDED.*${name} has ended`));
        expect(await left()).to.deep.equal([]);
        const gone = await readFile(join(folder, "data", "local-network.json")).catch(() => undefined);
        expect(gone).to.equal(undefined);
      });
    }

    it("leaves no database and no folder when its process is killed with -9", async () => {
      const { child, line, left } = await start("lib/postgres-process.ts");
      const [server] = listeners(child.pid ?? 0);
      expect([server, new URL(line).hostname]).to.deep.equal([LOOPBACK, "127.0.0.1"]);
      expect(await left()).to.have.length(1);
      child.kill("SIGKILL");
      for (let tries = 0; tries < 200 && (await left()).length > 0; tries++) await sleep(100);
      expect(await left()).to.deep.equal([]);
    });

    it("says why it does not start", async () => {
      const other = createServer().listen(0, "127.0.0.1");
      await once(other, "listening");
      const { port } = other.address() as AddressInfo;
      const nowhere = { rpc: "http://127.0.0.1:9", ipfs: "http://127.0.0.1:9", postgres: "postgresql://127.0.0.1:9/x" };
      const options = {
        ...nowhere,
        manifest: join(folder, "none.yaml"),
        network: "here",
        signal: new AbortController().signal,
      };
      const failure = (work: Promise<unknown>) => work.then(() => "it started", String);
      expect(await failure(startGraphNode(options))).to.match(/graph-node ended with 1:[\s\S]*none\.yaml/);
      expect(await failure(startGraphNode({ ...options, port }))).to.match(new RegExp(`port ${port}`));
      other.close();
    });
  });
