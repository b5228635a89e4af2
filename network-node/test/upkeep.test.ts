import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { packTar } from "modern-tar";
import { conun } from "../../cli/test/lib/cli.ts";
import { until } from "../../test/lib/until.ts";
import { confirmSnapshot, UNCONFIRMED } from "../src/backup/confirm.ts";
import { RESTORED, SIGNED, signOnce } from "../src/backup/sign-once.ts";
import { openFolder } from "../src/folder/folder.ts";
import { portsOf } from "../src/folder/settings.ts";
import { ALERT_KINDS } from "../src/health/alerts.ts";
import type { Status } from "../src/health/status.ts";
import type { Member } from "../src/member/member.ts";
import { composeUp } from "./lib/compose.ts";
import { describeWithEngines, startNetwork, type TestNetwork } from "./lib/network.ts";

describeWithEngines("keeping a network of two members", () => {
  let network: TestNetwork;
  let first: Member;
  let second: Member;
  const at = (...parts: string[]): string => join(network.path, ...parts);
  const run = (...argv: string[]) =>
    conun(["network", ...argv], { CONUN_CONFIG_DIR: at("config"), CONUN_DATA_DIR: at("data") });
  const sees = (member: Member, peers: number) =>
    until(`it has ${peers} peers`, async () => {
      await member.health.look();
      return member.health.status().peers === peers;
    });

  const succeeds = async (...argv: string[]): Promise<string> => {
    const { code, stdout, stderr } = await run(...argv);
    expect(code, stderr).to.equal(0);
    return stdout;
  };
  const pay = async () => (await network.wallet().sendTransaction({ to: network.wallet(1).address, value: 1 })).wait();
  const failure = (work: Promise<unknown>): Promise<string> => work.then(() => "", String);
  const { signal } = new AbortController();

  before(async () => {
    network = await startNetwork(2);
    [first, second] = network.members as [Member, Member];
    await Promise.all([sees(first, 1), sees(second, 1)]);
  });
  after(() => network?.stop());

  it("tells any page how a member is", async () => {
    const response = await fetch(`${first.url}/status`, { headers: { origin: "https://map.example" } });
    expect(response.headers.get("access-control-allow-origin")).to.equal("*");
    const status = (await response.json()) as Status;
    const { name } = first.folder.settings;
    expect(status).to.include({ name, account: network.wallet().address, isMember: true, isCatchingUp: false });
    expect(status.blockTime).to.equal((await network.provider().getBlock(status.block))?.timestamp);
    expect(status.connected).to.deep.equal([network.wallet(1).address]);
  });

  it("lists all members, from a folder and from an address", async () => {
    for (const from of [`--member=${at("test")}`, `--network=${second.url}`]) {
      const { code, stdout, stderr } = await run("status", from);
      expect(stdout.match(/^member-\d+ +KR +\d+ +1 +1\.\d+\.\d+ +0\.\d+\.\d+ /gm), stderr).to.have.length(2);
      expect(stdout).to.contain("2 of 2 are running, and blocks need 2: none may stop.");
      // This machine's disk may be nearly full.
      expect(code).to.equal(stdout.includes("of its disk") ? 7 : 0);
    }
  });

  it("serves all that dashboard and alert rules ask for", async () => {
    const text = await (await fetch(`http://127.0.0.1:${portsOf(first.folder.settings).metrics}/metrics`)).text();
    const read = (file: string) => readFileSync(new URL(`../../deploy/network/${file}`, import.meta.url), "utf8");
    const asked = (read("dashboard.json") + read("rules.yml")).match(/\bconun_\w+(\{kind="\w+"\})?/g) ?? [];
    expect(asked).to.include.members(ALERT_KINDS.map((kind) => `conun_member_alert{kind="${kind}"}`));
    const served = text.split("\n").flatMap((line) => [line.split(" ")[0], line.split("{")[0]]);
    expect(served).to.include.members(asked);
    expect(text)
      .to.contain("conun_member_in_touch 2\n")
      .and.contain(`conun_member_storage_quota_bytes ${20 * 2 ** 30}`);
  });

  it("makes a snapshot without keys, but not unasked where that stops the network", async () => {
    const snapshot = ["snapshot", at("chain.tgz"), "--member", first.folder.path];
    expect((await run(...snapshot)).stderr)
      .to.contain("CONFIRMATION_MISSING")
      .and.contain("produces no blocks");
    const uninvited = await fetch(`http://127.0.0.1:${portsOf(first.folder.settings).metrics}/copy?copy-x`, {
      method: "POST",
    });
    expect(await uninvited.text()).to.contain("no such folder");
    await succeeds(...snapshot, "--yes");
    expect(execFileSync("tar", ["-tzf", at("chain.tgz")], { encoding: "utf8" }))
      .to.contain("chaindata")
      .and.contain("blockstore")
      .and.not.match(/key|secret|priv_validator|cs\.wal/);
    expect((await run(...snapshot, "--yes")).stderr).to.contain("is there already");
    await first.founded(signal);
    expect(first.health.status().isCatchingUp, "a restored validator starts only if the others say so").to.equal(false);
    await pay();
    expect(first.chain.crashes).to.equal(0);
  });

  it("takes from an archive only what belongs there", async () => {
    const restore = async (label: string, name: string, more = {}) => {
      const entries = [{ header: { name: label, size: 0 } }, { header: { name, size: 0, ...more } }];
      writeFileSync(at("odd.tgz"), gzipSync(await packTar(entries)));
      return (await run("restore", at("odd.tgz"), at("odd"))).stderr;
    };
    for (const name of ["data/execution/geth/chaindata/../../../../../outside", "/outside", "data/run/geth.asked"]) {
      expect(await restore("conun-backup.v1", name)).to.contain("which no backup does");
    }
    const link = { type: "symlink", linkname: at("outside") };
    expect(await restore("conun-backup.v1", "keys.json", link)).to.contain("which no backup does");
    expect(await restore("conun-backup.v3", "keys.json")).to.contain("needs a newer conun");
    expect(await restore("readme", "keys.json")).to.contain("is neither");
    expect([at("odd"), at("outside")].filter(existsSync)).to.deep.equal([]);
  });

  it("restores a backup, which does not start while the member runs elsewhere", async () => {
    expect(await succeeds("backup", at("keys.tgz"), "--member", second.folder.path)).to.contain("secret");
    expect(statSync(at("keys.tgz")).mode & 0o077).to.equal(0);
    expect((await run("restore", at("keys.tgz"), first.folder.path)).stderr).to.contain("not empty");
    await succeeds("restore", at("keys.tgz"), at("moved"));
    const moved = await openFolder(at("moved"));
    expect(moved.keys).to.deep.equal(second.folder.keys);
    const elsewhere = { ...moved, settings: { ...moved.settings, url: `${first.url}/nobody` } };
    await sees(first, 1);
    expect(await failure(signOnce(moved, first.roster.seats, signal))).to.contain("runs already");
    expect(await failure(signOnce(elsewhere, first.roster.seats.slice(0, 1), signal))).to.contain(
      "still runs elsewhere",
    );
    expect((await run("restore", at("chain.tgz"), second.folder.path, "--yes")).stderr).to.contain("MEMBER_PORT_TAKEN");
  });

  it("says who is missing", async () => {
    await second.stop();
    await sees(first, 0);
    const { code, stdout } = await run("status", "--member", first.folder.path);
    const { name } = second.folder.settings;
    expect(code).to.equal(7);
    expect(stdout).to.contain(`${name}: No answer at ${second.url}`).and.contain(`blocks need 2. Start ${name}`);
  });

  it("lets a restored key sign only blocks that the others have yet to make", async () => {
    await succeeds("restore", at("keys.tgz"), at("later"));
    const later = await openFolder(at("later"));
    expect(await failure(network.start(later))).to.contain("may already have signed the next block");
    // As if the first made blocks without it.
    await signOnce(later, first.roster.seats.slice(0, 1), signal);
    const { height } = JSON.parse(readFileSync(at("later", SIGNED), "utf8"));
    expect(Number(height)).to.be.above(first.health.status().block + 2);
  });

  it("uses no snapshot whose newest block the others do not have", async () => {
    writeFileSync(at("cut.tgz"), readFileSync(at("chain.tgz")).subarray(0, -100));
    expect((await run("restore", at("cut.tgz"), at("later"))).stderr).to.contain("is damaged");
    await succeeds("restore", at("chain.tgz"), at("later"));
    const later = await openFolder(at("later"));
    const confirm = (number: number) => {
      const options = {
        peers: first.roster.seats.slice(0, 1),
        stopGeth: async () => undefined,
        logger: console,
        signal,
      };
      return failure(confirmSnapshot(later, { ...options, head: { number, hash: "0x01" } }));
    };
    expect(await confirm(1e6)).to.contain("0 of the other validators confirm");
    expect(await confirm(1)).to.contain("It is removed");
    expect(existsSync(at("later", "data/execution/geth/chaindata"))).to.equal(false);
  });

  it("goes on with a member of backup and snapshot, run by the commands of its compose.yaml", async function () {
    if (process.platform !== "linux") return this.skip();
    await succeeds("restore", at("chain.tgz"), at("moved"));
    rmSync(at("moved", RESTORED));
    await using services = composeUp(at("moved"));
    await until("it has started", () => /Ctrl-C|error [A-Z]/.test(services.log()));
    expect(services.log()).to.contain("Ctrl-C");
    const block = (await pay())?.blockNumber as number;
    expect(existsSync(at("moved", UNCONFIRMED))).to.equal(false);
    expect(services.log()).to.match(/the snapshot's block [1-9]\d* is confirmed by 1/);
    process.kill(services.engineOf("geth"), "SIGKILL");
    await until("it runs again", () => services.log().includes("the chain runs again"));
    expect((await pay())?.blockNumber).to.be.above(block);
  });
});
