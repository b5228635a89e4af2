import type { Actions } from "@conun/cli-kit/internal";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Context } from "../../globals.ts";
import { addresses, amount, JOB, whole } from "../job/options.ts";

export function addDisputeCommands(program: Command, act: Actions<Context>): void {
  program
    .command("audit-job")
    .description("recompute a job's results to find wrong ones, and optionally challenge them")
    .argument("<job>", JOB)
    .option("--share <p>", "fraction of each batch's tasks to recompute, above 0 and at most 1", share, 1)
    .option("--worker <address>", "check only batches computed by this owner's workers (repeatable)", addresses)
    .option("--challenge", "challenge wrong results and see the disputes through; requires bonds in the native token")
    .action(act(async () => (await import("./audit.ts")).auditCommand));

  const dispute = program.command("dispute").description("challenge results, follow disputes and verify fraud proofs");
  dispute
    .command("list")
    .description("list disputes")
    .option("--job <job>", "only disputes about this job")
    .option("--challenger <address>", "only disputes opened by this account")
    .action(act(async () => (await import("./list.ts")).listDisputesCommand));
  const slotted = (command: Command): Command =>
    command
      .argument("<job>", JOB)
      .requiredOption("--batch <n>", "batch number", whole(0, Number.MAX_SAFE_INTEGER))
      .option("--slot <n>", "slot within the batch", whole(0, 15), 0);
  slotted(dispute.command("open"))
    .description("challenge one position of a result and see the dispute through; requires a bond in the native token")
    .requiredOption("--position <n>", "position in the batch, from 0", whole(0, 2 ** 32 - 1))
    .option("--force", "challenge even if this machine computes the same result")
    .action(act(async () => (await import("./open.ts")).openDisputeCommand));
  slotted(dispute.command("request"))
    .description(
      "pay to have 4096 bytes of an output, an input or the code published; a worker that fails to publish is refuted",
    )
    .option("--position <n>", "position in the batch, from 0", whole(0, 2 ** 32 - 1), 0)
    .addOption(
      new Option("--of <what>", "which data to request").choices(["output", "input", "code"]).default("output"),
    )
    .option("--chunk <n>", "index of the 4096-byte chunk, from 0", whole(0, 2 ** 20), 0)
    .option("--out <file>", "output file (default: standard output)")
    .action(act(async () => (await import("./data-request.ts")).dataRequestCommand));
  dispute
    .command("reward")
    .description("open your challenger commitments for a job's refuted results, and claim rewards that are due")
    .argument("<job>", JOB)
    .action(act(async () => (await import("./reward.ts")).rewardCommand));
  dispute
    .command("outputs")
    .description("pay to have a job's missing outputs published on chain; a worker that fails to publish is refuted")
    .argument("<job>", JOB)
    .requiredOption("--max-coins <amount>", "maximum cost, in the native token", amount)
    .option("--out <folder>", "folder for the results")
    .action(act(async () => (await import("./outputs.ts")).outputsCommand));
  dispute
    .command("withdraw")
    .description("withdraw the native tokens credited to you by disputes and data requests")
    .action(act(async () => (await import("./withdraw.ts")).withdrawCommand));
  dispute
    .command("show")
    .description("show the state of a dispute")
    .argument("<game>", "dispute id")
    .option("--follow", "print each move until the dispute ends")
    .action(act(async () => (await import("./show.ts")).showDisputeCommand));
  dispute
    .command("explain")
    .description("show both claims, the deciding instruction, both states, and the transactions with their gas")
    .argument("<game>", "dispute id")
    .action(act(async () => (await import("./show.ts")).explainDisputeCommand));
  dispute
    .command("evidence")
    .description("export an evidence bundle that anyone can use to verify a fraud proof offline")
    .argument("<game>", "dispute id")
    .option("--out <file>", "output file (default: standard output)")
    .action(act(async () => (await import("./evidence.ts")).evidenceCommand));
  dispute
    .command("verify-evidence")
    .description("verify an evidence bundle offline")
    .argument("<file>", "the evidence bundle")
    .option("--fast", "run the task on the fast interpreter instead of the reference interpreter")
    .option("--trace <n>", "print this many steps, ending with the deciding step", whole(1, 100_000))
    .action(act(async () => (await import("./evidence.ts")).verifyEvidenceCommand));
}

function share(text: string): number {
  const value = Number(text);
  if (value > 0 && value <= 1) return value;
  throw new InvalidArgumentError("It must be a number above 0 and at most 1, like 0.05.");
}
