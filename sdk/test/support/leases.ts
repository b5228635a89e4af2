import { invitedRpc, openTrustedLab } from "../../../test/lib/trusted-lab.ts";
import { MailboxLink } from "../../../worker-node/src/services/leases/mailbox-link.ts";

/** Makes the pools of a `poolScene` those of a trusted lab. Each test gets a new client, which remembers no earlier pool. */
export function inTrustedLab(scene) {
  before(async () => {
    scene.trustedLab = await openTrustedLab(scene.bench.anvil, scene.conun.client);
  });
  after(() => scene.trustedLab.stop());
  beforeEach(async () => {
    const { bench, trustedLab } = scene;
    scene.conun = await bench.conun(0, {
      rpc: invitedRpc(trustedLab.url),
      deployment: bench.deployment,
      pollingMs: 200,
    });
  });
}

/** Tells a job's mailbox that a worker runs these batches and no others. */
export async function reportLeases(job, operator, batches, finished = []) {
  const { block, postedBlock } = await job.state();
  const held = batches.map((batch) => ({
    batch,
    seconds: 0,
    state: finished.includes(batch) ? "finished" : "running",
  }));
  const link = new MailboxLink({ id: job.id, hint: job.hint, postedBlock }, operator.signer);
  await link.send({ block, held, claimers: [], results: [] });
}
