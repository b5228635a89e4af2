import { spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createStorageService } from "@conun/storage-node";
import { expect } from "chai";
import { failsWith, noise } from "../../sdk/test/storage/helpers.ts";
import { until } from "../../test/lib/until.ts";
import { Placement, SHARDS, shardOfContent } from "../src/group/placement.ts";
import { type Settings, TestGroup, type TestMember } from "./group.ts";

let group: TestGroup;
const open = (settings?: Settings): TestGroup => {
  group = new TestGroup(settings);
  return group;
};

/** Stores small objects at a member. */
async function fill({ client }: TestMember, count: number, size = 100): Promise<string[]> {
  const cids: string[] = [];
  for (let seed = 0; seed < count; seed++) cids.push((await client.put(noise(size, seed))).cid);
  return cids;
}

/** Those of some contents that a member is to keep. */
function shareOf({ account }: TestMember, cids: readonly string[]): string[] {
  const members = group.list.map((member) => ({ ...member, account: member.account.toLowerCase() as typeof account }));
  const placement = new Placement(members, 3);
  const keepers = (cid: string) => placement.ranking(shardOfContent(cid)).slice(0, 3);
  const share = cids.filter((cid) => keepers(cid).some((keeper) => keeper.account === account.toLowerCase()));
  expect(share, "its share").to.not.be.empty;
  return share;
}

const holds = (member: TestMember, cids: readonly string[]) =>
  until(
    "a member has its share",
    async () => (await Promise.all(cids.map((cid) => member.client.has(cid)))).every(Boolean),
    { seconds: 60 },
  );

describe("a group of storage services: repair", function () {
  this.timeout(120_000);
  afterEach(() => group.close());

  it("fills a burned disk again, with each pin's time, and without waiting for the next comparison", async () => {
    const [a, b] = await open().add(4);
    const large = noise(2 * 2 ** 20 + 5, 1);
    const until = Math.floor(Date.now() / 1000) + 5_000;
    const cids = [...(await fill(a, 12)), (await a.client.put(large, { until })).cid];
    const share = shareOf(b, cids);
    await holds(b, share);
    await group.copied(cids, 3);
    await b.burn();
    await b.start();
    await holds(b, share);
    expect(b.status.objects).to.equal(share.length);
    for (const { client } of await group.holders(cids.at(-1) ?? "")) {
      expect(await client.pin(cids.at(-1) ?? "", { until: 1 })).to.include({ size: large.length, until });
    }
  });

  it("passes over a member that is away, tells what is short, and brings it up to date when it is back", async () => {
    const [a, b] = await open().add(4);
    const old = await fill(a, 8);
    await holds(b, shareOf(b, old));
    await b.stop();
    const cids = await fill(a, 20, 50);
    await group.copied(cids, 3);
    await until("copies are missed", () => a.status.underCopied > 0);
    expect(a.status.members.filter(({ away }) => away).map(({ url }) => url)).to.deep.equal([b.url]);
    await b.start();
    await holds(b, shareOf(b, cids));
    await until("none is missed", () => group.members.every(({ status }) => status.underCopied === 0));
  });

  it("makes up for a member that stays away, and for one that is removed", async () => {
    const [a, b, c] = await open({ group: { awaySeconds: 0.5, compareSeconds: 0.5 } }).add(5);
    const cids = await fill(a, 12);
    await group.copied(cids, 3);
    await b.burn();
    await group.copied(cids, 3);
    group.members = group.members.filter((member) => member !== c);
    await group.copied(cids, 3);
    await until("it knows that it is out", () => c.status.members.length === 4);
    await failsWith("STORAGE_UNREACHABLE", c.client.put(noise(10, 1)));
  });

  it("gives a new member its share, which the others then give up", async () => {
    const [a] = await open({ retention: { unpinnedSeconds: 1 }, group: { compareSeconds: 0.5 } }).add(3);
    const cids = await fill(a, 12);
    await group.copied(cids, 3);
    const [d] = await group.add(1);
    await holds(d, shareOf(d, cids));
    await group.copied(cids, 3, "exactly");
    await until("the room is free", async () => {
      await a.service?.collect();
      return (await (await fetch(`${a.url}/v0/status`)).json()).bytes === 100 * shareOf(a, cids).length;
    });
  });

  it("goes around a member that is full, which stays within its quota", async () => {
    const [a] = await open().add(3);
    const [full] = await group.add(1, { quotaBytes: 250 });
    const cids = await fill(a, 12);
    expect(shareOf(full, cids).length).to.be.greaterThan(2);
    await group.copied(cids, 3);
    await until("it has what fits", () => full.status.objects >= 2);
    expect(await (await fetch(`${full.url}/v0/status`)).json()).to.include({ pins: 2, bytes: 200 });
    for (const [seed, cid] of cids.entries()) expect(await full.client.get(cid)).to.deep.equal(noise(100, seed));
  });

  it("finds blocks that a disk has damaged although nobody reads them, and asks only for digests while all is well", async () => {
    const [a, b] = await open({ group: { compareSeconds: 0.2 } }).add(2);
    const cids = await fill(a, 5);
    await group.copied(cids, 2);
    const blocks = () => a.asked.filter((line) => line.startsWith("GET /v0/group/blocks/")).length;
    const before = blocks();
    for (const file of globSync(join(b.dataDir, "blocks/*/*.data"))) writeFileSync(file, "rot");
    await until("all is fetched again", () => blocks() >= before + cids.length);
    await group.copied(cids, 2);
    const isQuiet = () => b.asked.slice(-6).every((line) => line === "POST /v0/group/compare");
    await until("nothing is offered any more", isQuiet);
  });

  it("spreads what a folder held before it served a group, and what a killed member had not passed on", async () => {
    const [a] = await open().add(1);
    const b = await group.enlist();
    const alone = createStorageService({ dataDir: b.dataDir });
    await alone.start();
    const earlier = await alone.storage.put(noise(100, 99)).finally(() => alone.stop());
    const told = JSON.stringify({ dataDir: b.dataDir, self: b.account, key: b.wallet.privateKey, members: group.list });
    const script = join(import.meta.dirname, "member-process.ts");
    a.fault = "silent";
    const child = spawn(process.execPath, ["--conditions=conun-source", script, told], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const ended = once(child, "exit");
    const cids = await once(child.stdout, "data")
      .then(([line]) => {
        b.target = String(line).trim();
        return fill(b, 5);
      })
      .finally(() => child.kill("SIGKILL"));
    await ended;
    a.fault = undefined;
    expect(a.status.objects).to.equal(0);
    await b.start();
    await holds(a, [earlier.cid, ...cids]);
  });
});

describe("a group of storage services: who keeps what", () => {
  const members = Array.from({ length: 31 }, (_, i) => ({ account: `0x${i}` as const, url: "" }));
  const keepers = (placement: Placement) => SHARDS.map((shard) => placement.ranking(shard).slice(0, 3));

  it("is spread evenly, and a new member takes places without moving the others", () => {
    const [before, after] = [keepers(new Placement(members.slice(1), 3)), keepers(new Placement(members, 3))];
    for (const member of members) expect(after.flat().filter((one) => one === member).length).to.be.within(70, 130);
    for (const [shard, now] of after.entries()) expect([members[0], ...(before[shard] ?? [])]).to.include.members(now);
  });
});
