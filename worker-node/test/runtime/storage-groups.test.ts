import type { OutputsBundle } from "@conun/sdk/internal/storage";
import { bundleTree, encodeOutputsBundle } from "@conun/sdk/storage";
import { type Hex, toHex } from "@conun/vm";
import { expect } from "chai";
import { Bench, noise } from "../../../sdk/test/storage/helpers.ts";
import { KEEPER, TestGroup, type TestMember } from "../../../storage-node/test/group.ts";
import { StorageClients } from "../../src/runtime/storage.ts";

const PLACE = { chainId: 31_337, market: `0x${"2b".repeat(20)}`, jobId: `0x${"1a".repeat(32)}`, batch: 0n } as const;

describe("a worker at a group of storage services", function () {
  this.timeout(120_000);
  const [group, bench] = [new TestGroup(), new Bench()];
  let [a, b, c] = [] as TestMember[] as [TestMember, TestMember, TestMember];
  before(async () => {
    [a, b, c] = await group.add(3);
  });
  after(() => Promise.all([group.close(), bench.clean()]));

  it("stores outputs at its own place and in the group, and does not wait for a silent member", async () => {
    const own = await bench.service();
    const storages = new StorageClients([own.url]);
    a.fault = "silent";
    const places = storages.placesOf({ hint: `cid ${a.url} ${b.url} ${c.url}` });
    const [cid = "", ...named] = (await storages.publish(noise(10, 1), places, {})).split(" ");
    a.fault = undefined;
    expect(named).to.include.members([own.url, b.url]);
    expect(await own.storage.has(cid)).to.equal(true);
    expect(a.asked.filter((line) => line.startsWith("PUT"))).to.be.empty;
  });

  it("turns to the network's other members where all that a job names are gone", async () => {
    const input = await a.client.put(noise(10, 2));
    await group.copied([input.cid], 3);
    await a.burn();
    const alone = await bench.service();
    const storages = new StorageClients([], [a.url, alone.url, c.url]);
    expect(await storages.reader([a.url]).get(input.cid)).to.deep.equal(noise(10, 2));
    const bundle: OutputsBundle = {
      firstTask: 0,
      results: [{ kind: "halted", code: 0, steps: 5n, output: noise(9, 3) }],
    };
    const [cid = ""] = (await storages.publish(encodeOutputsBundle(bundle), [a.url], {})).split(" ");
    const wanted = { ...PLACE, keeper: KEEPER.address as Hex, cid, resultRoot: toHex(bundleTree(bundle).root) };
    expect(await storages.receipt(wanted, [a.url], {})).to.include({ resultRoot: wanted.resultRoot });
    expect(await alone.storage.has(cid)).to.equal(false);
  });
});
