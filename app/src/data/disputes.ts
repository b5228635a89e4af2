import { reader } from "./conun.ts";

/** Unix seconds until which whoever's turn it is has to move: only the chain keeps these clocks. */
export async function loadTurnEnd(id: string, signal: AbortSignal): Promise<number> {
  const [{ client }, { clockEnd, getGameClock }] = await Promise.all([reader(), import("@conun/sdk/dispute")]);
  return clockEnd(await getGameClock(client, { id: id as `0x${string}`, signal }));
}

/** The bytes that answered a data request; undefined if nobody did. */
export async function loadShownBytes(id: string, signal: AbortSignal): Promise<string | undefined> {
  const [{ client }, { getDisputeEvents }] = await Promise.all([reader(), import("@conun/sdk/dispute")]);
  for await (const { events } of getDisputeEvents(client, { id: id as `0x${string}`, names: ["ChunkShown"], signal })) {
    for (const event of events) if (event.name === "ChunkShown") return event.shown.data;
  }
  return undefined;
}
