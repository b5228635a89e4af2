import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { conun } from "../../cli/test/lib/cli.ts";
import { until } from "../../test/lib/until.ts";
import { portsOf } from "../src/folder/settings.ts";
import { ALERT_KINDS } from "../src/health/alerts.ts";
import type { Member, Status } from "../src/index.ts";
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
      expect(stdout).to.contain("2 of 2 are at work, and blocks need 2: none may stop.");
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

  it("says who is missing", async () => {
    await second.stop();
    await sees(first, 0);
    const { code, stdout } = await run("status", "--member", first.folder.path);
    const { name } = second.folder.settings;
    expect(code).to.equal(7);
    expect(stdout).to.contain(`${name}: No answer at ${second.url}`).and.contain(`blocks need 2. Have ${name} started`);
  });
});
