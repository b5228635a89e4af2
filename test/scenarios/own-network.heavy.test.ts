import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { expect } from "chai";
import { describeWithEngines, membersHere } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { type Program, startCommand } from "../lib/process.ts";
import { until } from "../lib/until.ts";

const PRIMES = at("examples", "primes", "primes.wasm");

describeWithEngines("a network of one's own on one machine, typed as its page says", function () {
  this.bail(true);
  const running: Program[] = [];
  let folder: string;
  let network: Program;
  let lied: string;

  function start(line: string, input?: string): Program {
    const [program = "", ...args] = line.split(" ");
    const env = {
      ...process.env,
      ...{ CONUN_CONFIG_DIR: join(folder, "config"), CONUN_DATA_DIR: join(folder, "data"), CONUN_NETWORK: "demo" },
      ...{ CONUN_PASSWORD_FILE: "password", CONUN_KEY_PASSWORD_FILE: "password" },
      PATH: `${at("bin")}${delimiter}${process.env.PATH}`,
    };
    const started = startCommand(program, args, { name: `${running.length}-${args[0]}`, folder, env, input });
    running.push(started);
    return started;
  }

  async function type(line: string, input?: string): Promise<string> {
    const command = start(line, input);
    expect(await command.ended, `${line}\n${command.out}\n${command.log}`).to.equal(0);
    return command.out;
  }

  before(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-own-"));
    writeFileSync(join(folder, "password"), "correct horse battery staple", { mode: 0o600 });
  });
  after(async () => {
    for (const program of running.reverse()) await program.end("SIGINT");
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
  });

  it("is founded and started, and gives a new wallet CON", async () => {
    const [first] = await membersHere(4);
    await type(`conun network new demo --here 4 --port ${first?.port}`);
    network = start("conun network start --workers 0 --forgers 1");
    await Promise.all([network.line(), type("conun wallet new"), type("conun-worker init")]);
    await type("conun wallet fund");
    expect(network.log).to.match(/gave the workers [\d,.]+ CON/);
  });

  it("pays a new worker, once a forger's lie is refuted", async () => {
    const posted = await type(`conun job map ${PRIMES} --lines - --window 600 --no-wait --yes`, "1000\n");
    lied = /0x[0-9a-f]{64}/.exec(posted)?.[0] ?? "";
    await type(`conun job get ${lied} --revealed --out early`);
    expect(readFileSync(join(folder, "early", "0.out"), "utf8")).not.to.equal("168\n");
    await type("conun-worker stake setup 1000 --wallet-password-file password --yes");
    start("conun-worker start");
    await type(`conun audit-job ${lied} --challenge --yes`);
    await type(`conun job get ${lied} --revealed --out right`);
    expect(readFileSync(join(folder, "right", "0.out"), "utf8")).to.equal("168\n");
  });

  it("resumes after ctrl-C, also with a restored validator, and does the quick start's job", async () => {
    expect(await network.end("SIGINT"), network.log).to.equal(0);
    const lost = `demo/${readdirSync(join(folder, "demo"), { withFileTypes: true }).findLast((one) => one.isDirectory())?.name}`;
    await type(`conun network backup lost.tgz --member ${lost}`);
    rmSync(join(folder, lost), { recursive: true });
    await type(`conun network restore lost.tgz ${lost}`);
    network = start("conun network start demo --workers 0");
    await network.line();
    await type(`conun job map ${PRIMES} --lines - --out results --yes`, "1000\n1000000\n10000000\n");
    const outputs = [0, 1, 2].map((task) => readFileSync(join(folder, "results", `${task}.out`), "utf8"));
    expect(outputs).to.deep.equal(["168\n", "78498\n", "664579\n"]);
    expect(await type("conun job list")).to.contain(lied.slice(0, 10));
    expect(await type("conun-worker earnings")).to.match(/0\.0*[1-9]\d* CON/);
    await until("it says how its index is", () => /index has caught up|no index/.test(network.log));
  });

  it("has the same demo workers after it was killed, and funds them once", async () => {
    const restart = async (signal: "SIGINT" | "SIGKILL") => {
      await network.end(signal);
      const ports = async () => (await start("conun network status --member demo").ended) !== 0;
      await until("the engines have ended", ports);
      network = start("conun network start demo --workers 1 --forgers 1 --no-index");
      await network.line();
      return /gave the workers ([\d,.]+) CON/.exec(network.log)?.[1];
    };
    // The forger has its stake from the first start.
    expect(await restart("SIGINT")).to.equal("2020");
    const posted = await type(`conun job map ${PRIMES} --lines - --votes --no-wait --yes`, "1000\n2000\n");
    expect(await restart("SIGKILL")).to.equal(undefined);
    await type(`conun job get ${/0x[0-9a-f]{64}/.exec(posted)?.[0]} --out resumed`);
    expect(readFileSync(join(folder, "resumed", "1.out"), "utf8")).to.equal("303\n");
  });
});
