import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { UsageReport } from "@conun/sdk/internal";
import { pack } from "./archive.ts";
import { home } from "./market.ts";
import type { Release } from "./release.ts";
import { createValidator, runValidator, saveValidator } from "./validator.ts";

export interface ClosedFacts {
  /** Secrets of the invitations, by user. Only `member` has used its own. */
  readonly secrets: Readonly<Record<"member" | "unused" | "revoked", string>>;
  /** The job that `member` posted. */
  readonly jobId: string;
  /** The month of the recording, and what the administrator's report says of it. */
  readonly month: string;
  readonly usage: UsageReport["users"];
}

/** Records a closed network's validator and the folder of a user who has posted a job. Needs geth and CometBFT. */
export async function recordClosed(release: Release, folder: string, out: string): Promise<void> {
  const node = await release.module<typeof import("@conun/network-node/internal")>("network-node/src/internal.ts");
  const path = await createValidator(node, join(folder, "validators"), { closed: true });
  const user = home(folder, "user", {
    "conun.toml": 'wallet = "config/wallet.json"\npassword_file = "config/password"\n',
  });
  const administrator = home(folder, "administrator", {});
  const administer = (...args: string[]) => release.run("conun", ["network", ...args, "--member", path], administrator);
  const invite = async (...args: string[]): Promise<string> =>
    String((await administer("invite", ...args)).invitation).slice(-40);

  await using stack = new AsyncDisposableStack();
  const { member } = await runValidator(node, path, stack);
  await member.founded(AbortSignal.timeout(200_000));
  const secrets = {
    member: await invite("member", "--compute", "500", "--storage-quota", "20MB"),
    unused: await invite("unused", "--worker", "--expires", "2099-12-31"),
    revoked: await invite("revoked"),
  };
  await administer("revoke", "revoked");
  await release.run("conun", ["wallet", "new"], user);
  writeFileSync(join(user, "inputs.txt"), "1000\n");
  const map = ["job", "map", release.path("examples/primes/primes.wasm"), "--lines", "inputs.txt", "--budget", "5"];
  const invited = ["--network", `${member.url}/invite/${secrets.member}`];
  const { jobId } = await release.run("conun", [...map, ...invited, "--no-wait", "--yes"], user);
  const month = new Date().toISOString().slice(0, 7);
  const { users } = await administer("usage", "--month", month);
  await stack.disposeAsync();

  saveValidator(path, join(out, "closed"), { secrets, jobId, month, usage: users });
  pack(user, join(out, "closed-user.br"));
}
