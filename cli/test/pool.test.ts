import { writeFile } from "node:fs/promises";
import {
  type Address,
  authorise,
  con,
  createClient,
  createPool,
  offerPool,
  setWorkerProfile,
  signOperator,
} from "@conun/sdk";
import { sendHeartbeat } from "@conun/sdk/internal/pools";
import { developmentAddress } from "@conun/sdk/node";
import { createStorageService } from "@conun/storage-node";
import { expect } from "chai";
import { Wallet } from "ethers";
import { Hand } from "../../test/lib/dispute/hand.ts";
import { Market } from "../../test/lib/market.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

describe("conun pool", function () {
  this.timeout(120_000);
  const folder = temporaryFolder();
  let market: Market;
  let owner: Hand;
  let operator: Address;
  let signer: Wallet;

  before(async () => {
    market = await Market.open();
    owner = await Hand.hire(market, con("10"));
    signer = await market.account();
    operator = signer.address as Address;
    const deadline = 4_000_000_000;
    const signature = await signOperator(owner.client, { signer, owner: owner.address, deadline });
    await authorise(owner.client, { operator, units: 0n, deadline, signature });
    const client = await createClient({ rpc: market.node.url, deployment: market.deployment, signer });
    market.defer(() => client.close());
    const containers = {
      platform: "linux/amd64",
      threads: 8,
      memory: 2 ** 34,
      disk: 2 ** 36,
      inputs: 2 ** 33,
      gpus: [{ model: "A100", memory: 2 ** 35 }],
    };
    await setWorkerProfile(client, { profile: { containers } });
  });
  after(async () => {
    await market?.stop();
    market?.remove();
  });

  const run = async (...argv: string[]) => {
    await writeFile(folder.path("deployment.json"), JSON.stringify(market.deployment));
    const network = ["--rpc", market.node.url, "--deployment", folder.path("deployment.json")];
    return conun(["pool", ...argv, ...network], folder.env());
  };
  const succeed = async (...argv: string[]) => {
    const { code, stdout, stderr } = await run(...argv);
    expect(code, stdout + stderr).to.equal(0);
    return stdout;
  };
  const json = async (...argv: string[]) => JSON.parse(await succeed(...argv, "--output", "json"));

  it("creates a pool, and shows its members with their workers", async () => {
    expect(await succeed("create", "lab", "--dry-run")).to.contain("nothing was sent");
    expect(await succeed("list")).to.contain("no pools");
    expect(await succeed("create", "lab")).to.contain("created pool 1 (lab)");
    const added = await run("add", "lab", owner.address, developmentAddress(9));
    expect(added.stdout)
      .to.contain("pool 1 (lab) has 2 members")
      .and.contain(`containers allow --pool 1 --requester ${developmentAddress(0)}`);
    expect(added.stderr)
      .to.contain(`${developmentAddress(9)} has no stake yet`)
      .and.not.contain(owner.address);
    const shown = await succeed("show", "lab");
    expect(shown).to.match(new RegExp(`owner ${owner.address}\n  worker ${operator}\n`));
    expect(shown).to.contain("linux/amd64, 8 threads, 16,384 MiB").and.contain("A100 (32,768 MiB)");
    expect(shown).to.contain("no worker has published a profile");
    expect((await json("show", "1")).members[0].workers[0].containers.gpus).to.have.length(1);
    expect(await succeed("list", "--member", owner.address)).to.match(/^1 +lab +2 +0x/m);
    expect((await json("remove", "lab", owner.address)).pool).to.include({ id: 1, memberCount: 1 });
  });

  it("shows which workers are offline", async () => {
    let now = Date.now();
    const storage = createStorageService({ dataDir: null, now: () => now });
    await storage.start();
    market.defer(() => storage.stop());
    const show = ["show", "lab", "--storage", storage.url];
    await succeed("add", "lab", owner.address);
    expect(await succeed(...show)).to.match(/status +unknown/);
    await sendHeartbeat(storage.url, signer);
    expect(await succeed(...show)).to.match(/status +online/);
    for (let beat = 0; beat < 6; beat++) {
      now += 10_000;
      await sendHeartbeat(storage.url, Wallet.createRandom());
    }
    expect(await succeed(...show)).to.match(/status +offline \(last heartbeat 60 s ago\)/);
    const [worker] = (await json(...show)).members.flatMap(({ workers }) => workers);
    expect(worker).to.include({ status: "offline", secondsSinceHeartbeat: 60 });
    await succeed("remove", "lab", owner.address);
  });

  it("refuses an operator's address, a bad name, and another manager's pool", async () => {
    await createPool(owner.client, { name: "other" });
    for (const [argv, message] of [
      [["add", "lab", operator], `add ${owner.address}`],
      [["add", "lab", "0x12"], "address"],
      [["create", "Lab"], "is not a pool name"],
      [["show", "other"], 'manages no pool named "other"'],
      [["add", "2", owner.address], "Only the pool's manager"],
      [["remove", "lab", operator], "not a member"],
    ] as const) {
      const { code, stderr } = await run(...argv);
      expect(code, argv.join(" ")).to.not.equal(0);
      expect(stderr).to.contain(message);
    }
  });

  it("hands a pool over", async () => {
    expect((await json("offer", "lab", owner.address)).pool.nextManager).to.equal(owner.address);
    expect(await succeed("offer", "lab")).to.contain("is not offered to anybody");
    await offerPool(owner.client, { pool: "other", to: developmentAddress(0) });
    expect(await succeed("accept", "2")).to.contain("you now manage pool 2 (other)");
  });
});
