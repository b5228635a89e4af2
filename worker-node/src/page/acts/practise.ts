import { con } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import type { CommandContext } from "../../commands/context.ts";
import { localState } from "../../commands/status.ts";
import { workerError } from "../../errors.ts";
import { PROGRAMS } from "../../simulate/programs.ts";
import { readStanding } from "../standing.ts";

/** One batch each: the workers of `conun dev` take their part too. */
const TASKS = 6;
/** So little that any stake covers it. */
const TERMS = { budget: con("5"), bond: con("0.1"), price: { taskFee: con("0.05") } } as const;

/** Posts a small job on the local network, of its own play money: nobody else has work for a newcomer there. */
export async function practise(context: CommandContext): Promise<void> {
  const { signal } = context;
  const { network, isLocal } = await readStanding(context);
  if (!isLocal) throw workerError("USAGE", "Only a local network has test tokens.");
  const scopes = (await localState(context)).status?.account.scopes ?? [];
  const market = scopes.find(({ scope }) => scope.toLowerCase() === network.deployment.market.toLowerCase());
  const resolver = BigInt(market?.allottedUnits ?? 0) > 0n ? "votes" : "proofs";
  const conun = await Conun.connect({ network, signal });
  try {
    const inputs = Array.from({ length: TASKS }, (_, task) => ({ stdin: new TextEncoder().encode(String(task)) }));
    const program = new Uint8Array(Buffer.from(PROGRAMS.sha256 ?? "", "base64"));
    await conun.map(program, inputs, {
      ...TERMS,
      name: "Practice",
      resolver,
      replicas: 1,
      batchSize: 1,
      retries: 0,
      repost: false,
      signal,
    });
  } finally {
    await conun.close();
  }
}
