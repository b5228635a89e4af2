import { VAULT_NAMES } from "@conun/contracts";
import type { Actions } from "@conun/worker-node/cli";
import { Argument, type Command } from "commander";
import type { Context } from "../../globals.ts";
import { addresses, addressIn, amount, big, JOB, whole } from "../job/options.ts";

/** What the token's economy offers: the sale, locked CON, fees, research, the treasury, votes. */
export function addEconomyCommands(program: Command, act: Actions<Context>): void {
  addSale(program.command("sale").description("buy CON, and have it or all that was paid"), act);

  const holder = "on a network that took over a token: whose locks; default: ours";
  const vesting = program.command("vesting").description("locked CON: who holds it, and what unlocks when");
  vesting
    .command("show")
    .description("list the locked allocations")
    .option("--holder <address>", holder, addressIn)
    .action(act(async () => (await import("./vesting.ts")).vestingShow));
  vesting
    .command("release")
    .description("send what has vested to whom it belongs; anyone may")
    .addArgument(new Argument("[name]", "name of the allocation, where they have names").choices(VAULT_NAMES))
    .option("--holder <address>", holder, addressIn)
    .action(act(async () => (await import("./vesting.ts")).vestingRelease));

  const fees = program.command("fees").description("where protocol fees go");
  fees
    .command("show")
    .description("say who gets which part")
    .action(act(async () => (await import("./fees.ts")).feesShow));
  fees
    .command("split")
    .description("share the fees that wait; anyone may")
    .action(act(async () => (await import("./fees.ts")).feesSplit));

  addResearch(program.command("research").description("research projects, whose money pays no fees"), act);
  addTreasury(program.command("treasury").description("the foundation's money, and its announced payments"), act);
  addVotes(program.command("vote").description("decide with held, staked and bought CON"), act);
}

function addSale(sale: Command, act: Actions<Context>): void {
  sale
    .command("show")
    .description("prices, caps, where the sale stands, and what an account bought")
    .option("--buyer <address>", "the account; default: ours", addresses)
    .option("--permit <file>", "a permit, to see how much it still allows")
    .action(act(async () => (await import("./sale.ts")).saleShow));
  sale
    .command("buy")
    .description("buy CON; says what is taken, what comes back and from when, before it asks")
    .argument("<amount>", "what to pay, like 1.5")
    .option("--with <asset>", "symbol or address of what to pay with", "ETH")
    .option("--permit <file>", "the permit that whoever runs the sale gave you")
    .option("--min <con>", "buy nothing if there is less CON for it; 99 % of what is said now", amount)
    .action(act(async () => (await import("./sale.ts")).saleBuy));
  sale
    .command("claim")
    .description("send a buyer its CON, once listing and lock are over; anyone may")
    .option("--buyer <address>", "the buyer; default: ours", addresses)
    .action(act(async () => (await import("./sale.ts")).saleClaim));
  sale
    .command("refund")
    .description("have all back that was paid into a sale that failed")
    .action(act(async () => (await import("./sale.ts")).saleRefund));
  sale
    .command("permit")
    .description("for whoever runs the sale: permit somebody to buy")
    .argument("<buyer>", "address of the buyer", addresses)
    .requiredOption("--limit <usd>", "dollars that the buyer may spend in all", amount)
    .option("--region <n>", "number of the buyer's region", whole(0, 255), 0)
    .option("--days <n>", "how long the permit holds", whole(1, 365), 7)
    .option(
      "--nonce <n>",
      "a purchase with a higher number ends those before, as `sale revoke` does",
      whole(0, 2 ** 48),
      1,
    )
    .option("--out <file>", "where it is written; default: standard output")
    .action(act(async () => (await import("./sale.ts")).salePermit));
  sale
    .command("revoke")
    .description("for whoever runs the sale: end a buyer's permits; what it bought stays its own")
    .argument("<buyer>", "address of the buyer", addresses)
    .option("--nonce <n>", "the highest number among the permits that end", whole(0, 2 ** 48), 1)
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
    .description("say how a project stands")
    .argument("<project>", PROJECT)
    .action(act(async () => (await import("./research.ts")).researchShow));
  research
    .command("register")
    .description("register a project; governance approves it")
    .argument("<about>", "what it is, or where to read it")
    .action(act(async () => (await import("./research.ts")).researchRegister));
  research
    .command("member")
    .description("say who may post jobs for a project that the account leads")
    .argument("<project>", PROJECT)
    .argument("<address>", "who posts", addresses)
    .option("--remove", "may not any more")
    .action(act(async () => (await import("./research.ts")).researchMember));
  research
    .command("donate")
    .description("give CON to research")
    .argument("<con>", "how much, in CON", amount)
    .option("--project <id>", "to this project; default: to all")
    .action(act(async () => (await import("./research.ts")).researchDonate));
  research
    .command("sponsor")
    .description("announce that a project pays for a job of its; it can be paid three days later")
    .argument("<job>", JOB)
    .argument("<con>", "how much, in CON", amount)
    .action(act(async () => (await import("./research.ts")).researchSponsor));
  research
    .command("pay")
    .description("have a project pay what it announced for a job, a quarter of its money a week at most; anyone may")
    .argument("<job>", JOB)
    .action(act(async () => (await import("./research.ts")).researchPay));
  research
    .command("cancel")
    .description("take back what a project announced for a job, and close the job if it has paid; lead or council")
    .argument("<job>", JOB)
    .action(act(async () => (await import("./research.ts")).researchCancel));
  research
    .command("suspend")
    .description("stop a project and all that its jobs have not begun; the council")
    .argument("<project>", PROJECT)
    .action(act(async () => (await import("./research.ts")).researchSuspend));
  research
    .command("reclaim")
    .description("bring back to a project what a closed job of its did not spend; anyone may")
    .argument("<job>", JOB)
    .action(act(async () => (await import("./research.ts")).researchReclaim));
}

function addTreasury(treasury: Command, act: Actions<Context>): void {
  const number = whole(0, 2 ** 32 - 1);
  treasury
    .command("show")
    .description("what there is, who may spend how much, and which payments come")
    .action(act(async () => (await import("./treasury.ts")).treasuryShow));
  treasury
    .command("announce")
    .description("announce a payment out of a budget of ours; it can be made a week later")
    .argument("<budget>", "number of the budget", number)
    .argument("<to>", "address that is paid", addresses)
    .argument("<amount>", "how much, in the budget's asset")
    .requiredOption("--document <file>", "the document that the payment rests on; its digest is published")
    .requiredOption("--hint <uri>", "where everybody can read that document")
    .action(act(async () => (await import("./treasury.ts")).treasuryAnnounce));
  treasury
    .command("pay")
    .description("make a payment that was announced a week ago; anyone may")
    .argument("<payment>", "number of the payment", number)
    .action(act(async () => (await import("./treasury.ts")).treasuryPay));
  treasury
    .command("cancel")
    .description("take back a payment that was not made")
    .argument("<payment>", "number of the payment", number)
    .action(act(async () => (await import("./treasury.ts")).treasuryCancel));
}

function addVotes(vote: Command, act: Actions<Context>): void {
  const PROPOSAL = "id of the proposal";
  vote
    .command("list")
    .description("list proposals, and say what the account can vote with")
    .action(act(async () => (await import("./vote.ts")).voteList));
  vote
    .command("show")
    .description("say what a proposal would do, and how the vote stands")
    .argument("<proposal>", PROPOSAL, big)
    .action(act(async () => (await import("./vote.ts")).voteShow));
  vote
    .command("cast")
    .description("vote")
    .argument("<proposal>", PROPOSAL, big)
    .addArgument(new Argument("<choice>", "what to vote").choices(["for", "against", "abstain"]))
    .option("--reason <text>", "why, for everybody to read")
    .action(act(async () => (await import("./vote.ts")).voteCast));
  vote
    .command("delegate")
    .description("let an address vote with the CON that the account holds; stake votes by itself")
    .argument("[to]", "who votes; default: the account itself", addresses)
    .action(act(async () => (await import("./vote.ts")).voteDelegate));
  vote
    .command("propose")
    .description("propose that a contract's function is called, like `splitter setResearchShare 300000`")
    .argument("<contract>", "its name in the deployment")
    .argument("<function>", "name of the function")
    .argument("[arguments...]", "its arguments in order; a date is a time, lists and structs are JSON")
    .requiredOption("--description <text>", "what it is for")
    .option("--force", "propose it though it would fail if it were carried out now")
    .action(act(async () => (await import("./vote.ts")).votePropose));
  vote
    .command("execute")
    .description("move on a proposal that won: first into the timelock, then carry it out; anyone may")
    .argument("<proposal>", PROPOSAL, big)
    .action(act(async () => (await import("./vote.ts")).voteExecute));
}
