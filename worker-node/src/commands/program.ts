import { type Actions, actions, addExamples, collect, commandLine, whole } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import { loadDespiteMistakes } from "../config/load.ts";
import { MAX_REPORT_DAYS } from "../store/retention.ts";
import { VERSION } from "../version.ts";
import { addGlobalOptions, bareContextOf, type CommandContext, contextOf } from "./context.ts";
import { EXAMPLES, OVERVIEW } from "./examples.ts";
import { addInstallation } from "./installation.ts";

const STAYS_ON = "state that this machine stays on; a personal computer without a defender gets no stake otherwise";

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
    "Run a CONUN worker: compute tasks in a sandbox, for your lab or for pay on an open market.",
    VERSION,
  );
  addGlobalOptions(program);

  const act = actions((command) => contextOf(command, signal), exit);
  const actDespiteMistakes = actions((command) => contextOf(command, signal, loadDespiteMistakes), exit);

  program.commandsGroup("Setup:");
  withCosts(program.command("simulate"))
    .description("estimate what this machine would have earned in the last seven days; needs no stake and no key")
    .option("--cores <n>", "number of tasks to run in parallel", whole(1, 1024))
    .action(act(async () => (await import("./simulate.ts")).simulateCommand));
  withCosts(program.command("init"))
    .description("create the configuration and operator key, and print the command that authorises the operator")
    .option("--owner <address>", "owner of the stake that the operator will use")
    .option("--amount <con>", "stake to propose in the owner's command; default: what `simulate` recommends")
    .option("--valid-days <n>", "days until the operator's signed consent expires", whole(1, MAX_REPORT_DAYS), 7)
    .option("--stays-on", `with --owner: ${STAYS_ON}`)
    .action(act(async () => (await import("./init.ts")).initCommand));
  addStake(program.command("stake").description("manage stake, operators and unbonding as the owner"), act);
  addContainers(
    program.command("containers").description("turn container jobs on or off, and offer them folders"),
    act,
  );
  program
    .command("doctor")
    .description("check configuration, keys, chain, storage, sandbox, clock, gas and stake")
    .option("--watch", "check the requirements of `watch`: gas for challenges, but no stake")
    .option("--gpu", "also run a container on each GPU")
    .action(act(async () => (await import("./doctor.ts")).doctorCommand));
  withCosts(program.command("page"))
    .description("serve the local page: set up, schedule, pause and stop the worker, and see its tasks and earnings")
    .option("--open", "open the page in the browser; if it is already being served, open it and exit")
    .option("--port <n>", "port to listen on", whole(0, 65_535), 8559)
    .action(actDespiteMistakes(async () => (await import("./page.ts")).pageCommand));

  program.commandsGroup("Run:");
  program
    .command("start")
    .description("run the worker until Ctrl-C or SIGTERM")
    .option("--cores <n>", "number of tasks to run in parallel", whole(1, 1024))
    .option(
      "--drain-seconds <n>",
      "time allowed on shutdown to finish or release claimed batches",
      whole(0, 86_400),
      30,
    )
    .option("--log-level <level>", "trace, debug, info, warn, error or silent")
    .option("--watch", "also verify other workers' results, and challenge wrong ones for a reward")
    .option(
      "--phones [address]",
      "let phones compute for this worker; give this machine's local network address, or lan to detect it",
    )
    .option(
      "--fleet [address]",
      "act as a fleet coordinator for your other machines; give this machine's local network address",
    )
    .option(
      "--public <url>",
      "accept anybody's machine as a node, and pay it; give the HTTPS URL of your reverse proxy",
    )
    .action(act(async () => (await runs()).startCommand));
  program
    .command("watch")
    .description("only verify other workers' results and challenge wrong ones; needs gas but no stake")
    .option("--cores <n>", "number of tasks to run in parallel", whole(1, 1024))
    .option("--share <p>", "fraction of results to verify, from 0 to 1")
    .option("--log-level <level>", "trace, debug, info, warn, error or silent")
    .action(act(async () => (await runs()).watchCommand));
  program
    .command("pause")
    .description("pause tasks; the worker still meets its on-chain obligations")
    .argument("[time...]", "duration, such as 30m, 2h or 1d; default: until `resume`")
    .action(act(async () => (await import("./pause.ts")).pauseCommand));
  program
    .command("finish")
    .description("take no new work, and wait until this machine can be switched off at no cost")
    .action(act(async () => (await import("./finish.ts")).finishCommand));
  program
    .command("resume")
    .description("resume tasks after a pause, or after `finish`")
    .option("--repaired", "after repairing a machine that computed a wrong result: run the self-test and resume work")
    .action(act(async () => (await import("./pause.ts")).resumeCommand));

  program.commandsGroup("Monitoring:");
  program
    .command("status")
    .description("show what the worker is doing")
    .action(act(async () => (await import("./status.ts")).statusCommand));
  program
    .command("why")
    .description("explain why the worker gets no work or pay, with counts and examples")
    .action(act(async () => (await import("./why.ts")).whyCommand));
  withCosts(program.command("earnings"))
    .description("show earnings, losses and market prices")
    .option("--owner <address>", "all operators of this owner; default: this machine's operator")
    .option("--from-block <n>", "first block to include", whole(0, Number.MAX_SAFE_INTEGER))
    .action(act(async () => (await import("./earnings.ts")).earningsCommand));
  program
    .command("alert-test")
    .description("send a test alert to the channels in the `alerts` configuration section")
    .action(act(async () => (await import("./alert-test.ts")).alertTestCommand));

  program.commandsGroup("Fleet:");
  program
    .command("join")
    .description(
      "with a URL, earn as a node of a public fleet; with a join code, run as a fleet node; with an invitation, set up and run a worker on a closed network",
    )
    .argument(
      "[code]",
      "a public coordinator's URL; or a join code from `conun-worker fleet --code` or an invitation, which are safer on standard input or in CONUN_JOIN_CODE",
    )
    .option("--code-file <file>", "file that contains the join code")
    .option("--group <name>", "group in fleet.toml that sets when this machine may compute")
    .option("--name <name>", "display name of this machine; default: its host name")
    .option("--containers", "with an invitation: run the containers of all invited users")
    .option("--mount <name=folder>", "with --containers: let tasks read this folder as /mnt/NAME (repeatable)", collect)
    .option("--always", "with a URL: compute even while this machine is in use, or cannot detect its users")
    .option("--service", "with a URL or an invitation: run as a service that starts at boot")
    .option("--log-level <level>", "trace, debug, info, warn, error or silent")
    .action(act(async () => (await import("./join.ts")).joinCommand));
  program
    .command("fleet")
    .description("list the fleet's nodes with their state and earnings")
    .option("--days <n>", "number of days of earnings to include", whole(1, 3650), 7)
    .option("--code", "print the join command for a new node; keep it secret")
    .option("--admit <seat>", "readmit a fleet node that was excluded for a wrong result, by name, id or address")
    .option("--new-code", "replace the join code; the worker must be stopped")
    .action(act(async () => (await import("./fleet.ts")).fleetCommand));
  program
    .command("phones")
    .description("list the phones that compute for this worker, their earnings and the join link")
    .option("--forget", "remove all phones and create a new join code; the worker must be stopped")
    .action(act(async () => (await import("./phones.ts")).phonesCommand));

  program.commandsGroup("Installation:");
  addInstallation(
    program,
    act,
    actions((command) => bareContextOf(command, signal), exit),
  );

  program.commandsGroup("Help:").helpCommand(true);
  addExamples(program, EXAMPLES, OVERVIEW);
  return program;
}

/** Options that say what work costs the reader. */
function withCosts(command: Command): Command {
  return command
    .option("--price-per-kwh <price>", 'your electricity price per kWh, such as "0.30 EUR"')
    .option("--watts <n>", "extra power draw under load; default: the measured value, if available")
    .option("--con-price <price>", "value of one CON, in the same currency")
    .option("--coins-per-con <n>", "value of one CON in the native token (gas)");
}

function addContainers(containers: Command, act: Actions<CommandContext>): void {
  containers
    .command("allow")
    .description("run the container jobs that these requesters post to these pools; allow only people you trust")
    .option("--invited", "on a closed network: all invited users, in the network's pool")
    .option("--pool <number>", "a pool's number (repeatable)", collect)
    .option("--requester <address>", "a requester (repeatable)", collect)
    .option("--gpu <device>", "offer a GPU by its CDI name, or all NVIDIA cards with `all` (repeatable)", collect)
    .action(act(async () => (await import("./containers.ts")).containersAllow));
  containers
    .command("mount")
    .description("let container tasks read a folder of this machine as /mnt/NAME")
    .argument("<name=folder>", "the name that jobs ask for, and the folder")
    .action(act(async () => (await import("./containers.ts")).containersMount));
  containers
    .command("unmount")
    .description("stop offering a folder to container tasks")
    .argument("<name>", "the mount's name")
    .action(act(async () => (await import("./containers.ts")).containersUnmount));
  containers
    .command("off")
    .description("run no container jobs")
    .action(act(async () => (await import("./containers.ts")).containersOff));
}

const GAS = "on networks where CON pays for gas: CON to send the operator (default: 1, unless it has enough)";
const SCOPE = "votes (quorum jobs), proofs (optimistic jobs), or another resolver's address (default: votes)";

function addStake(stake: Command, act: Actions<CommandContext>): void {
  const owner = (command: Command): Command =>
    command
      .option("--wallet <file>", "encrypted key of the owner; default: the wallet of `conun wallet`")
      .option("--wallet-password-file <file>", "file that holds its password")
      .option("--wallet-signer <url>", "external signer that holds the owner's key, instead of a key file")
      .option("--wallet-account <address>", "the owner's account at the signer, if it has several");
  stake
    .command("show")
    .description("show an owner's stake and operators")
    .option("--owner <address>", "default: the owner of this machine's operator")
    .action(act(async () => (await stakes()).stakeShow));
  owner(stake.command("setup"))
    .description("stake and authorise this machine's operator in one step; needs the wallet and the operator key here")
    .argument("[con]", "stake to allocate to the operator; default: what `simulate` recommends")
    .option(
      "--votes <con>",
      "amount for quorum, container and private jobs; the rest is for optimistic jobs (default: half of a given stake, else as recommended)",
    )
    .option("--gas <con>", GAS)
    .option("--stays-on", STAYS_ON)
    .action(act(async () => (await stakes()).stakeSetup));
  owner(stake.command("move"))
    .description("after a network upgrade: move an operator's stake to the new market, and withdraw old earnings")
    .option("--operator <address>", "an operator whose key is on another machine; default: this machine's")
    .action(act(async () => (await import("./stake-move.ts")).stakeMove));
  owner(stake.command("gas"))
    .description("top up an operator's gas balance, on networks where CON pays for gas")
    .argument("[con]", "amount; default: 1")
    .option("--operator <address>", "default: this machine's")
    .action(act(async () => (await import("./stake-gas.ts")).stakeGas));
  owner(stake.command("payouts"))
    .description("let a coordinator pay its public nodes from the owner's wallet")
    .argument("<con>", "the most that it may take from now on; 0 ends the allowance")
    .option("--operator <address>", "default: this machine's")
    .action(act(async () => (await import("./stake-payouts.ts")).stakePayouts));
  owner(stake.command("add"))
    .description("stake CON")
    .argument("<con>", "amount")
    .action(act(async () => (await stakes()).stakeAdd));
  owner(stake.command("cap"))
    .description("set the allocation cap for this market or for a dispute resolver")
    .argument("<con>", "amount")
    .option("--for <scope>", SCOPE)
    .action(act(async () => (await stakes()).stakeCap));
  owner(stake.command("authorise"))
    .description("authorise an operator to use part of the stake")
    .requiredOption("--operator <address>", "the operator")
    .requiredOption("--amount <con>", "its total allocation")
    .requiredOption("--deadline <time>", "deadline of the operator's signed consent", whole(0, Number.MAX_SAFE_INTEGER))
    .option("--signature <hex>", "the operator's consent to quorum jobs, as printed by `conun-worker init --owner`")
    .option("--proof-signature <hex>", "the operator's consent to optimistic jobs, from the same command")
    .option("--votes <con>", "amount for quorum jobs (default: half, if both signatures are given)")
    .option("--gas <con>", GAS)
    .action(act(async () => (await stakes()).stakeAuthorise));
  owner(stake.command("allocate"))
    .description("change an operator's allocation")
    .argument("<operator>", "its address")
    .argument("<con>", "amount")
    .option("--for <scope>", SCOPE)
    .action(act(async () => (await stakes()).stakeAllocate));
  owner(stake.command("revoke"))
    .description("revoke an operator's authorisation")
    .argument("<operator>", "its address")
    .option("--for <scope>", "votes (quorum jobs), proofs (optimistic jobs), or a resolver's address (default: all)")
    .action(act(async () => (await stakes()).stakeRevoke));
  owner(stake.command("defender"))
    .description("allow another key, such as a fleet coordinator's, to defend your results; `none` removes it")
    .argument("<address>", "the key's address, or none")
    .action(act(async () => (await stakes()).stakeDefender));
  owner(stake.command("unbond"))
    .description("start unbonding free stake")
    .argument("<con>", "amount")
    .action(act(async () => (await stakes()).stakeUnbond));
  owner(stake.command("withdraw"))
    .description("withdraw stake that has finished unbonding")
    .argument("<id>", "unbonding id, as printed by `stake unbond`", whole(0, Number.MAX_SAFE_INTEGER))
    .action(act(async () => (await stakes()).stakeWithdraw));
}
