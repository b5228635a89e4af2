import type { AssignmentRef } from "../../../sdk/src/protocol/dispute.ts";
import type { Address } from "../../../sdk/src/protocol/primitives.ts";
import { WATCHER } from "../world/accounts.ts";
import type { Cast } from "../world/cast.ts";
import { LATENCY } from "../world/scene.ts";
import { isFoundOut, TASK_SECONDS } from "./workers.ts";

/** What the worker's software does before its first batch. */
export async function requirePledges({ scene }: Cast, from: Address): Promise<void> {
  if (!scene.has("market.requirePledges")) return;
  const id = await scene.read("registry.allotmentOf", from, scene.contracts.address("disputeGame"));
  await scene.must({ from, name: "market.requirePledges", args: { id } });
}

/** The watcher pledges the right root against each wrong result, and all pledges are opened when their batch is settled. */
export function playPledges(cast: Cast): void {
  const { scene, board } = cast;
  if (!scene.has("market.pledge")) return;
  scene.on<AssignmentRef>("ResultRevealed", ({ jobId, batch, slot, turn }) => {
    const ref = { jobId, batch, slot, turn };
    if (!isFoundOut(cast, ref)) return;
    const commitment = board.pledge(WATCHER, ref, "right");
    scene.planOnce(commitment, scene.now + TASK_SECONDS, {
      from: WATCHER,
      name: "market.pledge",
      args: { commitment },
    });
  });
  scene.on<AssignmentRef>("BatchSettled", ({ jobId, batch }) => {
    for (const [commitment, pledge] of board.pledges) {
      if (pledge.jobId !== jobId || pledge.batch !== batch || pledge.sender === undefined) continue;
      const call = { from: pledge.sender, name: "market.openPledge", args: { ...pledge } };
      scene.planOnce(`open ${commitment}`, scene.now + LATENCY, call);
    }
  });
}
