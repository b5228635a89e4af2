import { actions, commandLine, everyCommand } from "@conun/worker-node/cli";
import { Argument, type Command, Option } from "commander";
import { addDisputeCommands } from "./commands/dispute/commands.ts";
import { addEconomyCommands } from "./commands/economy/commands.ts";
import { addJobOptions, addresses, addWaitingOptions, amount, JOB, whole } from "./commands/job/options.ts";
import { addNetworkCommands } from "./commands/network/commands.ts";
import { addPayCommands } from "./commands/pay/commands.ts";
import { addPipelineCommands } from "./commands/pipeline/commands.ts";
import { addProgramCommands } from "./commands/program/commands.ts";
import { addSourceOptions, PROGRAM } from "./commands/program/source.ts";
import { addVmCommands } from "./commands/vm/commands.ts";
import { addGlobalOptions, type Context, collect, contextOf } from "./globals.ts";
import { VERSION } from "./installed.ts";
import type { ServeSubgraph } from "./local/subgraph.ts";

const jobs = () => import("./commands/job/map.ts");
const wallets = () => import("./commands/wallet.ts");
const prepaying = () => import("./commands/prepaid.ts");

const FOLDER =
  "inputs: each file is the standard input of one task, those of subfolders too; results mirror it. Or a .csv, .jsonl or .json file";

/**
 * Builds the command line. Every action ends when the signal aborts.
 *
 * @param serve Serves the subgraph of the network that `dev` starts.
 */
export function createProgram(signal: AbortSignal, serve?: ServeSubgraph, exit?: (code: number) => void): Command {
  const program = commandLine(
    "conun",
    "Run programs on other people's machines, and pay for what they prove to have computed.",
    VERSION,
  );
  addGlobalOptions(program);

  const act = actions<Context>((command) => contextOf(command, signal), exit);

  const demo = program
    .command("demo")
    .description("the whole market on this machine: a chain, storage, four workers of which one cheats, a picture")
    .option("--out <folder>", "where picture and evidence are written", "conun-demo")
    .option("--no-wait", "end at once, also in a terminal, where the web app stays open until ctrl-C")
    .action(act(async () => (await import("./commands/demo.ts")).demoCommand));
  demo
    .command("economy")
    .description("a sale that fails and one that succeeds, a vote, a month of fees and rewards, a job for research")
    .action(act(async () => (await import("./commands/economy/demo.ts")).demoEconomyCommand));
  demo
    .command("pay")
    .description("tickets, a shop without a connection, a survey, a film, and an agent that buys 100 computations")
    .action(act(async () => (await import("./commands/pay/demo/demo.ts")).demoPayCommand));

  const dev = program
    .command("dev")
    .description("a local network to develop against, until ctrl-C")
    .option("--workers <n>", "honest workers", whole(0, 16), 2)
    .option("--forgers <n>", "workers that forge results of jobs judged by proofs", whole(0, 16), 0)
    .option(
      "--memory <mib>",
      "memory of one task up to which the honest workers take jobs, in MiB; 512",
      whole(1, 4096),
    )
    .option("--port <n>", "port of the chain", whole(0, 65535), 8545)
    .option("--storage-port <n>", "HTTP port of the storage service", whole(0, 65535), 8550)
    .option("--app-port <n>", "port of the web app; 8555, or a free one if that is taken", whole(0, 65535))
    .option("--hub-port <n>", "port of the hub for payments; 8403, or a free one if that is taken", whole(0, 65535))
    .option("--gateway-port <n>", "port of the gateway; 8402, or a free one if that is taken", whole(0, 65535))
    .option("--release <folder>", "files that the web app offers to those who want to earn; release/ of the clone")
    .option("--fund <address>", "gives it 10,000 CON, play dollars and coins for gas; repeat it for several", addresses)
    .action(act(async () => (await import("./commands/dev.ts")).devCommand(serve)));
  if (serve !== undefined) dev.option("--graph-port <n>", "port of the subgraph", whole(0, 65535), 8000);

  addNetworkCommands(program, act);

  const storage = program.command("storage").description("keep programs, inputs and outputs for others");
  storage
    .command("start")
    .description("run a storage service, until ctrl-C")
    .option("--data-dir <folder>", "where blocks are kept")
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option("--http-port <n>", "HTTP port", whole(0, 65535), 8550)
    .option("--libp2p-port <n>", "libp2p port", whole(0, 65535), 4050)
    .option("--public-url <url>", "HTTP address under which others reach it, if it is another one")
    .option("--quota <mib>", "disk space to use at most, in MiB", whole(1, 2 ** 40), 5120)
    .option("--retention <hours>", "how long outputs are kept after settlement", whole(0, 24 * 3650), 168)
    .option("--token-file <file>", "file with a token that uploads must carry")
    .option("--no-keeper", "sign no receipts for outputs: jobs that are stored here name no keeper")
    .action(act(async () => (await import("./commands/storage.ts")).storageCommand));

  addSourceOptions(program.command("validate"))
    .description("say whether a program runs here, and if not, how to build it so that it does")
    .argument("<program>", PROGRAM)
    .option("--input <file>", "run it here on this standard input, too")
    .option("--arg <text>", "argument of the program when it is run; repeat it for several", collect)
    .action(act(async () => (await import("./commands/validate.ts")).validateCommand));

  addProgramCommands(program, act);
  addVmCommands(program, act);

  const job = program.command("job").description("post, follow and end jobs");
  addWaitingOptions(addJobOptions(addSourceOptions(job.command("run"))))
    .description("run a program once and print what it writes")
    .argument("<program>", `${PROGRAM}; or an http(s) address`)
    .option("--input <file>", "standard input of the program; default: our own, if it is a pipe or a file")
    .option("--arg <text>", "argument of the program; repeat it for several", collect)
    .option("--out <folder>", "where files are written that the program leaves in /out")
    .action(act(async () => (await jobs()).runCommand));
  addWaitingOptions(addInputs(addJobOptions(addSourceOptions(job.command("map")))))
    .description("run a program on many inputs")
    .argument("<program>", `${PROGRAM}; or an http(s) address`)
    .argument("[folder]", FOLDER)
    .option("--out <folder>", "where results are written")
    .option("--join <file>", "write one table, too: each input with its result beside it, as CSV")
    .option("--no-wait", "post and return at once")
    .addOption(
      new Option(
        "--stream",
        "for programs: print results as lines of JSON, and cancel when standard input ends; play money needs no --yes",
      ).conflicts(["out", "join", "wait", "key"]),
    )
    .action(act(async () => (await jobs()).mapCommand));
  addInputs(addJobOptions(addSourceOptions(job.command("estimate"))))
    .description("say what a map would cost")
    .argument("<program>", `${PROGRAM}; or an http(s) address`)
    .argument("[folder]", FOLDER)
    .action(act(async () => (await jobs()).estimateCommand));
  job
    .command("list")
    .description("list jobs and how far they are, the newest first")
    .option("--requester <address>", "of this requester; default: ours")
    .option("--all", "of everybody")
    .option("--limit <n>", "the newest ones, so many at most", whole(1, 1000), 100)
    .action(act(async () => (await import("./commands/job/list.ts")).listCommand));
  job
    .command("describe")
    .description("say where a job stands")
    .argument("<job>", JOB)
    .action(act(async () => (await import("./commands/job/describe.ts")).describeCommand));
  addWaitingOptions(job.command("get"))
    .description("fetch and check the results of a job, waiting for them")
    .argument("<job>", JOB)
    .option("--out <folder>", "where results are written")
    .option("--join <file>", "write one table, too: each input with its result beside it, as CSV")
    .option("--revealed", "take results as soon as they are revealed: check none, wait for no window, sign nothing")
    .option("--no-settle", "sign nothing: leave the job as it is")
    .action(act(async () => (await import("./commands/job/get.ts")).getCommand));
  addWaitingOptions(addJobOptions(addSourceOptions(job.command("retry"))))
    .description("post again the tasks of a job that have no result; what they give joins the other results")
    .argument("<job>", JOB)
    .argument("[program]", "a mended program, to run in place of the job's own")
    .option("--failed", "also those that ended with a trap or an exit code other than 0")
    .option("--out <folder>", "where results are written; where they were written last")
    .action(act(async () => (await import("./commands/job/retry.ts")).retryCommand));
  job
    .command("explain")
    .description("tell what happened to a task, with transactions and cost")
    .argument("<job>", JOB)
    .argument("<task>", "number of the task, from 0", whole(0, Number.MAX_SAFE_INTEGER))
    .option("--replay", "run the task here, and show what it writes to standard error")
    .action(act(async () => (await import("./commands/job/explain.ts")).explainCommand));
  job
    .command("cancel")
    .description("close a job; what nobody has begun is refunded")
    .argument("<job>", JOB)
    .action(act(async () => (await import("./commands/job/cancel.ts")).cancelCommand));

  addPipelineCommands(program, act);
  addDisputeCommands(program, act);

  const wallet = program.command("wallet").description("the requester's encrypted key");
  wallet
    .command("new")
    .description("create a key; a local network that runs gives it CON and coins")
    .action(act(async () => (await wallets()).walletNew));
  wallet
    .command("import")
    .description("read a private key, a mnemonic or another wallet's keystore from standard input")
    .action(act(async () => (await import("./commands/wallet-import.ts")).walletImport));
  wallet
    .command("show")
    .description("show address and balances")
    .action(act(async () => (await wallets()).walletShow));
  wallet
    .command("fund")
    .description(
      "have the local network give CON and coins for gas; on a network of your own, a member on this machine",
    )
    .argument("[address]", "who gets them; default: the wallet")
    .option("--amount <con>", "how much CON; default: 10,000", amount)
    .action(act(async () => (await import("./commands/wallet-fund.ts")).walletFund));
  wallet
    .command("send")
    .description("send CON to an account")
    .argument("<address>", "who gets it")
    .argument("<con>", "how much, in CON", amount)
    .action(act(async () => (await import("./commands/wallet-move.ts")).walletSend));
  wallet
    .command("exchange")
    .description("on a network of your own: set CON aside for gas, as commands do by themselves, or take it back")
    .addArgument(new Argument("<way>", "gas: CON becomes coins; back: coins become CON").choices(["gas", "back"]))
    .argument("[con]", "how much; back takes all if it is left out", amount)
    .action(act(async () => (await import("./commands/wallet-move.ts")).walletExchange));

  const prepaid = program.command("prepaid").description("CON kept in the market, to post jobs from with --prepaid");
  prepaid
    .command("deposit")
    .description("add to the prepaid balance")
    .argument("<con>", "how much, in CON", amount)
    .action(act(async () => (await prepaying()).prepaidDeposit));
  prepaid
    .command("withdraw")
    .description("take out of the prepaid balance")
    .argument("<con>", "how much, in CON", amount)
    .action(act(async () => (await prepaying()).prepaidWithdraw));
  prepaid
    .command("show")
    .description("show the prepaid balance")
    .action(act(async () => (await prepaying()).prepaidShow));

  addEconomyCommands(program, act);
  addPayCommands(program, act);

  for (const command of everyCommand(program)) {
    if (command.options.some(({ long }) => long === "--arg")) command.configureOutput({ outputError: hintingAtArg });
  }
  return program;
}

function hintingAtArg(error: string, write: (text: string) => void): void {
  const [, option] = /unknown option '(.*)'/.exec(error) ?? [];
  write(option ? `${error}If it is the program's, write --arg=${option}, and --arg again for its value.\n` : error);
}

function addInputs(command: Command): Command {
  return command
    .option("--inputs <folder>", "each file in it is the standard input of one task; results have the tasks' numbers")
    .option("--arg <text>", "argument of every task; repeat it for several", collect)
    .option("--lines <file>", "each line is the standard input of one task; - is our own standard input")
    .option("--csv <file>", "each row below the names of the columns is the standard input of one task")
    .option(
      "--jsonl <file>",
      "JSON, a task a line or in one array: objects with stdin, args and seed, or what the program reads",
    )
    .addOption(
      new Option(
        "--rows <form>",
        "a task reads its row as cells alone, below a header with their names, or as a JSON object; the first that works",
      ).choices(["cells", "header", "objects"]),
    )
    .option(
      "--header-line <n>",
      "line of the table that names its columns; the first one below titles",
      whole(1, 1_000_000),
    )
    .option("--all-rows", "rows of units and totals are tasks, too")
    .option(
      "--encoding <name>",
      "of a file of inputs, such as cp949, cp1252 or utf-16; UTF-8, or what its byte order mark says",
    );
}
