import { actions, addExamples, commandLine, everyCommand } from "@conun/cli-kit/internal";
import type { TaskRuntime } from "@conun/sdk/internal";
import { Argument, type Command, Option } from "commander";
import { addDisputeCommands } from "./commands/dispute/commands.ts";
import { addEconomyCommands } from "./commands/economy/commands.ts";
import { acceptImageCommand } from "./commands/job/containers/options.ts";
import { addCompareOptions, addConfidenceOption, addJobOptions, addSeedOption } from "./commands/job/flags.ts";
import { shortenHelp } from "./commands/job/help.ts";
import { nameJobInHint } from "./commands/job/hints.ts";
import { addresses, addWaitingOptions, amount, compute, JOB, whole } from "./commands/job/options.ts";
import { addNetworkCommands } from "./commands/network/commands.ts";
import { addPayCommands } from "./commands/pay/commands.ts";
import { addPipelineCommands } from "./commands/pipeline/commands.ts";
import { addPoolCommands } from "./commands/pool/commands.ts";
import { addProgramCommands } from "./commands/program/commands.ts";
import { addSourceOptions, PROGRAM } from "./commands/program/source.ts";
import { addVmCommands } from "./commands/vm/commands.ts";
import { EXAMPLES, OVERVIEW } from "./examples.ts";
import { addGlobalOptions, type Context, collect, contextOf } from "./globals.ts";
import { VERSION } from "./installed.ts";
import { rewordForLab } from "./lab/errors.ts";
import { wordsFor } from "./lab/words.ts";
import type { ServeSubgraph } from "./local/subgraph.ts";
import { survivingOutages } from "./outages.ts";

const jobs = () => import("./commands/job/map.ts");
const wallets = () => import("./commands/wallet.ts");
const prepaying = () => import("./commands/prepaid.ts");

const POSTED_PROGRAM = `${PROGRAM}; also an http(s) URL; required unless --image or --env runs a command`;
const FOLDER =
  "input folder (one task per file, including subfolders; results mirror its layout), or a .csv, .jsonl or .json file";

const numberOrName = (text: string): number | string =>
  /^\d+$/.test(text) ? whole(0, Number.MAX_SAFE_INTEGER)(text) : text;

const saveFiles = (): Option =>
  new Option(
    "--save-files <folder>",
    "like --stream, but also save the files that tasks of your own job in a pool or a trusted lab write",
  ).implies({ stream: true });

/**
 * Builds the command line. Every action ends when the signal aborts.
 *
 * @param serve Serves the subgraph of the network that `dev` starts.
 */
export function createProgram(
  signal: AbortSignal,
  serve?: ServeSubgraph,
  exit?: (code: number) => void,
  runtime?: TaskRuntime,
): Command {
  const program = commandLine(
    "conun",
    "Run programs on many machines: those of your lab, or an open market with results backed by fraud proofs.",
    VERSION,
  );
  addGlobalOptions(program);

  const act = actions<Context>(
    (command) => ({ ...contextOf(command, signal), runtime }),
    exit,
    (error, context) => {
      nameJobInHint(error, context.job);
      if (wordsFor(context).isLab) rewordForLab(error);
    },
  );

  program.commandsGroup("Jobs:");
  const demo = program
    .command("demo")
    .description(
      "run the whole market locally: four workers render an image, and a fraud proof catches the dishonest one",
    )
    .option("--out <folder>", "folder for the image and the evidence bundle", "conun-demo")
    .option("--no-wait", "exit when done; by default, in a terminal, the web app stays open until ctrl-C")
    .action(act(async () => (await import("./commands/demo.ts")).demoCommand));
  demo
    .command("economy")
    .description(
      "demonstrate the token: a failed and a successful sale, a vote, a month of fees and rewards, and a research job",
    )
    .action(act(async () => (await import("./commands/economy/demo.ts")).demoEconomyCommand));
  demo
    .command("pay")
    .description(
      "demonstrate payments: tickets, an offline shop, survey payouts, a film, and an agent that buys 100 computations",
    )
    .action(act(async () => (await import("./commands/pay/demo/demo.ts")).demoPayCommand));

  const job = program.command("job").description("post, follow and cancel jobs");
  const run = addFollowing(addSeedOption(addPosting(job.command("run"))))
    .description("run a program once and print its output")
    .argument("[program]", POSTED_PROGRAM)
    .option(
      "--input <file>",
      "file to use as the program's standard input (default: this command's, if it is a pipe or a file)",
    )
    .option("--arg <text>", "argument for the program (repeatable)", collect)
    .option("--out <folder>", "folder for the files that the program writes to /out")
    .action(act(async () => survivingOutages((await jobs()).runCommand)));
  const map = addFollowing(addInputs(addSeedOption(addPosting(job.command("map")))))
    .description("run a program on many inputs")
    .argument("[program]", POSTED_PROGRAM)
    .argument("[folder]", FOLDER)
    .option(
      "--out <folder>",
      "folder for the results; repeating the command runs only the tasks that changed or failed",
    )
    .option("--reuse-mounted", "reuse the results in --out although the job reads mounted data, which may have changed")
    .option("--join <file>", "also write a CSV file with each input next to its result")
    .option("--no-wait", "post the job and exit without waiting for results")
    .addOption(
      new Option(
        "--stream",
        "for scripts: print results as JSON lines, and cancel when standard input closes; test tokens need no --yes",
      ).conflicts(["out", "join", "wait", "key", "reuseMounted"]),
    )
    .addOption(
      new Option(
        "--review",
        "like --stream, but print the results of the local trial run first, and post only after `y` on standard input",
      ).implies({ stream: true }),
    )
    .addOption(saveFiles())
    .addOption(new Option("--append <stream>", "with --stream, take further tasks on standard input").hideHelp())
    .addOption(new Option("--own-process", "with --append, share no container with other streams").hideHelp())
    .addOption(new Option("--program-key <digest>", "with --stream, equal for equal programs").hideHelp())
    .addOption(new Option("--function-file <file>", "the Python client's function, sent besides --files").hideHelp())
    .addOption(
      new Option("--post-early", "like --review, but do not wait for local trial tasks that take long").implies({
        stream: true,
        review: true,
      }),
    )
    .action(act(async () => survivingOutages((await jobs()).mapCommand)));
  const estimate = addInputs(addSeedOption(addPosting(job.command("estimate"))))
    .description("estimate the cost of `job map`")
    .argument("[program]", POSTED_PROGRAM)
    .argument("[folder]", FOLDER)
    .action(act(async () => (await jobs()).estimateCommand));
  job
    .command("list")
    .description("list jobs and their progress, newest first")
    .option("--requester <address>", "list this requester's jobs (default: your own)")
    .option("--all", "list the jobs of all requesters")
    .option("--limit <n>", "maximum number of jobs to list", whole(1, 1000), 100)
    .action(act(async () => (await import("./commands/job/list.ts")).listCommand));
  job
    .command("storage")
    .description("show or free the storage that your jobs' files take")
    .argument("[jobs...]", 'job ids or their prefixes, or "uploads" (default: all)')
    .option("--free", "delete the files of these jobs, or of all that have ended")
    .action(act(async () => (await import("./commands/job/storage/storage.ts")).jobStorageCommand));
  job
    .command("describe")
    .description("show the status of a job")
    .argument("<job>", JOB)
    .action(act(async () => (await import("./commands/job/track/describe.ts")).describeCommand));
  addConfidenceOption(addFollowing(job.command("get")))
    .description("wait for a job's results, then download and check them")
    .argument("<job>", JOB)
    .option("--out <folder>", "folder for the results")
    .option("--join <file>", "also write a CSV file with each input next to its result")
    .option(
      "--revealed",
      "download results as soon as they are revealed, without checking them, waiting for the challenge window or signing",
    )
    .option("--no-settle", "do not settle the job or sign anything")
    .addOption(
      new Option("--stream", "for scripts: print results as JSON lines, and exit when standard input closes").conflicts(
        ["out", "join", "revealed"],
      ),
    )
    .addOption(saveFiles())
    .action(act(async () => survivingOutages((await import("./commands/job/get.ts")).getCommand)));
  const retry = addFollowing(addPosting(job.command("retry")))
    .description("repost a job's tasks that have no result, and merge the new results with the others")
    .argument("<job>", JOB)
    .argument("[program]", "a fixed program to run instead of the job's original")
    .option("--failed", "also retry tasks that ended with a trap or a non-zero exit code")
    .option("--out <folder>", "folder for the results (default: the folder used last time)")
    .action(act(async () => survivingOutages((await import("./commands/job/retry.ts")).retryCommand)));
  for (const command of [run, map, estimate]) acceptImageCommand(command, "required");
  acceptImageCommand(retry, "optional");
  for (const command of [run, map, estimate]) {
    command
      .option(
        "--placeholders",
        "containers: fill in {}, {COLUMN} and the like in the command and --arg, and send the files that they name (default with --env)",
      )
      .option("--no-placeholders", "take braces and paths below /mnt in the command literally");
  }
  job
    .command("logs")
    .description("show the standard error of a container job's tasks, and the time and peak memory of each")
    .argument("<job>", JOB)
    .argument("[task]", "task number, from 0, or the name of its sample or input file (default: all)", numberOrName)
    .option("-f, --follow", "show new lines until the job ends")
    .action(act(async () => (await import("./commands/job/logs/logs.ts")).logsCommand));
  job
    .command("checkpoints")
    .description("download the files that a container job's tasks have left in /checkpoint")
    .argument("<job>", JOB)
    .argument("[task]", "task number, from 0, or the name of its sample or input file (default: all)", numberOrName)
    .option("--out <folder>", "folder for the files (default: checkpoints- and the start of the job's id)")
    .action(act(async () => (await import("./commands/job/checkpoints.ts")).checkpointsCommand));
  job
    .command("explain")
    .description("show why a task waits or where it runs, and its history with transactions and cost")
    .argument("<job>", JOB)
    .argument("<task>", "task number, from 0", whole(0, Number.MAX_SAFE_INTEGER))
    .option("--replay", "run the task locally, show its standard error, and compare it with the published result")
    .action(act(async () => (await import("./commands/job/track/explain.ts")).explainCommand));
  job
    .command("fund")
    .description("add to a job's budget; long tasks that were paused go on from their checkpoints")
    .argument("<job>", JOB)
    .argument("<con>", "amount in CON, or thread-hours such as 50h", compute)
    .action(act(async () => (await import("./commands/job/submit/fund.ts")).fundCommand));
  job
    .command("cancel")
    .description(
      "close a job and release the budget of the batches that have not started; as a network's administrator, stop any job",
    )
    .argument("<job>", JOB)
    .option("--now", "also end the running tasks; they are not paid")
    .action(act(async () => (await import("./commands/job/settle/cancel.ts")).cancelCommand));
  job
    .command("share")
    .description("let every user of the lab read a job's results and logs; this cannot be undone")
    .argument("<job>", JOB)
    .action(act(async () => (await import("./commands/job/scheduler/share.ts")).shareCommand));
  job.command("serve", { hidden: true }).action(
    act(async () => {
      const { serveCommand } = await import("./commands/job/serve/serve.ts");
      return (context: Context) => serveCommand(context, createProgram(signal));
    }),
  );

  program
    .command("status")
    .description("list the machines, and the jobs that wait or run, by user")
    .argument("[pool]", "show only this pool, by number or name")
    .action(act(async () => (await import("./commands/status.ts")).statusCommand));

  addPipelineCommands(program, act);
  addDisputeCommands(program, act);

  program.commandsGroup("Programs:");
  addSourceOptions(program.command("validate"))
    .description("check that a program can run on CONUN, and explain how to rebuild it if not")
    .argument("<program>", PROGRAM)
    .option("--input <file>", "also run it locally with this file as standard input")
    .option("--arg <text>", "argument for the program (repeatable)", collect)
    .action(act(async () => (await import("./commands/validate.ts")).validateCommand));

  addProgramCommands(program, act);
  addVmCommands(program, act);

  program.commandsGroup("Network:");
  program
    .command("login")
    .description("make a closed network your default; asks for your invitation, or reads it from standard input")
    .action(act(async () => (await import("./commands/login.ts")).loginCommand));
  const dev = program
    .command("dev")
    .description("run a local development network, until ctrl-C")
    .option("--workers <n>", "number of honest workers", whole(0, 16), 2)
    .option("--forgers <n>", "number of dishonest workers, which forge results of optimistic jobs", whole(0, 16), 0)
    .option(
      "--memory <mib>",
      "largest task memory that the honest workers accept, in MiB (default: 512)",
      whole(1, 4096),
    )
    .option("--containers", "put the workers into account 0's pool `lab`, and let them run its containers with Podman")
    .option(
      "--min-window <seconds>",
      "shortest challenge window; below 5, results are final within seconds, which suits tests",
      whole(1, 3600),
      5,
    )
    .option("--port <n>", "port of the chain", whole(0, 65535), 8545)
    .option("--storage-port <n>", "HTTP port of the storage service", whole(0, 65535), 8550)
    .option("--app-port <n>", "port of the web app (default: 8555, or a free port if that is taken)", whole(0, 65535))
    .option(
      "--hub-port <n>",
      "port of the payment hub (default: 8403, or a free port if that is taken)",
      whole(0, 65535),
    )
    .option(
      "--gateway-port <n>",
      "port of the gateway (default: 8402, or a free port if that is taken)",
      whole(0, 65535),
    )
    .option("--release <folder>", "worker downloads that the web app offers (default: release/ in the clone)")
    .option(
      "--fund <address>",
      "give this account 10,000 CON, test dollars and native tokens for gas (repeatable)",
      addresses,
    )
    .action(act(async () => (await import("./commands/dev.ts")).devCommand(serve)));
  if (serve !== undefined) dev.option("--graph-port <n>", "port of the subgraph", whole(0, 65535), 8000);

  addNetworkCommands(program, act);
  addPoolCommands(program, act);

  const storage = program.command("storage").description("store programs, inputs and outputs for a network");
  storage
    .command("start")
    .description("run a storage service, until ctrl-C")
    .option("--data-dir <folder>", "folder for stored blocks")
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option("--http-port <n>", "HTTP port", whole(0, 65535), 8550)
    .option("--libp2p-port <n>", "libp2p port", whole(0, 65535), 4050)
    .option("--public-url <url>", "public HTTP URL, if it differs from the listening address")
    .option("--quota <mib>", "maximum disk space, in MiB", whole(1, 2 ** 40), 5120)
    .option(
      "--retention <hours>",
      "how long outputs are kept: after settlement, or without an access token after upload",
      whole(0, 24 * 3650),
      168,
    )
    .option("--token-file <file>", "file with the access token required for uploads")
    .option(
      "--no-keeper",
      "do not act as a storage attester: sign no receipts for outputs, so jobs stored here have no attester",
    )
    .option("--relay", "continue long tasks while their requesters are offline; the service then holds their run keys")
    .action(act(async () => (await import("./commands/storage.ts")).storageCommand));

  program.commandsGroup("Token:");
  const wallet = program.command("wallet").description("manage the requester's encrypted key and its funds");
  wallet
    .command("new")
    .description("create a key; a running local network funds it with CON and native tokens")
    .action(act(async () => (await wallets()).walletNew));
  wallet
    .command("import")
    .description("read a private key, a mnemonic or another wallet's keystore from standard input")
    .action(act(async () => (await import("./commands/wallet-import.ts")).walletImport));
  wallet
    .command("show")
    .description("show the address and balances")
    .action(act(async () => (await wallets()).walletShow));
  wallet
    .command("fund")
    .description("get CON and gas from the local network or, on a private network, from a validator on this machine")
    .argument("[address]", "account to fund (default: the wallet)")
    .option("--amount <con>", "amount in CON (default: 10,000)", amount)
    .action(act(async () => (await import("./commands/wallet-fund.ts")).walletFund));
  wallet
    .command("send")
    .description("send CON to an account")
    .argument("<address>", "recipient's address")
    .argument("<con>", "amount in CON", amount)
    .action(act(async () => (await import("./commands/wallet-move.ts")).walletSend));
  wallet
    .command("exchange")
    .description("on a private network: convert CON to gas (commands do this automatically), or convert it back")
    .addArgument(
      new Argument("<way>", "gas: convert CON to the native token; back: convert the native token to CON").choices([
        "gas",
        "back",
      ]),
    )
    .argument("[con]", "amount in CON (default for back: everything)", amount)
    .action(act(async () => (await import("./commands/wallet-move.ts")).walletExchange));

  const prepaid = program
    .command("prepaid")
    .description("manage CON deposited in the market for jobs posted with --prepaid");
  prepaid
    .command("deposit")
    .description("add to the prepaid balance")
    .argument("<con>", "amount in CON", amount)
    .action(act(async () => (await prepaying()).prepaidDeposit));
  prepaid
    .command("withdraw")
    .description("withdraw from the prepaid balance")
    .argument("<con>", "amount in CON", amount)
    .action(act(async () => (await prepaying()).prepaidWithdraw));
  prepaid
    .command("show")
    .description("show the prepaid balance")
    .action(act(async () => (await prepaying()).prepaidShow));

  addEconomyCommands(program, act);

  program.commandsGroup("Payments:");
  addPayCommands(program, act);

  program.commandsGroup("Help:").helpCommand(true);
  addExamples(program, EXAMPLES, OVERVIEW);
  for (const command of [run, map, estimate, retry]) shortenHelp(command);

  for (const command of everyCommand(program)) {
    if (!hasOption(command, "--arg")) continue;
    command.configureOutput({ outputError: (error, write) => write(`${error}${unknownOptionHint(command, error)}`) });
  }
  return program;
}

const addPosting = (command: Command): Command => addJobOptions(addSourceOptions(command));
const addFollowing = (command: Command): Command => addCompareOptions(addWaitingOptions(command));

const hasOption = (command: Command, flag: string): boolean => command.options.some(({ long }) => long === flag);

function unknownOptionHint(command: Command, error: string): string {
  const [, option] = /unknown option '(.*)'/.exec(error) ?? [];
  if (option === undefined) return "";
  const map = command.parent?.commands.find((sibling) => sibling.name() === "map");
  const other =
    map && hasOption(map, option) ? `\`job map\` has this option, but \`job ${command.name()}\` does not.\n` : "";
  const help = hasOption(command, "--help-all") ? "--help-all" : "--help";
  // The option may be a misspelt one of this command, so the hint does not offer to pass it on.
  return `${other}${help} lists this command's options.\nYour program's own options go in --arg=OPTION, or after -- with --env or --image.\n`;
}

function addInputs(command: Command): Command {
  return command
    .option("--inputs <folder>", "one task per file in this folder; results are named by task number")
    .option("--arg <text>", "argument for every task (repeatable)", collect)
    .option("--lines <file>", "one task per line of this file; - reads standard input")
    .option("--csv <file>", "one task per row of this CSV file, below the header")
    .option(
      "--jsonl <file>",
      "one task per JSON line or array element: an object with stdin, args and seed, or the value that the program reads",
    )
    .addOption(
      new Option(
        "--rows <form>",
        "how a task receives its row: the cells only, the cells below a header line, or a JSON object (default: the first form that works)",
      ).choices(["cells", "header", "objects"]),
    )
    .option(
      "--header-line <n>",
      "line number of the table's header, or 0 if it has none (default: the first line below any titles)",
      whole(0, 1_000_000),
    )
    .option("--all-rows", "also treat rows that look like units or totals as tasks")
    .option("--no-all-rows", "skip such rows, even if they could be data")
    .option(
      "--encoding <name>",
      "encoding of the input file, such as cp949, cp1252 or utf-16le (default: UTF-8, or as its byte order mark indicates)",
    );
}
