import type { Actions } from "@conun/worker-node/cli";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Context } from "../../globals.ts";
import { addresses, amount, JOB, whole } from "../job/options.ts";

export function addDisputeCommands(program: Command, act: Actions<Context>): void {
  program
    .command("audit-job")
    .description("compute results of a job again, and challenge what is wrong")
    .argument("<job>", JOB)
    .option("--share <p>", "part of each batch's tasks that is computed again, above 0 and at most 1", share, 1)
    .option(
      "--worker <address>",
      "only batches that this owner's workers have answered; repeat it for several",
      addresses,
    )
    .option("--challenge", "challenge wrong results and play to the end; takes bonds of the chain's coin")
    .action(act(async () => (await import("./audit.ts")).auditCommand));

  const dispute = program.command("dispute").description("games about results that somebody says are wrong");
  dispute
    .command("list")
    .description("list games")
    .option("--job <job>", "about results of this job")
    .option("--challenger <address>", "begun by this account")
    .action(act(async () => (await import("./list.ts")).listDisputesCommand));
  const slotted = (command: Command): Command =>
    command
      .argument("<job>", JOB)
      .requiredOption("--batch <n>", "number of the batch", whole(0, Number.MAX_SAFE_INTEGER))
      .option("--slot <n>", "slot of the batch", whole(0, 15), 0);
  slotted(dispute.command("open"))
    .description("challenge one position of a result, and play to the end; takes a bond of the chain's coin")
    .requiredOption("--position <n>", "position in the batch, from 0", whole(0, 2 ** 32 - 1))
    .option("--force", "also what this machine finds right")
    .action(act(async () => (await import("./open.ts")).openDisputeCommand));
  slotted(dispute.command("request").alias("demand"))
    .description("pay for 4096 bytes of an output, an input or the code; who does not show them is refuted")
    .option("--position <n>", "position in the batch, from 0", whole(0, 2 ** 32 - 1), 0)
    .addOption(
      new Option("--of <what>", "what the bytes are of").choices(["output", "input", "code"]).default("output"),
    )
    .option("--chunk <n>", "which 4096 bytes, from 0", whole(0, 2 ** 20), 0)
    .option("--out <file>", "where the bytes are written; default: standard output")
    .action(act(async () => (await import("./data-request.ts")).dataRequestCommand));
  dispute
    .command("reward")
    .description("show that you knew the truth about refuted results of a job, and fetch rewards that are due")
    .argument("<job>", JOB)
    .action(act(async () => (await import("./reward.ts")).rewardCommand));
  dispute
    .command("outputs")
    .description("pay for all outputs of a job that no storage serves; who does not show them is refuted")
    .argument("<job>", JOB)
    .requiredOption("--max-coins <amount>", "the most that it may cost, in the chain's own coin", amount)
    .option("--out <folder>", "where results are written")
    .action(act(async () => (await import("./outputs.ts")).outputsCommand));
  dispute
    .command("withdraw")
    .description("take out the coins that games and data requests have left to you")
    .action(act(async () => (await import("./withdraw.ts")).withdrawCommand));
  dispute
    .command("show")
    .description("say where a game stands")
    .argument("<game>", "id of the game")
    .option("--follow", "go on until it is over, saying who does what")
    .action(act(async () => (await import("./show.ts")).showDisputeCommand));
  dispute
    .command("explain")
    .description("tell who said what, which instruction decided, both states, and the transactions with their gas")
    .argument("<game>", "id of the game")
    .action(act(async () => (await import("./show.ts")).explainDisputeCommand));
  dispute
    .command("evidence")
    .description("write a bundle with which anybody verifies a refutation offline")
    .argument("<game>", "id of the game")
    .option("--out <file>", "where it is written; default: standard output")
    .action(act(async () => (await import("./evidence.ts")).evidenceCommand));
  dispute
    .command("verify-evidence")
    .description("verify such a bundle; asks nobody")
    .argument("<file>", "the bundle")
    .option("--fast", "carry the task out by the fast interpreter instead of the reference one")
    .option("--trace <n>", "print so many steps, the last of which decided", whole(1, 100_000))
    .action(act(async () => (await import("./evidence.ts")).verifyEvidenceCommand));
}

function share(text: string): number {
  const value = Number(text);
  if (value > 0 && value <= 1) return value;
  throw new InvalidArgumentError("It must be a number above 0 and at most 1, like 0.05.");
}
