import type { Command } from "commander";
import { whole } from "../cli/arguments.ts";
import { type Actions, actions, commandLine } from "../cli/run.ts";
import { VERSION } from "../version.ts";
import { addGlobalOptions, type CommandContext, contextOf } from "./context.ts";
import { addInstallation } from "./installation.ts";

const stakes = () => import("./stake.ts");
const runs = () => import("./start.ts");

/**
 * Builds the command line.
 *
 * @param signal Fires when the command should end.
 * @param exit Called with the exit code of a command that ended by itself with another than 0.
 */
export function createProgram(signal: AbortSignal, exit: (code: number) => void): Command {
  const program = commandLine(
    "conun-worker",
    "Lets this machine work for CONUN: claims tasks, runs them in a sandbox, is paid to the step.",
    VERSION,
  );
  addGlobalOptions(program);

  const act = actions((command) => contextOf(command, signal), exit);

  withCosts(program.command("init"))
    .description("make configuration and operator key, and print the operator's consent for its owner")
    .option("--owner <address>", "owner of the stake that the operator shall work with")
    .option("--amount <con>", "stake to propose in the owner's command; default: what `simulate` recommends")
    .option("--valid-days <n>", "days for which the consent holds", whole(1, 3650), 7)
    .action(act(async () => (await import("./init.ts")).initCommand));
  program
    .command("start")
    .description("work, until ctrl-C or SIGTERM")
    .option("--cores <n>", "tasks at a time", whole(1, 1024))
    .option(
      "--drain-seconds <n>",
      "time to finish or give back what is claimed when asked to stop",
      whole(0, 86_400),
      30,
    )
    .option("--log-level <level>", "trace, debug, info, warn, error or silent")
    .option("--watch", "look at results of others too, and challenge wrong ones for their reward")
    .option(
      "--phones [address]",
      "let phones compute for this worker; the address that this machine has in your network, or lan to have it found",
    )
    .option(
      "--fleet [address]",
      "let other machines of yours compute for this worker; the address that this machine has in your network",
    )
    .action(act(async () => (await runs()).startCommand));
  program
    .command("watch")
    .description("look at results of others and challenge wrong ones, without working; needs coins, no stake")
    .option("--cores <n>", "tasks at a time", whole(1, 1024))
    .option("--share <p>", "share of results that is looked at, from 0 to 1")
    .option("--log-level <level>", "trace, debug, info, warn, error or silent")
    .action(act(async () => (await runs()).watchCommand));
  program
    .command("join")
    .description("compute for another machine's worker, until ctrl-C; needs no key and no coins")
    .argument("[code]", "what `conun-worker fleet --code` shows there; safer on standard input, or in CONUN_JOIN_CODE")
    .option("--code-file <file>", "file that holds the code")
    .option("--group <name>", "group of fleet.toml that says when this machine may compute")
    .option("--name <name>", "how this machine is shown; default: its own name")
    .option("--log-level <level>", "trace, debug, info, warn, error or silent")
    .action(act(async () => (await import("./join.ts")).joinCommand));
  program
    .command("fleet")
    .description("the machines that compute for this worker: what each does and earned")
    .option("--days <n>", "days to add up", whole(1, 3650), 7)
    .option("--code", "show the line with which one more joins; keep it to yourself")
    .option("--admit <seat>", "let a seat that computed wrongly in again, by its name or its id")
    .option("--new-code", "forget the code with which machines join, while the worker does not run")
    .action(act(async () => (await import("./fleet.ts")).fleetCommand));
  program
    .command("pause")
    .description("have tasks stand still; what was promised on chain is kept")
    .argument("[time...]", "for how long: 30m, 2h, 1d; without it until `resume`")
    .action(act(async () => (await import("./pause.ts")).pauseCommand));
  program
    .command("resume")
    .description("end a pause")
    .option("--repaired", "this machine computed wrongly and was repaired: have it test itself, and work again")
    .action(act(async () => (await import("./pause.ts")).resumeCommand));
  program
    .command("status")
    .description("what the worker is doing")
    .action(act(async () => (await import("./status.ts")).statusCommand));
  program
    .command("why")
    .description("why am I not getting work, or pay: counts for every reason, with examples")
    .action(act(async () => (await import("./why.ts")).whyCommand));
  program
    .command("alert-test")
    .description("send an alert as the section `alerts` of the configuration says, to see whether it arrives")
    .action(act(async () => (await import("./alert-test.ts")).alertTestCommand));
  withCosts(program.command("simulate"))
    .description("what this machine would have earned in the last seven days; needs no stake and no key")
    .option("--cores <n>", "tasks at a time", whole(1, 1024))
    .action(act(async () => (await import("./simulate.ts")).simulateCommand));
  withCosts(program.command("earnings"))
    .description("what was earned and lost, and what the market pays")
    .option("--owner <address>", "all operators of this owner; default: this machine's operator")
    .option("--from-block <n>", "first block to look at", whole(0, Number.MAX_SAFE_INTEGER))
    .action(act(async () => (await import("./earnings.ts")).earningsCommand));
  withCosts(program.command("page"))
    .description("a page for this machine's own browser: set it up, stake, start, pause and stop it, see what it earns")
    .option("--open", "open it in the browser; where it is served already, open that one and end")
    .option("--port <n>", "port that it is served at", whole(0, 65_535), 8559)
    .action(act(async () => (await import("./page.ts")).pageCommand));
  program
    .command("phones")
    .description("the phones that compute for this worker, what each earned, and how one more joins")
    .option("--forget", "forget all phones and make a new code, while the worker does not run")
    .action(act(async () => (await import("./phones.ts")).phonesCommand));
  program
    .command("doctor")
    .description("check configuration, keys, chain, storage, sandbox, clock, gas and stake")
    .option("--watch", "check what `watch` needs: coins for challenges, no stake")
    .action(act(async () => (await import("./doctor.ts")).doctorCommand));
  addInstallation(program, act);
  addStake(program.command("stake").description("the owner's side: stake, operators, unbonding"), act);
  return program;
}

/** Options that say what work costs the reader. */
function withCosts(command: Command): Command {
  return command
    .option("--price-per-kwh <price>", 'what a kilowatt hour costs you, such as "0.30 EUR"')
    .option("--watts <n>", "what this machine draws more while it works; default: as measured, where that can be")
    .option("--con-price <price>", "what a CON is worth to you, in the same currency")
    .option("--coins-per-con <n>", "what a CON is worth in the chain's own coin, in which gas is paid");
}

const GAS = "where CON pays for gas: what the operator gets for that (default: 1, unless it has enough)";
const SCOPE = "votes, proofs, or the address of another resolver (default: votes)";

function addStake(stake: Command, act: Actions<CommandContext>): void {
  const owner = (command: Command): Command =>
    command
      .option("--wallet <file>", "encrypted key of the owner; default: the wallet of `conun wallet`")
      .option("--wallet-password-file <file>", "file that holds its password")
      .option("--wallet-signer <url>", "external signer that has the owner's key, in place of a file")
      .option("--wallet-account <address>", "the owner's account there, if it has several");
  stake
    .command("show")
    .description("what an owner has staked, and which operators work with it")
    .option("--owner <address>", "default: the owner of this machine's operator")
    .action(act(async () => (await stakes()).stakeShow));
  owner(stake.command("setup"))
    .description("stake and authorise this machine's operator in one go; needs wallet and operator key here")
    .argument("[con]", "stake that the operator shall work with; default: what `simulate` recommends")
    .option("--votes <con>", "how much of it is for jobs by votes, the rest for those that are judged (default: half)")
    .option("--gas <con>", GAS)
    .action(act(async () => (await stakes()).stakeSetup));
  owner(stake.command("gas"))
    .description("where CON pays for gas: give an operator more for that")
    .argument("[con]", "amount; default: 1")
    .option("--operator <address>", "default: this machine's")
    .action(act(async () => (await import("./stake-gas.ts")).stakeGas));
  owner(stake.command("add"))
    .description("stake CON")
    .argument("<con>", "amount")
    .action(act(async () => (await stakes()).stakeAdd));
  owner(stake.command("cap"))
    .description("set how much may be allocated in this market, or to a contract that judges results")
    .argument("<con>", "amount")
    .option("--for <scope>", SCOPE)
    .action(act(async () => (await stakes()).stakeCap));
  owner(stake.command("authorise"))
    .description("let an operator work with part of the stake")
    .requiredOption("--operator <address>", "the operator")
    .requiredOption("--amount <con>", "its allocation, all together")
    .requiredOption("--deadline <time>", "from its consent", whole(0, Number.MAX_SAFE_INTEGER))
    .option("--signature <hex>", "its consent to jobs by votes, as `conun-worker init --owner` printed it")
    .option("--proof-signature <hex>", "its consent to jobs whose results are judged, from the same command")
    .option("--votes <con>", "how much of the amount is for jobs by votes (default: half, with both consents)")
    .option("--gas <con>", GAS)
    .action(act(async () => (await stakes()).stakeAuthorise));
  owner(stake.command("allocate").alias("allot"))
    .description("change an operator's allocation")
    .argument("<operator>", "its address")
    .argument("<con>", "amount")
    .option("--for <scope>", SCOPE)
    .action(act(async () => (await stakes()).stakeAllocate));
  owner(stake.command("revoke"))
    .description("end an operator's authorisation")
    .argument("<operator>", "its address")
    .option("--for <scope>", "votes, proofs, or the address of a resolver (default: all)")
    .action(act(async () => (await stakes()).stakeRevoke));
  owner(stake.command("defender"))
    .description("name a key that may defend your results, a hub's for example; `none` ends that")
    .argument("<address>", "the key's address, or none")
    .action(act(async () => (await stakes()).stakeDefender));
  owner(stake.command("unbond"))
    .description("begin to take free stake out")
    .argument("<con>", "amount")
    .action(act(async () => (await stakes()).stakeUnbond));
  owner(stake.command("withdraw"))
    .description("take out what has unbonded")
    .argument("<id>", "number of the unbonding", whole(0, Number.MAX_SAFE_INTEGER))
    .action(act(async () => (await stakes()).stakeWithdraw));
}
