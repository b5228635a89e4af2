import { spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { HeliaStorage } from "@conun/storage-node";
import { install } from "@sinonjs/fake-timers";
import { expect } from "chai";
import { Wallet } from "ethers";
import { failsWith } from "../../sdk/test/storage/helpers.ts";
import { until } from "../../test/lib/until.ts";
import { startStorageProcess } from "../src/member/storage-process.ts";

const quiet = () => undefined;

/** A free port below those that the system gives to outgoing connections, which could take it before the process starts. */
async function freePort() {
  const port = 20_000 + randomInt(4000);
  const server = createServer().listen(port, "127.0.0.1");
  try {
    await once(server, "listening");
  } catch {
    return freePort();
  }
  await once(server.close(), "close");
  return port;
}

describe("a validator's storage process", function () {
  this.timeout(60_000);
  const wallet = Wallet.createRandom();
  const folder = mkdtempSync(join(tmpdir(), "conun-storage-process-"));
  const group = { self: wallet.address, key: wallet.privateKey, keeperKey: wallet.privateKey };
  let settings = {};
  let members = [];
  const start = (signal = new AbortController().signal) =>
    startStorageProcess(settings, {
      members: () => members,
      logger: { debug: quiet, info: quiet, warn: quiet },
      signal,
    });

  before(async () => {
    const httpPort = await freePort();
    settings = { dataDir: folder, httpPort, publicUrl: `http://127.0.0.1:${httpPort}`, quotaBytes: 2 ** 20, group };
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  it("serves under a heap limit, follows the list of validators, and says why a second one cannot start", async () => {
    const { pid, service, stop } = await start();
    try {
      expect(service.keeper).to.equal(wallet.address);
      if (process.platform === "linux")
        expect(readFileSync(`/proc/${pid}/cmdline`, "utf8")).to.include("old-space-size=512");
      const { cid } = await service.storage.put(Uint8Array.of(1), { until: 1 });
      await service.collect();
      expect((await (await fetch(`${service.url}/v0/objects/${cid}`)).json()).pin).to.equal(null);
      members = [{ account: wallet.address, url: service.url }];
      await until("it knows the list", () => service.group?.members.length === 1);
      expect((await failsWith("STORAGE_BAD_INPUT", start())).message).to.include("in use by another process");
    } finally {
      await stop();
    }
    const node = new HeliaStorage({ dataDir: folder });
    await node.start();
    const [address] = node.multiaddrs;
    await node.stop();
    expect(address).to.include(`/p2p/${service.peerId}`);
  });

  it("is ended when it stops answering", async () => {
    const clock = install({ toFake: ["setInterval", "clearInterval"], shouldClearNativeTimers: true });
    try {
      const { lost } = await start();
      clock.tick(120_000);
      expect(`${await lost}`).to.include("stopped answering");
    } finally {
      clock.uninstall();
    }
  });

  it("is ended when its start is given up", async () => {
    const ending = new AbortController();
    const starting = start(ending.signal);
    ending.abort(new Error("enough"));
    expect(await starting.catch((error) => error)).to.equal(ending.signal.reason);
  });

  it("ends when the validator is killed", async () => {
    const script = `
      const { startStorageProcess } = await import(${JSON.stringify(import.meta.resolve("../src/member/storage-process.ts"))});
      const options = { members: () => [], logger: { debug() {}, warn() {} }, signal: new AbortController().signal };
      await startStorageProcess(${JSON.stringify(settings)}, options);
      console.log("started");`;
    const parent = spawn(process.execPath, ["--conditions=conun-source", "--input-type=module", "--eval", script]);
    const answers = () =>
      fetch(`${settings.publicUrl}/healthz`).then(
        ({ ok }) => ok,
        () => false,
      );
    try {
      await once(parent.stdout, "data");
      expect(await answers()).to.equal(true);
    } finally {
      parent.kill("SIGKILL");
    }
    await until("it has ended", async () => !(await answers()), { seconds: 30 });
  });
});
