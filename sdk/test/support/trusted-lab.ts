import { invitedRpc, openTrustedLab } from "../../../test/lib/trusted-lab.ts";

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
