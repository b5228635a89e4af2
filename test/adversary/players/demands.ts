import type { Demand } from "../../../sdk/src/dispute/demand/demand.ts";
import type { AssignmentRef, DemandState } from "../../../sdk/src/protocol/dispute.ts";
import type { Address, Hex } from "../../../sdk/src/protocol/primitives.ts";
import type { Cast } from "../world/cast.ts";
import { type Call, LATENCY } from "../world/scene.ts";
import { isAttended } from "./workers.ts";

/** The call that asks for a chunk of a result's output. */
export async function demandOf(
  { scene, board }: Cast,
  from: Address,
  ref: AssignmentRef,
  index: number,
): Promise<Call> {
  const args = { ...ref, spec: board.job(ref.jobId).spec, kind: "output", position: 0n, index };
  return { from, name: "disputeGame.demand", args, value: await scene.read<bigint>("disputeGame.demandPayment") };
}

/** Holders of results answer demands, and those who asked end them. */
export function playDemands(cast: Cast): void {
  const { scene, board } = cast;
  scene.on<Demand & { id: Hex; demander: Address }>("ChunkDemanded", (asked) => {
    const { spec } = board.job(asked.jobId);
    const statusOf = () => scene.read<{ state: DemandState; until: number }>("disputeGame.demandStatus", asked.id);
    scene.plan(`answer ${asked.id}`, scene.now + LATENCY, async () => {
      const holder = board.assignment(asked);
      const story = isAttended(cast, holder) ? board.sealed(holder)?.story : undefined;
      if (story === undefined || (await statusOf()).state !== "open") return undefined;
      return { from: holder.operator, name: "disputeGame.answer", args: { asked, spec, shown: story.answer(asked) } };
    });
    scene.plan(`end ${asked.id}`, scene.now + 2 * LATENCY, async () => {
      const { state, until } = await statusOf();
      if (state !== "open" && state !== "held") return undefined;
      if (scene.now <= until) return until + 1;
      const isRefuted = board.assignment(asked).status !== "revealed";
      const end = state === "held" ? "close" : board.void ? "cancel" : isRefuted ? "collect" : "timeout";
      return { from: asked.demander, name: `disputeGame.${end}Demand`, args: { asked, spec } };
    });
  });
}
