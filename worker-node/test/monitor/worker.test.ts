import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { createLog } from "../../src/log.ts";
import { createWorker } from "../../src/node.ts";
import type { Worker } from "../../src/worker.ts";
import { primesUpTo, Stage } from "../lib/stage.ts";
import { until } from "../lib/wait.ts";

describe("monitor of a worker", function () {
  this.timeout(60_000);
  let stage: Stage;
  let worker: Worker;
  let dataDir: string;
  let url: string;

  before(async () => {
    stage = await Stage.open();
    await stage.staff(1, 2);
    dataDir = stage.folder();
    worker = await createWorker({
      ...{ operator: stage.wallet(2), rpc: stage.node.url, deployment: stage.deployment, dataDir },
      ...{ lockDir: stage.folder(), log: createLog("silent") },
      config: { work: { cores: 1 }, monitor: { enabled: true, port: 0 } },
    });
    await worker.start();
    url = worker.monitorUrl ?? "";
  });
  after(async () => {
    await worker?.stop();
    await stage?.close();
  });

  const values = (text: string) =>
    new Map(
      text
        .split("\n")
        .filter((line) => line !== "" && !line.startsWith("#"))
        .map((line): [string, number] => [line.slice(0, line.lastIndexOf(" ")), Number(line.split(" ").at(-1))]),
    );
  const scrape = async () => values(await (await fetch(`${url}/metrics`)).text());

  it("is ready, and says so check by check", async () => {
    const response = await fetch(`${url}/readyz`);
    const { ready, checks } = await response.json();
    expect(checks.filter(({ ok }: { ok: boolean }) => !ok)).to.deep.equal([]);
    expect([response.status, ready]).to.deep.equal([200, true]);
    expect(checks.map(({ name }: { name: string }) => name)).to.include.members(["chain", "journal", "stake", "gas"]);
  });

  it("counts what a job brought, once, and the file says the same", async () => {
    await stage.post({ inputs: primesUpTo(10, 20, 30, 40) });
    const paid = await until("both batches are paid", async () => {
      const now = await scrape();
      return (now.get("conun_earned_total") ?? 0) > 0 && now.get('conun_worker_results{state="revealed"}') === 0
        ? now
        : undefined;
    });
    expect(paid.get("conun_worker_up")).to.equal(1);
    expect(paid.get('conun_worker_state{reason="works"}')).to.equal(1);
    expect(paid.get('conun_worker_tasks_total{outcome="halted"}')).to.be.within(4, 5); // one may be a sample
    expect(paid.get("conun_worker_task_duration_seconds_count")).to.equal(
      paid.get('conun_worker_tasks_total{outcome="halted"}'),
    );
    expect(paid.get("conun_worker_steps_total")).to.be.greaterThan(0);
    expect(paid.get("conun_gas_spent_total")).to.be.greaterThan(0);
    expect([...paid.keys()].some((key) => /^conun_tx_total\{kind="\w+",status="confirmed"\}$/.test(key))).to.equal(
      true,
    );
    // All that this owner was credited came from here, and none of it is withdrawn below 10 CON.
    const credited = await until("the account is read again", async () => {
      const now = await scrape();
      return now.get("conun_pending_amount") === now.get("conun_earned_total") ? now : undefined;
    });
    expect(credited.get("conun_earned_total")).to.be.greaterThan(0);
    const names = (of: Iterable<string>) => [...of].sort().join("\n");
    const file = await until("the file says the same", async () => {
      const written = values(readFileSync(join(dataDir, "metrics.prom"), "utf8"));
      return names(written.keys()) === names((await scrape()).keys()) ? written : undefined;
    });
    // What earlier versions wrote there.
    expect([...file.keys()]).to.include.members(['conun_worker_held{reason=""}', "conun_worker_refuted_total"]);
  });

  it("says with its last words that it stopped", async () => {
    await worker.stop();
    const file = values(readFileSync(join(dataDir, "metrics.prom"), "utf8"));
    expect(file.get("conun_worker_up")).to.equal(0);
    expect(file.get('conun_worker_state{reason="stopped"}')).to.equal(1);
    const gone = await fetch(`${url}/healthz`).catch(() => undefined);
    expect(gone).to.equal(undefined);
  });
});
