import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { formatTakeover, type MakeOptions, makeTakeover } from "@conun/network-node/internal";
import { type Address, sameAddress } from "@conun/sdk";
import { networkOf } from "../../../connect.ts";
import { cliError } from "../../../errors.ts";
import { writeNamed } from "../../../files.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { progressBar } from "../../../output/progress.ts";
import { summaryOf } from "./summary.ts";

export interface Options extends Pick<MakeOptions, "block" | "fromBlock"> {
  readonly out: string;
  readonly token?: Address;
  readonly holder?: readonly Address[];
}

/** Milliseconds between two lines of progress, where there is no bar. */
const PAUSE_MS = 5_000;

async function sourceOf(context: Context, token: Address | undefined) {
  const { config } = context;
  if (token !== undefined && config.deployment === undefined) {
    if (config.rpc.length > 0) return { rpc: config.rpc, token };
    throw cliError("USAGE", "--token needs an endpoint of its chain.", { hint: "Add --rpc." });
  }
  const { rpc, deployment } = await networkOf(context);
  if (token === undefined || sameAddress(token, deployment.token)) return { rpc, token: deployment.token, deployment };
  throw cliError("USAGE", `The deployment's token is ${deployment.token}.`, { hint: "Give only one of the two." });
}

/** `conun network takeover make`: writes the file that proves who holds a token. */
export async function makeCommand(context: Context, options: Options): Promise<void> {
  const { out, signal, dryRun } = context;
  const { out: path, block, fromBlock, holder: holders } = options;
  // Said before the reading, which may take long.
  if (existsSync(path)) throw cliError("OUTPUT_EXISTS", `${path} exists.`, { hint: "Choose another file." });
  if (!existsSync(dirname(path))) throw cliError("USAGE", `There is no folder ${dirname(path)}.`);
  const source = await sourceOf(context, options.token);
  const bar = progressBar(out, PAUSE_MS);
  const onProgress: MakeOptions["onProgress"] = (what, done, of) =>
    bar.tell(done / Math.max(1, of), `read ${done} of ${of} ${what}`);
  const making = makeTakeover({ ...source, block, fromBlock, holders, onProgress, signal });
  const { file, takeover } = await making.finally(() => bar.end());
  if (!dryRun) await writeNamed(path, formatTakeover(file));
  const { value, text } = summaryOf(takeover);
  const next = `Publish ${path}, and create the network: ${COMMAND} network new NAME --takeover ${path}`;
  const end = `The old token continues to exist.\n${dryRun ? "nothing was written (--dry-run)" : next}`;
  out.result({ ok: true, ...(dryRun ? { dryRun } : { file: path }), ...value }, `${text}\n\n${end}`);
}
