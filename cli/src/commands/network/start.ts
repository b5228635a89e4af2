import { untilAborted } from "@conun/cli-kit/internal";
import {
  accountOf,
  askOwnStatus,
  awaitsAdmission,
  findFolders,
  isRestored,
  type Logger,
  type Member,
  type MemberFolder,
  openFolder,
  startMember,
  urlOf,
} from "@conun/network-node/internal";
import { quorumOf } from "@conun/sdk/members";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { primesPath } from "../../installed.ts";
import { noteLab, wordsFor } from "../../lab/words.ts";
import { serveEngine } from "../../local/engines.ts";
import { guard } from "../../local/guard.ts";
import { startTogether } from "../../local/together.ts";
import { COMMAND } from "../../name.ts";
import { count, pairs } from "../../output/output.ts";
import { argumentText, pathText } from "../../output/words.ts";
import { closedFolder } from "./closed/folder.ts";
import { type ClosedSetup, describeLab, setUpClosed } from "./closed/set-up.ts";
import { requireEngines } from "./engines.ts";
import { canIndex, startIndex } from "./index-process.ts";
import { remember } from "./known.ts";
import { startService } from "./service/install.ts";
import { reportStage } from "./service/ready.ts";
import { serviceLines } from "./service/summary.ts";
import type { StartOptions } from "./start-options.ts";

type Some<T> = readonly [T, ...T[]];

/** Workers that come along where several members are tried on one machine. */
const WORKERS_TO_TRY = 2;
/** Milliseconds after which a start that waits says why. */
const PATIENCE_MS = 15_000;
/** Milliseconds for which a warning is not repeated. */
const REPEAT_MS = 60_000;

function loggerOf({ out }: Context, name: string): Logger {
  const note: Logger["info"] = (message, fields = {}) =>
    out.note([`${name}: ${message}`, ...Object.entries(fields).map(([key, value]) => `${key} ${value}`)].join(", "));
  const warned = new Map<string, number>();
  const warn: Logger["warn"] = (message, fields) => {
    for (const [said, time] of warned) if (performance.now() - time > REPEAT_MS) warned.delete(said);
    if (warned.has(message)) return;
    warned.set(message, performance.now());
    note(message, fields);
  };
  return { debug: () => undefined, info: note, warn };
}

async function foldersIn(path: string | undefined): Promise<Some<MemberFolder>> {
  const [first, ...others] = await Promise.all((await findFolders(path ?? ".")).map(openFolder));
  if (first === undefined) {
    const hint = `Give the folder written by \`${COMMAND} network new\` or \`network join\`.`;
    throw cliError("USAGE", `There is no validator folder in ${path ?? "this folder"}.`, { hint });
  }
  const other = others.find(({ genesis }) => genesis.deployment.market !== first.genesis.deployment.market);
  if (other !== undefined) {
    const hint = `Choose one: ${COMMAND} network start ${first.genesis.name}`;
    throw cliError("USAGE", `Found two networks, "${first.genesis.name}" and "${other.genesis.name}".`, { hint });
  }
  const elsewhere = others.find(({ settings }) => settings.host !== first.settings.host);
  if (elsewhere !== undefined) {
    const hint = `Give the folder of this machine's validator: ${COMMAND} network start FOLDER`;
    const hosts = `${first.settings.host} and ${elsewhere.settings.host}`;
    throw cliError("USAGE", `These validators are for different machines, ${hosts}.`, { hint });
  }
  return [first, ...others];
}

/** Waits for the blocks that make the contracts, and says what for if that takes long. */
async function untilFounded({ out, signal }: Context, members: Some<Member>): Promise<void> {
  const seats = members[0].roster.seats.length;
  const why = `waiting for the first blocks, which need ${quorumOf(seats)} of ${count(seats, "validator")}`;
  const hint = `if they are running, check that their ports are open: ${COMMAND} network status`;
  const telling = setTimeout(() => out.note(`${why}; ${hint}`), PATIENCE_MS);
  await Promise.all(members.map((member) => member.founded(signal))).finally(() => clearTimeout(telling));
}

/** Restored validators, if the others on this machine can make the blocks that those wait for. */
function startedLast(folders: Some<MemberFolder>): readonly MemberFolder[] {
  const restored = folders.filter(isRestored);
  return folders.length - restored.length >= quorumOf(folders.length) ? restored : [];
}

/** Whether the network has validators that do not run in this process. */
function dependsOnOthers(members: Some<Member>): boolean {
  const here = members.map(({ folder }) => accountOf(folder.keys));
  return members[0].roster.seats.some(({ account }) => !here.includes(account));
}

function noteAdmission({ out }: Context, folder: MemberFolder): void {
  if (!awaitsAdmission(folder)) return;
  out.note(`The network was restored from a backup, and lets nobody in until you run: ${COMMAND} network admit`);
}

function tell({ out }: Context, members: Some<Member>, network: string, workers: number, setup?: ClosedSetup): void {
  const { name } = members[0].folder.genesis;
  const { deployment } = members[0].upgrades;
  const rows = members.map(({ folder, url }) => ({ name: folder.settings.name, url }));
  const lines = setup?.lines ?? [
    pairs([
      ["network", `${name}, chain id ${deployment.chainId}`],
      ...rows.map((row) => [row.name, `${row.url}   web app, and the URL for --network`] as const),
      ["workers", workers === 0 ? undefined : String(workers)],
    ]),
    "",
    "In another terminal:",
    ...(members[0].access.isClosed
      ? [
          `  ${COMMAND} network invite NAME --member ${argumentText(pathText(members[0].folder.path) || ".")}   # the network is closed`,
          `  ${COMMAND} login`,
        ]
      : [`  export CONUN_NETWORK=${network}`, `  ${COMMAND} wallet new && ${COMMAND} wallet fund`]),
    `  echo 1000000 | ${COMMAND} job run ${primesPath()} --input - --yes`,
    `  ${COMMAND} network status`,
  ];
  const text = [
    ...lines,
    "",
    `Press Ctrl-C to stop; the next start resumes the ${setup === undefined ? "chain" : "lab"}.`,
  ];
  out.result({ ok: true, name, network, deployment, members: rows, workers, ...setup?.value }, text.join("\n"));
}

async function startAsService(context: Context, folders: Some<MemberFolder>, options: StartOptions): Promise<void> {
  const service = await startService(context, folders, options);
  const { name } = folders[0].genesis;
  const members = folders.map(({ settings }) => ({ name: settings.name, url: urlOf(settings) }));
  noteAdmission(context, folders[0]);
  const setup = options.closed
    ? await setUpClosed(context, folders[0], options)
    : await describeLab(context, folders[0]);
  const lines = setup?.lines ?? [pairs(members.map((member) => [member.name, member.url]))];
  const text = [...lines, "", ...serviceLines(service, name)];
  context.out.result({ ok: true, name, members, service, ...setup?.value }, text.join("\n"));
}

/** `conun network start [FOLDER]`: runs the members whose folders are there, until it is interrupted. */
export async function startCommand(context: Context, path: string | undefined, options: StartOptions): Promise<void> {
  const { signal, out } = context;
  if (options.closed && context.dryRun) return out.result({ ok: true, dryRun: true }, "nothing was done (--dry-run)");
  if (!options.closed && (options.host ?? options.port) !== undefined) {
    throw cliError("USAGE", "--host and --port apply only to a network that --closed creates.");
  }
  if (options.trusted && !options.closed) {
    throw cliError("USAGE", "--trusted applies only to a network that --closed creates.", {
      hint: `For an existing lab, run \`${COMMAND} network trust\`.`,
    });
  }
  const folders = await foldersIn(options.closed ? await closedFolder(context, path, options) : path);
  if (options.service) return startAsService(context, folders, options);
  if (options.closed && (await askOwnStatus(folders[0], signal)) !== undefined) {
    const { value, lines } = await setUpClosed(context, folders[0], options);
    return out.result({ ok: true, ...value }, [...lines, "", "It is already running."].join("\n"));
  }
  // The founders of a network that took over a token have no CON for their workers' stake.
  const isTried = folders.length > 1 && folders[0].genesis.deployment.takeover === undefined;
  const { forgers, workers = isTried ? WORKERS_TO_TRY : 0 } = options;
  const engines = options.externalEngines ? "external" : await requireEngines(context);
  await using stage = new AsyncDisposableStack();
  stage.defer(() => void (signal.aborted && out.note("stopped")));
  try {
    noteLab(context, options.closed === true || folders[0].genesis.closed === true);
    const { isLab } = wordsFor(context);
    // A lab has no use for the note that an installed release has no index.
    const hasIndex = options.index && (canIndex || !isLab);
    const parts = isLab ? "" : ": geth, CometBFT, storage, web app";
    out.note(`starting ${folders.map(({ settings }) => settings.name).join(", ")}${parts}`);
    const start = (some: readonly MemberFolder[]): Promise<readonly Member[]> => {
      const starts = some.map((folder) => (signal: AbortSignal) => {
        const logger = loggerOf(context, folder.settings.name);
        // One index is enough for a machine.
        const index = hasIndex && folder === folders[0] ? startIndex : undefined;
        return startMember({ folder, engines, guard, appRoute: serveEngine, startIndex: index, logger, signal });
      });
      return startTogether(stage, signal, starts);
    };
    const late = startedLast(folders);
    const first = (await start(folders.filter((folder) => !late.includes(folder)))) as Some<Member>;
    if (late.length > 0) await untilFounded(context, first);
    const started = [...first, ...(await start(late))];
    const members = started.sort(
      (a, b) => folders.indexOf(a.folder) - folders.indexOf(b.folder),
    ) as unknown as Some<Member>;
    const network = await remember(members);
    if (dependsOnOthers(members)) await reportStage(folders[0], "waiting");
    await untilFounded(context, members);
    noteAdmission(context, folders[0]);
    const setup = options.closed
      ? await setUpClosed(context, folders[0], options)
      : await describeLab(context, folders[0]);
    if (workers + forgers > 0) {
      out.note(`contracts deployed; starting ${count(workers + forgers, "worker")}`);
      const staff = await (await import("./staff.ts")).startStaff(context, members[0], { workers, forgers });
      stage.defer(() => staff.stop());
    }
    tell(context, members, network, workers, setup);
    await reportStage(folders[0], "ready");
    await untilAborted(signal);
  } catch (error) {
    if (!signal.aborted) throw error; // interrupted while it started: that is an end like any other
  }
}
