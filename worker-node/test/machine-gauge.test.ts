import { cpus, totalmem } from "node:os";
import { fetchLoads } from "@conun/sdk/internal/pools";
import { createStorageService } from "@conun/storage-node";
import { install } from "@sinonjs/fake-timers";
import { expect } from "chai";
import { Wallet } from "ethers";
import { until } from "../../test/lib/until.ts";
import { Heartbeats } from "../src/services/heartbeats.ts";
import { MachineGauge } from "../src/services/status/machine-gauge.ts";

/** Uses a fifth of a second of CPU time. */
function compute() {
  const start = process.cpuUsage();
  for (let used = 0; used < 200_000;) {
    const { user, system } = process.cpuUsage(start);
    used = user + system;
  }
}

describe("a machine's gauge", () => {
  it("measures the CPU and memory that are really used", () => {
    const gauge = new MachineGauge({ heldMs: new Map() });
    expect(gauge.read()).to.equal(undefined);
    compute();
    const load = gauge.read();
    expect(load).to.include({ threads: cpus().length, totalMib: Math.round(totalmem() / 2 ** 20) });
    expect(load.cpuPercent).to.be.within(load.threads > 64 ? 0 : 1, 100);
    expect(load.usedMib).to.be.within(process.memoryUsage().heapUsed / 2 ** 21, load.totalMib - 1);
  });

  it("tells nothing of an interval in which the owner had the machine, however briefly", () => {
    const heldMs = new Map();
    const gauge = new MachineGauge({ heldMs });
    gauge.read();
    compute();
    heldMs.set("in-use", 1);
    expect(gauge.read()).to.equal(undefined);
    compute();
    expect(gauge.read()).to.have.property("cpuPercent");
  });

  it("reaches the network's storage only if the network is closed", async () => {
    await using opened = new AsyncDisposableStack();
    let now = Date.now();
    const storage = createStorageService({ dataDir: null, now: () => now });
    await storage.start();
    opened.defer(() => storage.stop());
    const clock = opened.adopt(install({ toFake: ["setInterval", "clearInterval"] }), (one) => one.uninstall());
    const signer = Wallet.createRandom();
    const ownReport = { isConfidential: false, build: () => ({ state: "ready", jobs: [] }) };
    const heartbeats = new Heartbeats({
      ...{ account: { state: {} }, client: { signer }, market: { jobs: [] }, storages: { spares: [storage.url] } },
      ...{ works: true, pools: { isMember: true }, signal: new AbortController().signal, log: { debug() {} } },
      ...{ ownReport, gauge: new MachineGauge({ heldMs: new Map() }) },
    });
    const heard = async () => {
      const answer = await fetch(`${storage.url}/v0/heartbeats?operators=${signer.address}&reports`);
      const { report } = (await answer.json()).workers[signer.address.toLowerCase()] ?? {};
      return report?.age === 0 ? JSON.parse(report.text) : undefined;
    };
    const nextReport = () => {
      compute();
      now += 10_000;
      clock.tick(10_000);
      return until("a heartbeat arrives", heard);
    };
    heartbeats.round();
    await until("the first heartbeat arrives", heard);
    expect(await nextReport()).to.have.keys("state", "jobs");
    ownReport.isConfidential = true;
    expect(await nextReport()).to.have.keys("state", "jobs", "load");
    const loads = await fetchLoads([storage.url], [signer.address], { seconds: 600 });
    expect(loads.get(signer.address).samples).to.have.length(1);
  });
});
