import * as z from "zod/mini";
import type { JobId } from "../../protocol/primitives.ts";
import type { PastEarnings, WorkSum } from "../questions.ts";
import { type Earner, earningsOf, NOTHING, plus } from "../sums.ts";
import { big, by, bytes } from "./fields.ts";
import type { SubgraphView } from "./view.ts";

const ENDED = ["PAID", "REFUTED", "EXPIRED", "RELEASED"] as const;

const assignment = z.object({
  id: bytes,
  job: by(bytes),
  status: z.enum(ENDED),
  earned: big,
  penalty: big,
  slash: z.nullable(z.object({ amount: big })),
});

const ASSIGNMENTS = {
  text: `query Assignments($block: Bytes!, $where: Assignment_filter!, $first: Int!) {
    rows: assignments(block: { hash: $block }, where: $where, first: $first) {
      id job { id } status earned penalty slash { amount }
    }
  }`,
  data: z.object({ rows: z.array(assignment) }),
};

const WITHDRAWALS = {
  text: `query Withdrawals($block: Bytes!, $where: Withdrawal_filter!, $first: Int!) {
    rows: withdrawals(block: { hash: $block }, where: $where, first: $first) { id amount }
  }`,
  data: z.object({ rows: z.array(z.object({ id: bytes, amount: big })) }),
};

const ACCOUNTS = {
  text: `query Accounts($block: Bytes!, $owner: ID!) {
    account(block: { hash: $block }, id: $owner) { credit }
    owner(block: { hash: $block }, id: $owner) { earned withheld }
  }`,
  data: z.object({
    account: z.nullable(z.object({ credit: big })),
    owner: z.nullable(z.object({ earned: big, withheld: big })),
  }),
};

/** Asks a subgraph what somebody earned and lost. */
export async function askEarnings(view: SubgraphView, earner: Earner): Promise<PastEarnings> {
  const { operator, from } = earner;
  const owner = earner.owner.toLowerCase();
  const since = (field: string) => (from === undefined ? {} : { [field]: String(from) });
  const whose = { owner, ...(operator === undefined ? {} : { operator: operator.toLowerCase() }) };
  const [accounts, withdrawals, assignments] = await Promise.all([
    view.ask(ACCOUNTS, { owner }),
    view.all(WITHDRAWALS, { account: owner, kind: "EARNINGS", ...since("time_gte") }),
    view.all(ASSIGNMENTS, { ...whose, status_in: ENDED, ...since("endedAt_gte") }),
  ]);
  const jobs: Record<JobId, WorkSum> = {};
  for (const one of assignments) {
    const sum = sumOf(one);
    const id = one.job.id as JobId;
    if (sum !== undefined) jobs[id] = plus(jobs[id] ?? NOTHING, sum);
  }
  return earningsOf(earner, jobs, {
    credit: accounts.account?.credit ?? 0n,
    withdrawn: withdrawals.reduce((sum, { amount }) => sum + amount, 0n),
    earnedByOwner: accounts.owner?.earned ?? 0n,
    withheld: accounts.owner?.withheld,
  });
}

/** What came of one assignment; undefined if nothing did. */
function sumOf({ status, earned, penalty, slash }: z.infer<typeof assignment>): WorkSum | undefined {
  if (status === "PAID") return { ...NOTHING, batches: 1, earned };
  if (status === "REFUTED") return { ...NOTHING, refuted: 1, slashed: slash?.amount ?? 0n };
  return penalty === 0n ? undefined : { ...NOTHING, late: 1, penalties: penalty };
}
