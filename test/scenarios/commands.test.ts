import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { con, type Hex } from "@conun/sdk";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { eventsOf } from "../lib/market.ts";
import { start } from "../lib/process.ts";
import { describeScenarios, settleExactly } from "../lib/scenario.ts";
import { PASSWORD_FILE } from "../lib/worker.ts";

/** Primes up to. */
const PRIMES: readonly (readonly [string, string])[] = [
  ["10", "4\n"],
  ["1000", "168\n"],
  ["100000", "9592\n"],
];

describeScenarios("nothing but the two commands", con("1"), (stage) => {
  it("an owner stakes and authorises, an operator works, a requester prepays and gets its files, each with a key of its own", async () => {
    const { market, requester } = stage();
    const { folder, deployment, node, storage } = market;
    const password = join(folder, PASSWORD_FILE);
    const deploymentFile = join(folder, "deployment.json");
    writeFileSync(password, market.password, { mode: 0o600 });
    writeFileSync(deploymentFile, JSON.stringify(deployment));
    const network = ["--rpc", node.url, "--deployment", deploymentFile, "--output", "json"];
    const run = async (source: string, args: readonly string[], input?: string): Promise<Record<string, unknown>> => {
      const name = args
        .slice(0, 2)
        .join("-")
        .replaceAll(/[^a-z-]/g, "");
      const program = start(source, [...args, ...network], { name, folder, input });
      const code = await program.ended;
      expect(code, `${args.join(" ")}\n${program.out}\n${program.log}`).to.equal(0);
      return JSON.parse(program.out) as Record<string, unknown>;
    };
    const conun = (args: readonly string[], input?: string) =>
      run("cli/src/main.ts", [...args, "--storage", storage.url], input);
    const wallet = (name: string) => ["--wallet", join(folder, `${name}.json`), "--password-file", password];

    // Owner and requester bring their keys; the operator's is made where it works.
    const [owner, client] = [await market.account(), await market.account()];
    await Promise.all([market.give(owner.address, con("1000")), market.give(client.address, con("50"))]);
    await conun(["wallet", "import", ...wallet("owner")], `${owner.privateKey}\n`);
    await conun(["wallet", "import", ...wallet("client")], `${client.privateKey}\n`);
    const machine = ["--config", join(folder, "worker.toml"), "--password-file", password];
    const places = ["--key", join(folder, "operator.json"), "--state-dir", join(folder, "state")];
    const worker = (args: readonly string[]) => run("worker-node/src/main.ts", [...args, ...machine, ...places]);
    writeFileSync(join(folder, "worker.toml"), `lock_dir = ${JSON.stringify(join(folder, "locks"))}\n`);
    const { operator } = await worker(["init"]);
    await node.fund(String(operator), 10n ** 20n);
    const purse = ["--wallet", join(folder, "owner.json"), "--wallet-password-file", password, "--yes"];
    await worker(["stake", "setup", "500", ...purse]);
    expect(await worker(["doctor"])).to.include({ fail: 0 });
    const working = ["start", ...machine, ...places, ...network];
    const running = start("worker-node/src/main.ts", working, { name: "worker", folder });
    await running.line();

    mkdirSync(join(folder, "inputs"));
    for (const [i, [limit]] of PRIMES.entries()) writeFileSync(join(folder, "inputs", `${i}.txt`), limit);
    const files = ["--inputs", join(folder, "inputs"), "--out", join(folder, "results")];
    const program = at("examples", "primes", "primes.wasm");
    await conun(["prepaid", "deposit", "30", ...wallet("client"), "--yes"]);
    const paying = [...wallet("client"), "--budget", "20", "--prepaid", "--final", "--yes"];
    const done = await conun(["job", "map", program, ...files, ...paying]);
    const outputs = readdirSync(join(folder, "results"))
      .filter((name) => name.endsWith(".out"))
      .sort();
    expect(outputs.map((name) => readFileSync(join(folder, "results", name), "utf8"))).to.deep.equal(
      PRIMES.map(([, count]) => count),
    );

    const jobs: Hex[] = [];
    for await (const { jobId } of requester.jobs()) jobs.push(jobId);
    expect(jobs).to.have.length(1);
    const job = await requester.attach(jobs[0] as Hex);
    expect(job.spec.resolver).to.equal(deployment.disputeGame);
    expect(JSON.stringify(done)).to.include(job.id);
    const paid = await eventsOf(job, "AssignmentPaid");
    expect(new Set(paid.map((event) => event.owner))).to.deep.equal(new Set([owner.address]));
    await settleExactly(requester, job);
    const { spent, funded } = await job.receipt();
    expect(await requester.prepaid(client.address as Hex)).to.equal(con("30") - spent);
    expect(await requester.balance(client.address as Hex)).to.equal(con("20"));
    expect(funded).to.equal(con("20"));

    // A pipeline: how many primes there are up to each count of primes.
    const file = join(folder, "pipeline.toml");
    writeFileSync(
      file,
      `folder = "inputs"\nbudget = 5\n${`[[step]]\nprogram = ${JSON.stringify(program)}\n`.repeat(2)}`,
    );
    const piped = ["pipeline", "run", file, "--final", "--out", join(folder, "piped"), ...wallet("client"), "--yes"];
    expect(await conun(piped)).to.include({ ok: true, tasks: 3, written: 3 });
    expect([0, 1, 2].map((task) => readFileSync(join(folder, "piped", `${task}.out`), "utf8"))).to.deep.equal([
      ...["2\n", "39\n", "1184\n"],
    ]);
    const explained = await conun(["pipeline", "explain", file, ...wallet("client")]);
    expect(explained).to.include({ ok: true, waiting: 0 });
    expect(explained.steps).to.have.length(2);
    expect(await running.end(), running.log).to.equal(0);
  });
});
