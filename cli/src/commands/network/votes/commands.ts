import type { Actions } from "@conun/cli-kit/internal";
import { type Command, InvalidArgumentError } from "commander";
import type { Context } from "../../../globals.ts";
import { amount, whole } from "../../job/options.ts";
import { memberCommand } from "../member-option.ts";

/** Per cent, as parts of a million. */
function percent(text: string): number {
  const number = /^(\d{1,3}(?:\.\d{1,4})?) ?%?$/.exec(text)?.[1];
  if (number === undefined) throw new InvalidArgumentError("It must be a percentage, such as 2.5.");
  return Math.round(Number(number) * 10_000);
}

/** Adds the commands by which members come and go, and decide together. */
export function addVoteCommands(group: Command, act: Actions<Context>): void {
  const [seats, calls, agenda] = [() => import("./seats.ts"), () => import("./calls.ts"), () => import("./agenda.ts")];
  group
    .command("join")
    .description("create the folder of a new validator for a running network")
    .argument("<url>", "URL of any validator, or an invitation if the network is closed")
    .option("--name <name>", "name of the new validator (prompted if omitted)")
    .option("--country <code>", "its country, such as KR (prompted if omitted)")
    .option("--host <host>", "host name or IPv4 address at which the others reach it (prompted if omitted)")
    .option("--port <n>", "first of its ten ports (default: 8600)", whole(1024, 65000))
    .option("--folder <folder>", "folder to write (default: the validator's name)")
    .action(act(async () => (await import("../join.ts")).joinCommand));
  memberCommand(group, "members")
    .description("list validators, invitations and open motions")
    .action(act(async () => (await agenda()).membersCommand));
  memberCommand(group, "add")
    .description("vote to add a validator")
    .argument("<account>", "the validator's account, as printed by `network join`")
    .action(act(async () => (await seats()).addCommand));
  memberCommand(group, "remove")
    .description("vote to remove a validator or cancel an invitation")
    .argument("<name>", "the validator's name or account")
    .action(act(async () => (await seats()).removeCommand));
  memberCommand(group, "replace")
    .description("vote to replace a validator's keys")
    .argument("<name>", "the validator's name or account")
    .argument("<account>", "the new account, as printed by `network join`")
    .action(act(async () => (await seats()).replaceCommand));
  memberCommand(group, "leave")
    .description("remove this validator from the validator set")
    .action(act(async () => (await seats()).leaveCommand));
  memberCommand(group, "pay")
    .description("vote to pay from the validators' shared CON")
    .argument("<address>", "recipient's address")
    .argument("<con>", "amount in CON", amount)
    .option("--again", "pay even if the same payment was made recently")
    .action(act(async () => (await calls()).payCommand));
  memberCommand(group, "terms")
    .description("show the market's terms, or vote to change them for future jobs")
    .option("--requester-fee <percent>", "fee added to workers' earnings; at most 5", percent)
    .option(
      "--provider-fee <percent>",
      "fee deducted from workers' earnings; at most 5, and at most twice the requester fee",
      percent,
    )
    .option("--expiry-floor <con>", "minimum penalty for an expired claim; at most 1000", amount)
    .option(
      "--expiry-rate <percent>",
      "daily penalty for an expired claim, as a share of the reserved budget; at most 100",
      percent,
    )
    .action(act(async () => (await calls()).termsCommand));
  memberCommand(group, "upgrade")
    .description("deploy this release's market beside the current one, and vote to switch to it")
    .action(act(async () => (await import("./upgrade.ts")).upgradeCommand));
  const resolver = group.command("resolver").description("vote on dispute resolvers");
  memberCommand(resolver, "add")
    .description("vote to enable a dispute resolver")
    .argument("<game>", "address of the dispute resolver")
    .action(act(async () => (await calls()).addResolverCommand));
  memberCommand(resolver, "disable")
    .description("vote to disable a dispute resolver permanently for new work")
    .argument("<game>", "address of the dispute resolver")
    .action(act(async () => (await calls()).disableResolverCommand));
  memberCommand(group, "agree")
    .description("show an open motion and vote for it")
    .argument("<id>", "motion id, as shown by `network members`")
    .action(act(async () => (await agenda()).agreeCommand));
  memberCommand(group, "withdraw")
    .description("withdraw this validator's vote")
    .argument("[id]", "motion id, if the validator has voted for several")
    .action(act(async () => (await agenda()).withdrawCommand));
}
