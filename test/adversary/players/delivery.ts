import type { AssignmentRef } from "../../../sdk/src/protocol/dispute.ts";
import { keeperOf } from "../../../sdk/src/protocol/keeper.ts";
import { sameAddress } from "../../../sdk/src/protocol/primitives.ts";
import { KEEPER } from "../world/accounts.ts";
import type { Cast } from "../world/cast.ts";
import { DAY } from "../world/prices.ts";
import { LATENCY } from "../world/scene.ts";
import { isAttended } from "./workers.ts";

/** The honest keeper confirms outputs that were stored with it. Any other is taken to refuse: then workers show them. */
export function playDelivery(cast: Cast): void {
  const { scene, board } = cast;
  scene.on<AssignmentRef>("ResultRevealed", ({ jobId, batch, slot, turn }) => {
    const [{ spec }, result] = [board.job(jobId), board.assignment({ jobId, batch, slot, turn })];
    const { way, story } = board.sealed(result) ?? {};
    // A receipt is for a root, whoever shows it.
    const isStored = way === "right" || way === "wrong" || (way === "copied" && board.isStored({ jobId, batch }));
    if (keeperOf(spec) === undefined || !isStored) return;
    const matter = `deliver ${jobId}/${batch}/${slot}/${turn}`;
    if (sameAddress(keeperOf(spec), KEEPER)) {
      const args = { spec, receipts: [{ batch, resultRoot: result.resultRoot, signature: "0x" }] };
      scene.planOnce(matter, scene.now + LATENCY, { from: KEEPER, name: "market.deliver", args });
    } else if (story !== undefined && isAttended(cast, result)) {
      const chunks = [story.answer({ kind: "output", batch, index: 0 })];
      const args = { spec, batch, slot, position: 0n, index: 0, chunks };
      scene.planOnce(matter, scene.now + DAY, { from: result.operator, name: "market.showOutputs", args });
    }
  });
}
