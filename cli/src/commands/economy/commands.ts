import type { Actions } from "@conun/cli-kit/internal";
import { VAULT_NAMES } from "@conun/contracts/internal";
import { Argument, type Command } from "commander";
import type { Context } from "../../globals.ts";
import { addresses, addressIn, amount, big, JOB, whole } from "../job/options.ts";

/** What the token's economy offers: the sale, locked CON, fees, research, the treasury, votes. */
export function addEconomyCommands(program: Command, act: Actions<Context>): void {
  addSale(program.command("sale").description("buy CON in the token sale, then claim it or get a refund"), act);

  const holder = "on a network that took over a token: the holder of the locks (default: your account)";
  const vesting = program.command("vesting").description("show and release locked CON");
  vesting
    .command("show")
    .description("list the locked allocations")
    .option("--holder <address>", holder, addressIn)
    .action(act(async () => (await import("./vesting.ts")).vestingShow));
  vesting
    .command("release")
    .description("send vested CON to its beneficiary; anyone can call this")
    .addArgument(new Argument("[name]", "name of the allocation, if allocations are named").choices(VAULT_NAMES))
    .option("--holder <address>", holder, addressIn)
    .action(act(async () => (await import("./vesting.ts")).vestingRelease));

  const fees = program.command("fees").description("show and distribute protocol fees");
  fees
    .command("show")
    .description("show how fees are split")
    .action(act(async () => (await import("./fees.ts")).feesShow));
  fees
    .command("split")
    .description("distribute accumulated fees; anyone can call this")
    .action(act(async () => (await import("./fees.ts")).feesSplit));

  addResearch(program.command("research").description("fund research projects, whose jobs pay no protocol fees"), act);
  addTreasury(
    program.command("treasury").description("manage the foundation's treasury and its announced payments"),
    act,
  );
  addVotes(program.command("vote").description("vote on proposals with held, staked and purchased CON"), act);
}

function addSale(sale: Command, act: Actions<Context>): void {
  sale
    .command("show")
    .description("show prices, caps, the sale's status and an account's purchases")
    .option("--buyer <address>", "account to show (default: your account)", addresses)
    .option("--permit <file>", "permit file, to show its remaining allowance")
    .action(act(async () => (await import("./sale.ts")).saleShow));
  sale
    .command("buy")
    .description("buy CON; shows the cost, the amount and the claim date before asking for confirmation")
    .argument("<amount>", "amount to pay, such as 1.5")
    .option("--with <asset>", "symbol or address of the asset to pay with", "ETH")
    .option("--permit <file>", "permit file issued by the sale's operator")
    .option("--min <con>", "minimum CON to receive, or nothing is bought (default: 99 % of the current quote)", amount)
    .action(act(async () => (await import("./sale.ts")).saleBuy));
  sale
    .command("claim")
    .description("send purchased CON to its buyer after listing and lock-up; anyone can call this")
    .option("--buyer <address>", "the buyer (default: your account)", addresses)
    .action(act(async () => (await import("./sale.ts")).saleClaim));
  sale
    .command("refund")
    .description("get a full refund from a failed sale")
    .action(act(async () => (await import("./sale.ts")).saleRefund));
  sale
    .command("permit")
    .description("issue a purchase permit (sale operator only)")
    .argument("<buyer>", "address of the buyer", addresses)
    .requiredOption("--limit <usd>", "total that the buyer may spend, in dollars", amount)
    .option("--region <n>", "number of the buyer's region", whole(0, 255), 0)
    .option("--days <n>", "validity of the permit, in days", whole(1, 365), 7)
    .option(
      "--nonce <n>",
      "permit number; a purchase with a higher number revokes earlier permits, like `sale revoke`",
      whole(0, 2 ** 48),
      1,
    )
    .option("--out <file>", "output file (default: standard output)")
    .action(act(async () => (await import("./sale.ts")).salePermit));
  sale
    .command("revoke")
    .description("revoke a buyer's permits (sale operator only); completed purchases are not affected")
    .argument("<buyer>", "address of the buyer", addresses)
    .option("--nonce <n>", "highest permit number to revoke", whole(0, 2 ** 48), 1)
    .action(act(async () => (await import("./sale.ts")).saleRevoke));
}

function addResearch(research: Command, act: Actions<Context>): void {
  const PROJECT = "id of the project";
  research
    .command("list")
    .description("list the projects")
    .action(act(async () => (await import("./research.ts")).researchList));
  research
    .command("show")
    .description("show the status of a project")
    .argument("<project>", PROJECT)
    .action(act(async () => (await import("./research.ts")).researchShow));
  research
    .command("register")
    .description("register a project for approval by governance")
    .argument("<about>", "description of the project, or a link to one")
    .action(act(async () => (await import("./research.ts")).researchRegister));
  research
    .command("member")
    .description("allow an account to post jobs for a project that you lead")
    .argument("<project>", PROJECT)
    .argument("<address>", "account that may post jobs", addresses)
    .option("--remove", "remove the permission instead")
    .action(act(async () => (await import("./research.ts")).researchMember));
  research
    .command("donate")
    .description("donate CON to research")
    .argument("<con>", "amount in CON", amount)
    .option("--project <id>", "donate to this project (default: all projects)")
    .action(act(async () => (await import("./research.ts")).researchDonate));
  research
    .command("sponsor")
    .description("announce a project's payment for one of its jobs; it can be executed three days later")
    .argument("<job>", JOB)
    .argument("<con>", "amount in CON", amount)
    .action(act(async () => (await import("./research.ts")).researchSponsor));
  research
    .command("pay")
    .description(
      "execute an announced payment for a job, up to a quarter of the project's balance per week; anyone can call this",
    )
    .argument("<job>", JOB)
    .action(act(async () => (await import("./research.ts")).researchPay));
  research
    .command("cancel")
    .description(
      "cancel a project's announced payment for a job, and close the job if already paid (project lead or council only)",
    )
    .argument("<job>", JOB)
    .action(act(async () => (await import("./research.ts")).researchCancel));
  research
    .command("suspend")
    .description("suspend a project and the unstarted batches of its jobs (council only)")
    .argument("<project>", PROJECT)
    .action(act(async () => (await import("./research.ts")).researchSuspend));
  research
    .command("reclaim")
    .description("return a closed job's unspent budget to its project; anyone can call this")
    .argument("<job>", JOB)
    .action(act(async () => (await import("./research.ts")).researchReclaim));
}

function addTreasury(treasury: Command, act: Actions<Context>): void {
  const number = whole(0, 2 ** 32 - 1);
  treasury
    .command("show")
    .description("show balances, budgets and upcoming payments")
    .action(act(async () => (await import("./treasury.ts")).treasuryShow));
  treasury
    .command("announce")
    .description("announce a payment from one of your budgets; it can be executed a week later")
    .argument("<budget>", "budget number", number)
    .argument("<to>", "recipient's address", addresses)
    .argument("<amount>", "amount, in the budget's asset")
    .requiredOption("--document <file>", "document that justifies the payment; its digest is published")
    .requiredOption("--hint <uri>", "public location of that document")
    .action(act(async () => (await import("./treasury.ts")).treasuryAnnounce));
  treasury
    .command("pay")
    .description("execute a payment that was announced at least a week ago; anyone can call this")
    .argument("<payment>", "payment number", number)
    .action(act(async () => (await import("./treasury.ts")).treasuryPay));
  treasury
    .command("cancel")
    .description("cancel a payment that has not been executed")
    .argument("<payment>", "payment number", number)
    .action(act(async () => (await import("./treasury.ts")).treasuryCancel));
}

function addVotes(vote: Command, act: Actions<Context>): void {
  const PROPOSAL = "id of the proposal";
  vote
    .command("list")
    .description("list proposals and show the account's voting power")
    .action(act(async () => (await import("./vote.ts")).voteList));
  vote
    .command("show")
    .description("show a proposal's actions and vote count")
    .argument("<proposal>", PROPOSAL, big)
    .action(act(async () => (await import("./vote.ts")).voteShow));
  vote
    .command("cast")
    .description("vote on a proposal")
    .argument("<proposal>", PROPOSAL, big)
    .addArgument(new Argument("<choice>", "your vote").choices(["for", "against", "abstain"]))
    .option("--reason <text>", "public reason for the vote")
    .action(act(async () => (await import("./vote.ts")).voteCast));
  vote
    .command("delegate")
    .description("delegate the votes of the account's CON; staked CON needs no delegation")
    .argument("[to]", "the delegate (default: the account itself)", addresses)
    .action(act(async () => (await import("./vote.ts")).voteDelegate));
  vote
    .command("propose")
    .description("propose a contract call, such as `splitter setResearchShare 300000`")
    .argument("<contract>", "contract name in the deployment")
    .argument("<function>", "name of the function")
    .argument("[arguments...]", "function arguments, in order; dates become timestamps, and lists and structs are JSON")
    .requiredOption("--description <text>", "purpose of the proposal")
    .option("--force", "propose even if the call would fail when executed now")
    .action(act(async () => (await import("./vote.ts")).votePropose));
  vote
    .command("execute")
    .description("queue a successful proposal in the timelock, or execute a queued one; anyone can call this")
    .argument("<proposal>", PROPOSAL, big)
    .action(act(async () => (await import("./vote.ts")).voteExecute));
}
