// The index of a network's member, as `conun network start` runs it: its one argument is JSON with `rpc`, `storage`,
// `port` and `deployment`. It prints a line of JSON when it has caught up, `{ url }`, and `{ why }` when it ends by itself.
import { once } from "node:events";
import { untilAborted } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import { type SubgraphOptions, startSubgraph } from "./subgraph.ts";

/** Blocks are a second apart at least, and an idle member is to cost next to nothing. */
const POLLING_MS = 1_000;

const say = (value: object): boolean => process.stdout.write(`${JSON.stringify(value)}\n`);

const ending = new AbortController();
void once(process, "SIGTERM").then(() => ending.abort());
try {
  const place = JSON.parse(process.argv[2] ?? "") as Omit<SubgraphOptions, "signal">;
  const subgraph = await startSubgraph({ ...place, pollingMs: POLLING_MS, signal: ending.signal });
  say({ url: subgraph.url });
  await untilAborted(AbortSignal.any([ending.signal, subgraph.lost]));
  await subgraph.stop();
  subgraph.lost.throwIfAborted();
} catch (error) {
  say({ why: describeError(error).message.split("\n", 1)[0] });
}
