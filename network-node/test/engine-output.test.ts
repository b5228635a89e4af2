import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { expect } from "chai";
import { AbiCoder, concat, toBeHex } from "ethers";
import { guard } from "../../cli/src/local/guard.ts";
import { until } from "../../test/lib/until.ts";
import { askExternal } from "../src/engines/external.ts";
import { locate } from "../src/engines/find.ts";
import { consensusFailureOf, MAX_LINE, readLines } from "../src/engines/output.ts";
import { LOG_BYTES, startProcess } from "../src/engines/process.ts";
import { ENGINE_SCRIPT } from "../src/engines/script.ts";
import { describeWithEngines, membersHere } from "./lib/network.ts";

const FAILURE = '{"_msg":"CONSENSUS FAILURE!!!","err":"disk full","level":"error"}';

describe("an engine's output", () => {
  it("reports a consensus failure only in the message and level fields", () => {
    expect(consensusFailureOf(FAILURE)).to.equal("CONSENSUS FAILURE!!! disk full");
    const quoted = JSON.stringify({ _msg: "Stopping peer for error", err: FAILURE, level: "error" });
    const others = [quoted, FAILURE.replace('"error"', '"info"'), `WARN ${FAILURE}`, "CONSENSUS FAILURE!!!", "null"];
    expect(others.filter(consensusFailureOf)).to.deep.equal([]);
  });

  it("is read in whole lines of bounded length, wherever the pipe splits it", async () => {
    const [stream, lines] = [new PassThrough(), []];
    readLines(stream, (line) => lines.push(line));
    for (const part of ["peer ", `${FAILURE}\nfir`, "st\n", "x".repeat(MAX_LINE), FAILURE, "\n"]) stream.write(part);
    await once(stream.end(), "end");
    expect(lines).to.deep.equal([`peer ${FAILURE}`, "first", "x".repeat(MAX_LINE)]);
  });
});

describeWithEngines("the supervisors of real engines", () => {
  let stack: AsyncDisposableStack;
  let path: string;
  let port: number;
  const { signal } = new AbortController();
  beforeEach(async () => {
    stack = new AsyncDisposableStack();
    path = mkdtempSync(join(tmpdir(), "conun-engine-"));
    stack.defer(() => rmSync(path, { recursive: true, force: true }));
    port = (await membersHere(1))[0].port;
  });
  afterEach(() => stack.disposeAsync());

  const log = () => join(path, "engine.log");
  const supervisors = {
    "child process": (name, args) => startProcess(locate(name), args, { name, log: log(), guard }),
    "shell script": (name, args) => {
      mkdirSync(join(path, "data", "run"), { recursive: true });
      const PATH = `${join(locate(name), "..")}:${process.env.PATH}`;
      const shell = spawn("sh", ["-c", ENGINE_SCRIPT, name], { cwd: path, env: { ...process.env, PATH } });
      guard(shell, "SIGTERM");
      shell.stdout.on("data", (text) => writeFileSync(log(), text, { flag: "a" }));
      stack.defer(async () => void (await Promise.all([once(shell, "exit"), shell.kill()])));
      return askExternal({ path }, args, { name, logger: console, signal });
    },
  };

  const ask = async (id, method, ...params) => {
    const body = JSON.stringify({ jsonrpc: "2.0", id, method, params });
    const headers = { "content-type": "application/json" };
    return (await fetch(`http://127.0.0.1:${port}`, { method: "POST", headers, body })).json();
  };
  /** A geth that logs failed calls, which a validator's does not. */
  const startGeth = async (start) => {
    const flags = ["--dev", "--ipcdisable", "--cache=16", "--verbosity=2", "--http", `--http.port=${port}`];
    const geth = start("geth", [...flags, `--datadir=${join(path, "geth")}`]);
    stack.defer(() => geth.stop());
    await geth.until(() => ask(1, "eth_chainId"), signal);
    return geth;
  };

  for (const [kind, start] of Object.entries(supervisors)) {
    it(`${kind}: keeps geth running whatever a client makes it log`, async () => {
      const geth = await startGeth(start);
      const reason = concat(["0x08c379a0", AbiCoder.defaultAbiCoder().encode(["string"], [`\n${FAILURE}\nreverted`])]);
      const size = toBeHex((reason.length - 2) / 2);
      await ask("CONSENSUS FAILURE", "eth_getBalance");
      await ask(`\n${FAILURE}\n`, "eth_getBalance");
      await ask(1, "eth_call", { data: concat(["0x60", size, "0x80600a5f395ffd00", reason]) });
      await ask("the last call", "eth_getBalance");
      await until("all calls are logged", () => existsSync(log()) && readFileSync(log(), "utf8").includes("last call"));
      expect(readFileSync(log(), "utf8").match(/^WARN.*CONSENSUS FAILURE/gm)).to.have.length(3);
      expect(await ask(2, "eth_chainId")).to.have.property("result");
      await geth.stop();
      expect((await geth.ended).message).to.contain("(exit code 0)");
    });

    it(`${kind}: ends a CometBFT whose consensus has failed`, async () => {
      const home = `--home=${join(path, "comet")}`;
      await startProcess(locate("cometbft"), ["init", home], { name: "cometbft", log: log(), guard }).ended;
      const config = `log_format = "json"\nproxy_app = "kvstore"\n[rpc]\nladdr = ""\n[p2p]\nladdr = "tcp://127.0.0.1:${port}"`;
      writeFileSync(join(path, "comet", "config", "config.toml"), config);
      const comet = start("cometbft", ["start", home]);
      stack.defer(() => comet.stop());
      await until("it makes blocks", () => readFileSync(log(), "utf8").includes('"height":1'));
      // It can no longer record what it signs, as on a full disk.
      const signed = join(path, "comet", "data", "priv_validator_state.json");
      await until("the file is a folder", () => {
        rmSync(signed, { force: true });
        try {
          return mkdirSync(join(signed, "in-the-way"), { recursive: true });
        } catch {
          return false;
        }
      });
      expect((await comet.ended).message).to.match(/\(SIGKILL\)\. CONSENSUS FAILURE!!! .*state\.json|exit code 137/);
    });
  }

  it("keeps two log files of bounded size", async () => {
    await startGeth(supervisors["child process"]);
    for (let call = 0; call < 14; call++) await ask("x".repeat(2 ** 20), "eth_getBalance");
    await until("the log was rotated", () => existsSync(`${log()}.1`));
    const logs = readdirSync(path).filter((name) => name.startsWith("engine.log"));
    expect(logs.length).to.be.at.most(2);
    for (const name of logs) expect(statSync(join(path, name)).size).to.be.below(LOG_BYTES + 2 ** 18);
  });
});
