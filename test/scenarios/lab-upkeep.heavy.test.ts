// What lab.heavy.test.ts leaves out for its cost: Python images, the other front ends, and an upgrade of the market.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deployUpgrade } from "@conun/contracts/internal/deploy";
import { upgradeMotion } from "@conun/network-node/internal";
import { expect } from "chai";
import { cast } from "../../cli/src/commands/network/votes/cast.ts";
import { connectVoter } from "../../cli/src/commands/network/votes/voter.ts";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { scriptOf } from "../lib/command.ts";
import { type Computer, documentedCommand, type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import { type Program, startCommand } from "../lib/process.ts";
import { pythonWithRequirements } from "../lib/python-requirements.ts";
import { until } from "../lib/until.ts";

describeWithEngines("a lab's default network and pool", () => {
  let lab: Lab;
  let laptop: Computer;
  let worker: Program;
  let image: string;

  function write(name, text) {
    writeFileSync(join(laptop.folder, name), text, { mode: 0o700 });
    return join(laptop.folder, name);
  }
  /** With this machine's variables, which may name mirrors for the packages of an image. */
  async function outputOf(file, args, variables = {}) {
    const env = { ...process.env, ...laptop.env, ...variables };
    const program = startCommand(file, args, { name: "script", folder: laptop.folder, env });
    expect(await program.ended, program.log).to.equal(0);
    return program.out.trim();
  }
  const command = () =>
    write(
      "conun",
      `#!/bin/sh\nexec "${process.execPath}" --conditions=conun-source "${scriptOf("cli/src/main.ts")}" "$@"\n`,
    );

  before(async () => {
    lab = await startLab();
    worker = await lab.desktop("pc1", await lab.invite("desktops --machines 2"));
    laptop = await lab.user("student");
    image = await testImage(lab.computer("image").folder);
    mkdirSync(join(laptop.folder, "photos"));
    write("photos/cat", "meow");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("apply to the manual's job", async () => {
    write("count.py", "import sys\nprint(len(sys.stdin.read()))\n");
    const words = documentedCommand("conun job map").replace("texts/", "photos/").split(" ").slice(1);
    expect(await outputOf(command(), words))
      .to.contain("1 of 1")
      .and.contain("thread-hours");
  });

  it("apply to Python, which needs no budget", async () => {
    const script = write("mine.py", "import conun\nprint(*conun.map(abs, [-3], native=True, allow_pickle=True))\n");
    const variables = { PYTHONPATH: at("python/src"), CONUN_COMMAND: command() };
    expect(await outputOf(await pythonWithRequirements(), ["-B", script], variables)).to.equal("3");
  });

  it("stay after a login that is refused", async () => {
    expect(await laptop.refused("conun login", { input: "hello" })).to.contain("not an invitation");
    await laptop.refused("conun login", { input: await lab.invite("servers --machines 1") });
    expect((await laptop.run("conun network usage")).out)
      .to.contain("student")
      .and.not.contain("servers");
  });

  it("apply to the SDK", async () => {
    const script = `import { Conun } from "${at("sdk/src/node/index.ts")}";
      await using conun = await Conun.connect();
      const job = await conun.map("${at("examples/primes/primes.wasm")}", ["1000"], { private: true });
      for await (const result of job.results()) console.log(result.text().trim());
      console.log((await job.guarantee()).kind);`;
    expect(await outputOf(process.execPath, ["--conditions=conun-source", write("mine.mjs", script)])).to.equal(
      "168\npool",
    );
  });

  it("apply to a pipeline's steps", async () => {
    write("limits", "1000\n");
    write(
      "steps.toml",
      `lines = "limits"\n[[step]]\nprogram = "${at("examples/primes/primes.wasm")}"\nprivate = true\n`,
    );
    const { out } = await laptop.run("conun pipeline run steps.toml --yes --output json");
    expect(out).to.match(/"isPrivate": ?true/);
  });

  it("let the validator's folder stand in for an invitation, and the administrator add a member by hand", async () => {
    const env = { CONUN_CONFIG_DIR: lab.computer("empty").folder };
    expect((await lab.server.run(`conun pool list --network ${lab.url}`, { env })).out).to.contain("default pool");
    const owner = `0x${"11".repeat(20)}`;
    expect((await lab.server.run(`conun pool add lab ${owner}`)).out)
      .to.contain("2 members")
      .and.contain("--invited");
    expect((await lab.server.run(`conun pool remove lab ${owner}`)).out).to.contain("1 member");
  });

  it("renew the administrator's login with the invitation, from any directory", async () => {
    const elsewhere = lab.computer("elsewhere");
    const { env } = lab.server;
    await elsewhere.run("conun network invite admin --replace", { env });
    await elsewhere.run("conun job list", { env });
    expect((await elsewhere.run("conun network start lab --closed", { env })).out).to.contain("already running");
  });

  it("survive an upgrade of the market without a visit to the desktop", async () => {
    // `network upgrade` itself finds nothing to do within one release.
    const context = { signal: new AbortController().signal, yes: true, out: { note() {}, result() {} } };
    await using voter = await connectVoter(context, { member: join(lab.server.folder, "lab") });
    const upgrade = await deployUpgrade(voter.client.signer, voter.deployment, { pollingMs: 200 });
    await cast(voter, upgradeMotion(voter.deployment, upgrade));
    const hasMoved = () => /switching to the new one.*published the worker's profile/s.test(worker.log);
    await until("the worker offers containers in the new market", hasMoved, {
      seconds: 600,
      context: () => worker.log,
    });
    const { out, log } = await laptop.run(`conun job map --image ${image} photos --pool lab -- wc -c`);
    expect(out + log)
      .to.contain("1 of 1")
      .and.contain("for pool lab");
  });
});
