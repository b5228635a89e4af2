import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { parseConfig } from "../../src/config/load.ts";
import { createLog } from "../../src/log.ts";
import { Metrics } from "../../src/monitor/metrics.ts";
import { Monitor } from "../../src/monitor/monitor.ts";
import type { WorkerStatus } from "../../src/services/status/worker-status.ts";
import { statusOf } from "../lib/status.ts";

const at = (path: string) => new URL(`../../../deploy/${path}`, import.meta.url);

describe("monitor", () => {
  let monitor: Monitor;
  const log = createLog("silent");
  const open = async (port = 0) => {
    const config = parseConfig({ monitor: { enabled: true, port } });
    monitor = new Monitor({ config, log, metrics: new Metrics(config) });
    await monitor.start();
  };
  afterEach(() => monitor?.stop());

  const ask = async (path: string, options: RequestInit = {}) => {
    const response = await fetch(`${monitor.url}${path}`, options);
    return { status: response.status, text: await response.text() };
  };
  const failing = async () => {
    const { checks } = JSON.parse((await ask("/readyz")).text);
    return checks.filter(({ ok }: { ok: boolean }) => !ok).map(({ name }: { name: string }) => name);
  };
  const watch = (changes: Partial<WorkerStatus>, touch = () => {}) => {
    monitor.watched = { status: () => statusOf(changes), touch };
  };

  it("answers before the worker has a state, and makes up no figures", async () => {
    await open();
    expect((await ask("/healthz")).status).to.equal(200);
    expect(await ask("/readyz")).to.deep.equal({
      status: 503,
      text: '{"ready":false,"checks":[{"name":"worker","ok":false,"reason":"It is starting."}]}\n',
    });
    expect((await ask("/metrics")).text).not.to.match(/^conun_(gas_balance|stake|head_lag_seconds|worker_up)/m);
  });

  it("says for each check why it fails", async () => {
    await open();
    const { account, chain } = statusOf();
    watch({});
    expect(await failing()).to.deep.equal([]);
    watch({ chain: { ...chain, seenAt: Date.now() - 600_000 } });
    expect(await failing()).to.deep.equal(["chain"]);
    watch({ account: { ...account, gas: "1", allottedUnits: "0" } });
    expect(await failing()).to.deep.equal(["gas", "stake"]);
    const hold = { reason: "no-seat", text: "No machine is free", todo: "", until: undefined, seconds: 5 } as const;
    const seats = [{ seat: "a", name: "a", group: "g", cores: 2, running: 0, since: 0, hold }];
    watch({ run: { mode: "always", hold, heldSeconds: {} }, fleet: { joinCode: "conun://secret", seats } });
    expect(await failing()).to.deep.equal(["tasks", "seats"]);
    for (const path of ["/readyz", "/metrics"]) expect((await ask(path)).text).not.to.include("secret");
    watch({}, () => {
      throw new Error("disk full");
    });
    expect((await ask("/readyz")).text).to.include("It cannot be written: disk full");
  });

  it("adds up 500 seats, with one line for each", async () => {
    await open();
    const hold = (reason: string) => ({ reason, text: "", todo: "" });
    const seats = Array.from({ length: 500 }, (_, i) => ({
      ...{ seat: `${i}`, name: `desk "${i}"`, group: "default", cores: 4, running: i % 2 === 0 ? 6 : 0, since: 0 },
      hold: i < 100 ? hold("in-use") : i < 101 ? hold("of a newer version") : undefined,
    }));
    watch({ fleet: { joinCode: undefined, seats } });
    const lines = (await ask("/metrics")).text.split("\n").filter((line) => line.startsWith("conun_fleet_"));
    expect(lines).to.have.length(508);
    expect(lines).to.include.members([
      "conun_fleet_connected 500",
      'conun_fleet_seats{group="default",reason="in-use"} 100',
      'conun_fleet_seats{group="default",reason="other"} 1',
      'conun_fleet_seats{group="default",reason="none"} 399',
      'conun_fleet_cores{group="default",state="running"} 796',
      'conun_fleet_cores{group="default",state="free"} 800',
      'conun_fleet_cores{group="default",state="held"} 404',
      'conun_fleet_seat_free{seat="499",name="desk \\"499\\"",group="default"} 1',
    ]);
  });

  it("is only read, and on its own machine only by that machine's name", async () => {
    await open();
    expect((await ask("/metrics", { method: "POST" })).status).to.equal(405);
    expect((await ask("/constructor")).status).to.equal(404);
    expect(await ask("/healthz", { method: "HEAD" })).to.deep.equal({ status: 200, text: "" });
    const stranger = request(`${monitor.url}/metrics`, { headers: { host: "stranger.example" } }).end();
    const [{ statusCode }] = await once(stranger, "response");
    expect(statusCode).to.equal(421);
  });

  it("leaves the worker alone where its port is taken", async () => {
    const other = createServer();
    await once(other.listen(0, "127.0.0.1"), "listening");
    await open((other.address() as AddressInfo).port);
    expect(monitor.url).to.equal(undefined);
    other.close();
  });

  it("has all that dashboard and alert rules ask for", async () => {
    const config = parseConfig({});
    const text = await new Metrics(config).text(undefined);
    const names = new Set([...text.matchAll(/^# TYPE (\w+)/gm)].map(([, name]) => name));
    for (const file of ["grafana/dashboards/conun.json", "prometheus/rules.yml"]) {
      const asked = readFileSync(at(file), "utf8").match(/\bconun_\w+/g) ?? [];
      expect(asked.length).to.be.greaterThan(5);
      const unknown = asked.filter((name) => !names.has(name) && !names.has(name.replace(/_(sum|count)$/, "")));
      expect(unknown, file).to.deep.equal([]);
    }
  });
});
