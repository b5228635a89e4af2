import { type Responses, Transcript } from "./transcript.ts";

/** Responses of a public coordinator's port. @param node The address of a node that has computed for it. */
export async function coordinatorResponses(url: string, node: string): Promise<Responses> {
  const transcript = new Transcript(url, /\.downloads$/);
  for (const path of ["/fleet/terms", "/networks.json"]) await transcript.ask(path);
  await transcript.ask(`/fleet/nodes/${node}`, {}, "/fleet/nodes/NODE");
  await transcript.ask("/fleet/terms", { method: "POST" });
  return transcript.responses;
}
