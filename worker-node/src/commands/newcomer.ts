import { describeError } from "@conun/sdk";
import { shortText } from "../simulate/describe.ts";
import type { CommandContext } from "./context.ts";
import { offerFleet } from "./home-pc.ts";
import { hasOperator } from "./operator.ts";
import { simulate } from "./simulate.ts";

/** Shows somebody whose machine has no stake what it would have earned, and how to stake. Never fails. */
export async function showNewcomer(context: CommandContext): Promise<void> {
  const { loaded, out, signal } = context;
  if (hasOperator(loaded)) {
    out.note("This worker has no stake, so it cannot take work yet. It starts automatically once it has some.");
  }
  offerFleet(context);
  try {
    const { week, advice } = await simulate(context);
    out.note(`\n${shortText(week, advice)}\n`);
  } catch (error) {
    if (!signal.aborted) out.note(`Potential earnings cannot be estimated: ${describeError(error).message}`);
  }
}
