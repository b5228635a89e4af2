import { createStorageService, HeliaStorage, httpStorage, parseCid, StorageError } from "@conun/sdk/storage";
import { expect } from "chai";
import { failsWith, noise } from "../../sdk/test/storage/helpers.ts";
import * as real from "../src/index.ts";

describe("storage: the names that releases had in the SDK", () => {
  const content = noise(1_000, 1);

  it("have all members of the node", () => {
    const membersOf = ({ prototype }: { prototype: object }) => Object.getOwnPropertyNames(prototype);
    const internal = ["putBlocks"]; // no release had it
    expect([...membersOf(HeliaStorage), ...internal]).to.have.members(membersOf(real.HeliaStorage));
  });

  it("say before the start that nothing runs", async () => {
    const service = createStorageService({ dataDir: null });
    await failsWith("STORAGE_UNREACHABLE", service.storage.put(content));
    expect(() => service.peerId).to.throw(StorageError, "does not run");
    expect(() => service.url).to.throw("does not run");
    await service.stop();
    const publicUrl = "https://storage.example";
    expect(createStorageService({ dataDir: null, publicUrl }).url).to.equal(publicUrl);
  });

  it("run a service and a node that fetches from it", async () => {
    const service = createStorageService({ dataDir: null });
    const { storage } = service;
    const node = new HeliaStorage({ dataDir: null, listen: [] });
    try {
      await Promise.all([service.start(), node.start()]);
      const { cid } = await storage.put(content);
      expect(await httpStorage({ url: service.url }).get(cid)).to.deep.equal(content);
      expect(await storage.addresses()).to.deep.equal([...service.multiaddrs, service.url]);

      await node.pin(cid, { providers: service.multiaddrs, until: 4e9 });
      expect(await node.describe(cid)).to.deep.equal({ complete: true, pin: { cid, size: 1_000, until: 4e9 } });
      expect(await node.readBlock(parseCid(cid))).to.deep.equal(content);
      await node.unpin(cid);
      expect(node.status()).to.include({ pins: 0, connections: 1 });
    } finally {
      await Promise.all([service.stop(), node.stop()]);
    }
    await failsWith("STORAGE_UNREACHABLE", storage.put(content));
  });
});
