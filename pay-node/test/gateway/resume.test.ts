import { deepEqual } from "node:assert/strict";
import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { con } from "@conun/sdk";
import { at } from "../../../scripts/lib/workspace.ts";
import { Bench } from "../../../sdk/test/support/bench.ts";
import { openWire } from "../../../test/lib/proxy.ts";
import { until } from "../../../test/lib/until.ts";
import { Jobs } from "../../src/gateway/jobs.ts";
import { Records } from "../../src/gateway/records.ts";

describe("a gateway that starts during an outage", function () {
  this.timeout(60_000);

  it("resumes an interrupted job within a challenge window, and challenges its forgery", async () => {
    await using parts = new AsyncDisposableStack();
    const records = new Records(parts.use(mkdtempDisposableSync(join(tmpdir(), "conun-"))).path);
    parts.defer(() => records.close());
    const bench = parts.adopt(await Bench.start(), (one) => one.stop());
    const wire = parts.adopt(await openWire(bench.anvil.url), (one) => one.stop());
    const { deployment } = bench;
    const conun = await bench.conun(0, { rpc: wire.url, deployment });
    const forger = await bench.worker(2, deployment.disputeGame);
    const options = { auditRate: 0, bond: con("10"), timeouts: { verify: 3600, execute: 3600 } };
    const job = await conun.map(readFileSync(at("examples/primes/primes.wasm")), ["10"], options);
    await forger.forge({ jobId: job.id, spec: job.spec, hint: job.hint }, [0n]);
    await bench.anvil.request("anvil_mine", "0x4"); // the audit is drawn from a later block
    await forger.revealAll(job.id);
    records.addJob({ id: job.id, block: deployment.block, budget: job.spec.budget, ends: Date.now() });

    const jobs = new Jobs({ conun, records, check: 1, waitSeconds: 0, onError: () => undefined });
    const stop = new AbortController();
    parts.defer(() => {
      stop.abort();
      return jobs.idle();
    });
    wire.cut();
    await jobs.resume(stop.signal);
    wire.mend();
    const dueSoon = records.jobs(Date.now() + 10_000);
    deepEqual(
      dueSoon.map(({ id }) => id),
      [job.id],
    );

    records.postpone(job.id, 0);
    await jobs.resume(stop.signal);
    await until("it is closed and challenged", async () => {
      const { closed, timeline } = await job.state();
      return closed && timeline.some(({ name }) => name === "ResultContested");
    });
  });
});
