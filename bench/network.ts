// A network of one's own: four members on this machine, each a `conun network start` of its own. Linux only.
// Arguments: parts to run, all if none is named.
import { chosen } from "./lib/parts.ts";
import type { Bench, Row } from "./lib/report.ts";
import { job } from "./network/job.ts";
import { type Members, startMembers } from "./network/members.ts";
import { away, idle } from "./network/resting.ts";
import { final, transfers } from "./network/sending.ts";

type Part = (members: Members) => Promise<readonly Row[]>;

/** In the order in which they run: the largest blocks come last, so that no other part pays for them. */
const PARTS: ReadonlyMap<string, Part> = new Map(Object.entries({ final, away, idle, job, transfers }));

export const run: Bench = async (context) => {
  const { args, log } = context;
  const wanted = chosen(args, [...PARTS.keys()]);
  await using members = await startMembers(context);
  const rows: Row[] = [];
  for (const [name, part] of PARTS) {
    if (!wanted.includes(name)) continue;
    const found = await part(members);
    log(found.map((row) => `${row.name}: ${row.value}`).join(", "));
    rows.push(...found);
  }
  return { rows };
};
