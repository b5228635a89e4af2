import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { LocalNetwork } from "./network.ts";
import { post, type Responses, Transcript } from "./transcript.ts";

const CONFIG = `network = "local"
key = { file = "config/operator.json", password_file = "config/password" }
work = { cores = 1 }
monitor = { enabled = true, host = "127.0.0.1", port = 0 }
phones = { enabled = true, host = "127.0.0.1", port = 0 }
`;

/** Responses of the three servers of a new worker without stake. */
export async function workerResponses({ release, home }: LocalNetwork): Promise<Record<string, Responses>> {
  mkdirSync(join(home, "config"), { recursive: true, mode: 0o700 });
  writeFileSync(join(home, "config", "worker.toml"), CONFIG);
  writeFileSync(join(home, "config", "password"), "a password for tests", { mode: 0o600 });
  await release.run("conun-worker", ["init"], home);
  const worker = release.start("conun-worker", ["start"], home);
  const page = release.start("conun-worker", ["page", "--port", "0"], home);
  try {
    const [{ phones }, { ownerUrl }] = await Promise.all([worker.first(), page.first()]);
    const monitor = new Transcript(/"url":"([^"]+)"/.exec(worker.log)?.[1] ?? "");
    for (const path of ["/metrics", "/healthz", "/readyz", "/nowhere"]) await monitor.ask(path);
    return {
      "worker monitor": monitor.responses,
      "worker page": await pageResponses(new URL(String(ownerUrl))),
      "worker phones": await phoneResponses(String(phones)),
    };
  } finally {
    await Promise.all([worker.end("SIGTERM"), page.end("SIGTERM")]);
  }
}

async function pageResponses({ origin, hash }: URL): Promise<Responses> {
  const transcript = new Transcript(origin);
  for (const path of ["/", "/machines.json", "/nowhere"]) await transcript.ask(path);
  await transcript.ask("/owner/view", {}, "/owner/view without the secret");
  const { secret } = await (await transcript.ask("/owner/enter", post({ ticket: hash.slice(1) }, { origin }))).json();
  const headers = { origin, authorization: `Bearer ${secret}` };
  await transcript.ask("/owner/view", { headers });
  await transcript.ask("/owner/act", post({ act: "pause" }, headers));
  return transcript.responses;
}

async function phoneResponses(invitation: string): Promise<Responses> {
  const transcript = new Transcript(invitation, /\.downloads$/);
  const headers = { authorization: `Bearer ${invitation.split("join=")[1]}` };
  const device = { name: "phone", memoryBytes: 2 ** 28 };
  await transcript.ask("/networks.json");
  await transcript.ask("/phones/join", post(device), "/phones/join without the token");
  const { phone } = await (await transcript.ask("/phones/join", post(device, headers))).json();
  await transcript.ask("/phones/program?id=unknown", { headers });
  await transcript.ask(`/phones/tasks?phone=${phone}`, post({}, headers), "/phones/tasks malformed");
  await transcript.ask(`/phones/leave?phone=${phone}`, { method: "POST", headers }, "/phones/leave");
  return transcript.responses;
}
