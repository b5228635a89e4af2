import type { Actions } from "@conun/worker-node/cli";
import { type Command, InvalidArgumentError } from "commander";
import type { Context } from "../../../globals.ts";
import { amount, whole } from "../../job/options.ts";
import { memberCommand } from "../member-option.ts";

/** Per cent, as parts of a million. */
function percent(text: string): number {
  const number = /^(\d{1,3}(?:\.\d{1,4})?) ?%?$/.exec(text)?.[1];
  if (number === undefined) throw new InvalidArgumentError("It must be per cent, such as 2.5.");
  return Math.round(Number(number) * 10_000);
}

/** Adds the commands by which members come and go, and decide together. */
export function addVoteCommands(group: Command, act: Actions<Context>): void {
  const [seats, calls, agenda] = [() => import("./seats.ts"), () => import("./calls.ts"), () => import("./agenda.ts")];
  group
    .command("join")
    .description("write the folder of a new member of a network that runs")
    .argument("<url>", "address of any member")
    .option("--name <name>", "what the new member is called; asked for")
    .option("--country <code>", "where it stands, such as KR; asked for")
    .option("--host <host>", "where the others reach it: a name, or an IPv4 address; asked for")
    .option("--port <n>", "the first of its ten ports; 8600", whole(1024, 65000))
    .option("--folder <folder>", "what is written; its name")
    .action(act(async () => (await import("../join.ts")).joinCommand));
  memberCommand(group, "members")
    .description("show seats, invitations and open motions")
    .action(act(async () => (await agenda()).membersCommand));
  memberCommand(group, "add")
    .description("vote to give a newcomer a seat")
    .argument("<account>", "its account, as `network join` prints it")
    .action(act(async () => (await seats()).addCommand));
  memberCommand(group, "remove")
    .description("vote a member out, or to end an invitation")
    .argument("<name>", "its name, or its account")
    .action(act(async () => (await seats()).removeCommand));
  memberCommand(group, "replace")
    .description("vote to give a member's seat to new keys")
    .argument("<name>", "its name, or its account")
    .argument("<account>", "the new account, as `network join` prints it")
    .action(act(async () => (await seats()).replaceCommand));
  memberCommand(group, "leave")
    .description("give up this member's seat")
    .action(act(async () => (await seats()).leaveCommand));
  memberCommand(group, "pay")
    .description("vote to pay out of the members' common CON")
    .argument("<address>", "who is paid")
    .argument("<con>", "how much", amount)
    .option("--again", "although the same payment was made lately")
    .action(act(async () => (await calls()).payCommand));
  memberCommand(group, "terms")
    .description("show the market's terms, or vote to change them for jobs that are posted later")
    .option("--requester-fee <percent>", "on top of what workers earn; 5 at most", percent)
    .option("--provider-fee <percent>", "off what workers earn; 5 at most, and twice the requester's", percent)
    .option("--expiry-floor <con>", "least penalty for a claim that expires; 1000 at most", amount)
    .option("--expiry-rate <percent>", "that penalty for each day, of the budget that was held; 100 at most", percent)
    .action(act(async () => (await calls()).termsCommand));
  const resolver = group.command("resolver").description("vote on the games that judge results");
  memberCommand(resolver, "add")
    .description("vote to let a game judge")
    .argument("<game>", "its address")
    .action(act(async () => (await calls()).addResolverCommand));
  memberCommand(resolver, "disable")
    .description("vote to give a game no new work, for good")
    .argument("<game>", "its address")
    .action(act(async () => (await calls()).disableResolverCommand));
  memberCommand(group, "agree")
    .description("show what an open motion does, and vote for it")
    .argument("<id>", "as `network members` shows it")
    .action(act(async () => (await agenda()).agreeCommand));
  memberCommand(group, "withdraw")
    .description("take back this member's vote")
    .argument("[id]", "for which motion, if it has voted for several")
    .action(act(async () => (await agenda()).withdrawCommand));
}
