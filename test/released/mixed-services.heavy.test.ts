// "Mixed versions" and "Roll back" of docs/operate/upgrade.md, with the real programs of both releases.
import { expect } from "chai";
import { membersHere } from "../../network-node/test/lib/network.ts";
import { ROOT } from "../../scripts/lib/workspace.ts";
import { mixedWhole, SHORTEST } from "../lib/long-tasks.ts";
import { mixerInput, readMixed } from "../lib/programs.ts";
import { OLD } from "./lib/machine.ts";
import {
  describeOldNetwork,
  eventually,
  getCommand,
  startValidator,
  upgradeValidator,
  upgradeWorker,
} from "./lib/old-network.ts";

describeOldNetwork("old and new services", { validators: 1, pools: ["ada"] }, (network) => {
  it("runs a new client's job on a new worker while the validator is old", async () => {
    await upgradeWorker(network().ada);
    await network().copyWords(ROOT, "--pool ada --image image -- cat");
  });

  it("accepts an unused old invitation after the validator's upgrade", async () => {
    const invitation = await network().invite("guest");
    await upgradeValidator(network().validators[0]);
    const guest = network().machine("guest");
    guest.release = ROOT;
    const login = guest.start("conun login", invitation);
    expect(await login.ended, login.log).to.equal(0);
    expect((await guest.run("conun status")).out).to.contain("no job is waiting or running");
  });

  it("has both workers confirm a long task's segments, which the old client refuses to read", async () => {
    const turns = 20_000_000;
    const user = network().userOf(ROOT);
    user.write("long.in", mixerInput(turns, 2));
    const { jobId, output, segments, checked } = await user.json(
      `conun job run mixer.wasm --input long.in --budget 5 ${SHORTEST.join(" ")} --window 10 --yes`,
    );
    expect(readMixed(Buffer.from(output.slice(2), "hex"))).to.equal(mixedWhole(turns, 2));
    expect(checked.segments).to.deep.equal({ total: segments, confirmed: segments });
    const old = network().userOf(OLD);
    expect(await old.refused(`${getCommand(jobId)} --timeout 90`)).to.contain("SEGMENT_FORGED");
  });

  it("keeps an old fleet node through its coordinator's upgrade", async () => {
    const { ada, bob } = network();
    await ada.run("conun-worker finish");
    await ada.service.end();
    const [{ port }] = await membersHere(1);
    await bob.service.end();
    bob.write("fleet.toml", '[groups.default]\nmode = "always"\ncores = 1\n');
    delete bob.env.CONUN_CONTAINERS_POOLS;
    delete bob.env.CONUN_CONTAINERS_REQUESTERS;
    Object.assign(bob.env, {
      CONUN_FLEET_ENABLED: "true",
      CONUN_FLEET_PORT: String(port),
      CONUN_FLEET_FILE: "fleet.toml",
      CONUN_RUN_MODE: "never",
    });
    await bob.serve("conun-worker start");
    const { joinCode } = await bob.json("conun-worker fleet --code");
    network().machine("node").start("conun-worker join --name old-node", joinCode);
    const node = async () => (await bob.json("conun-worker fleet")).seats.find(({ name }) => name === "old-node");
    await eventually("the node has joined", node);
    await upgradeWorker(bob);
    await network().copyWords(ROOT, "copy.wasm");
    await eventually("the node has computed", async () => (await node())?.tasks > 0);
  });

  it("rolls the finished worker and the validator back", async () => {
    const { ada } = network();
    const [validator] = network().validators;
    await validator.service.end();
    validator.release = OLD;
    await validator.run("rm -r data/storage");
    await validator.run("mv ../storage-before-upgrade data/storage");
    await startValidator(validator);
    ada.release = OLD;
    expect(await ada.refused("conun-worker start")).to.contain("JOURNAL_NEWER");
    await ada.run("mv state/worker.db.v*.backup state/worker.db");
    await ada.serve("conun-worker start");
    await network().copyWords(OLD, "--pool ada --image image -- cat");
  });
});
