import type { AssignmentRef } from "../../../sdk/src/protocol/dispute.ts";
import type { JobSpec } from "../../../sdk/src/protocol/market.ts";
import { type Address, type Hex, NOBODY, ZERO_HASH } from "../../../sdk/src/protocol/primitives.ts";
import { NOISE } from "../moves/invent.ts";
import type { Cast } from "../world/cast.ts";
import { PROGRAMS } from "../world/work.ts";

type About = Partial<AssignmentRef> & { readonly calldatas?: readonly Hex[] };

/** What happens in a market, in words: events with who caused them and what they are about, and what players were refused. */
export function featuresOf({ scene, board, coalition }: Cast): ReadonlySet<string> {
  const features = new Set<string>();
  const sideOf = (account: unknown): string => (coalition.has(account as Address) ? "own" : "other");
  const natureOf = ({ requester, resolver, project, programId, budget }: JobSpec): unknown[] => [
    sideOf(requester),
    resolver === NOBODY && "votes",
    project !== ZERO_HASH && "project",
    programId === PROGRAMS.endless && "endless",
    budget === 0n && "unfunded",
  ];
  scene.witnesses.push(({ from, name }, { error }) => error && features.add(`${sideOf(from)} ${name} ${error}`));
  scene.on<About>("*", ({ jobId, batch, slot, calldatas }, { name, fields, call }) => {
    if (NOISE.includes(name)) return;
    const job = jobId && board.jobs.get(jobId);
    const result =
      job &&
      batch !== undefined &&
      slot !== undefined &&
      job.batches[Number(batch)] &&
      board.assignment({ jobId, batch, slot });
    const words = [
      sideOf(call.from),
      name,
      ...(job ? natureOf(job.spec) : []),
      result && `${sideOf(result.owner)} ${board.sealed(result)?.way}`,
      fields.ending,
      coalition.has((fields.beneficiary ?? fields.winner) as Address) && "for own",
      name === "ProposalCreated" && calldatas?.[0]?.slice(0, 10),
    ];
    features.add(words.filter(Boolean).join(" "));
  });
  return features;
}
