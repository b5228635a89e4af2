import { address, type ListedDispute, NOBODY } from "@conun/sdk";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { table } from "../../output/output.ts";
import { attachJob } from "../job/job-id.ts";

/** `conun dispute list`: games that were begun. */
export async function listDisputesCommand(
  context: Context,
  options: { readonly job?: string; readonly challenger?: string },
): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const { signal } = context;
  const job = options.job === undefined ? undefined : await attachJob(context, conun, options.job);
  const resolver = job?.spec.resolver;
  if (resolver === NOBODY) {
    const text = "no disputes: this is a quorum job, whose results cannot be challenged";
    context.out.result({ ok: true, games: [] }, text);
    return;
  }
  const filter = {
    ...(job && { jobId: job.id }),
    resolver,
    ...(options.challenger === undefined ? {} : { challenger: address(options.challenger, "challenger") }),
    signal,
  };
  const games: ListedDispute[] = [];
  for await (const game of conun.disputes(filter)) games.push(game);
  context.out.result(
    {
      ok: true,
      games: games.map(({ id, game, clock, block }) => ({ gameId: id, ...game, state: clock.state, block })),
    },
    games.length === 0
      ? "no disputes"
      : table(games, {
          dispute: ({ id }) => id,
          state: ({ clock }) => clock.state,
          job: ({ game }) => game.jobId,
          "batch/slot/turn": ({ game }) => `${game.batch}/${game.slot}/${game.turn}`,
          position: ({ game }) => game.position,
          challenger: ({ game }) => game.challenger,
        }),
  );
}
