import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { withoutCredentials } from "@conun/sdk/internal";
import { loginKeys, writePrivate } from "@conun/sdk/internal/node";
import { isMemberAddress, unlockKeystore } from "@conun/sdk/node";
import type { BaseWallet } from "ethers";
import { changeConfig } from "../config/edit.ts";
import { type LoadedConfig, loadAgain } from "../config/load.ts";
import { defaultPaths } from "../config/paths.ts";
import { workerError } from "../errors.ts";
import { runNode } from "../fleet/public/client.ts";
import { AnswerLog } from "../fleet/public/evidence.ts";
import { GuardedTasks } from "../fleet/public/guarded-tasks.ts";
import { fetchTerms, readNodeRecord, savedAnswer, saveNodeRecord } from "../fleet/public/node-record.ts";
import { coordinatorUrl, type Statement, type Terms, WIRE_LIMITS } from "../fleet/public/protocol.ts";
import { savedCodeFile } from "../fleet/saved-code.ts";
import { readSeatNote, SeatNote } from "../fleet/seat-note.ts";
import { spareMemory } from "../runtime/spare-memory.ts";
import type { CommandContext } from "./context.ts";
import { evidenceText } from "./exclusion-shown.ts";
import { surroundingsOf } from "./join-fleet.ts";
import { earnedText, outlookText, shareText, spendText, TRUST, warningOf } from "./node-shown.ts";
import { hasOperator } from "./operator.ts";

export interface PublicOptions {
  readonly always?: boolean | undefined;
  readonly service?: boolean;
}

/** A node has nothing to finish before it stops. */
const DRAIN_SECONDS = 5;
const WHEN = {
  auto: "while nobody uses it",
  always: 'even while it is in use (run.mode is "always")',
  never: 'but run.mode is "never"',
} as const;

/** `conun-worker join https://HOST` */
export async function joinPublic(context: CommandContext, given: string, options: PublicOptions): Promise<void> {
  const url = requireUrl(given);
  const terms = await checkCoordinator(context, url);
  if (!options.service) return runPublicNode(context, url, options);
  if (terms !== undefined) {
    const outlook = outlookText(terms, context.loaded.config.work.cores);
    context.out.note([`${shareText(terms)} ${TRUST}`, outlook ?? []].flat().join("\n"));
  }
  await (await import("./join-service.ts")).joinAsService(context, {
    invitation: url,
    flags: options.always ? ["--always"] : [],
    drainSeconds: DRAIN_SECONDS,
    join: () => saveForService(context, url, options),
  });
}

/** A mistyped URL is an error, but a known coordinator is waited for. @returns The terms of a new one. */
export async function checkCoordinator({ loaded, signal }: CommandContext, url: string): Promise<Terms | undefined> {
  if (readNodeRecord(loaded.stateDir)?.terms.url === url) return undefined;
  const terms = await fetchTerms(url, signal);
  if (terms.url !== url) throw workerError("USAGE", `This coordinator's URL is ${terms.url}: join with that one.`);
  return terms;
}

/** Computes for a public coordinator until the signal fires. */
export async function runPublicNode(
  context: CommandContext,
  given: string,
  options: PublicOptions = {},
): Promise<void> {
  const { loaded, out, signal } = context;
  const { stateDir } = loaded;
  const url = requireUrl(given);
  const other = readSeatNote(stateDir);
  if (other !== undefined) {
    throw workerError("WORKER_LOCKED", `This machine is already running as a node of ${other.hub}.`, {
      hint: "Stop that first: Ctrl-C, or `conun-worker service stop`.",
    });
  }
  const cores = Math.min(loaded.config.work.cores, WIRE_LIMITS.cores);
  const { config } = loadAgain(loaded, { "run.mode": modeOf(loaded, options), "work.cores": cores });
  const { key, wallet } = await openNodeKey(loaded);
  const note = new SeatNote(stateDir, url);
  const answers = new AnswerLog();

  const printed = new Map<string, string | undefined>();
  const printChange = (topic: string, text: string | undefined): void => {
    if (text !== undefined && printed.get(topic) !== text) out.note(text);
    printed.set(topic, text);
  };
  const onState = (state: string, code: string): void => {
    const text = code === "unknown" ? `${state} To compute anyway, add --always to the join command.` : state;
    note.tell(text, code);
    printChange("state", text);
  };
  const onStatement = (statement: Statement, terms: Terms): void => {
    const { evidence } = statement;
    const answered = evidence && (answers.find(evidence) ?? savedAnswer(stateDir, evidence));
    const record = { address: key.address, wallet, terms, statement, at: Date.now(), answered, always: options.always };
    saveNodeRecord(stateDir, record);
    printChange("terms", `${shareText(terms)} ${TRUST}`);
    // It differs after each reconnection.
    printChange("outlook", printed.get("outlook") ?? outlookText(terms, cores));
    printChange("earned", earnedText(statement));
    printChange("spending", statement.paid === "0" ? undefined : spendText(record));
    printChange("warning", warningOf(statement));
    printChange("evidence", evidenceText(record));
  };

  const when = WHEN[config.run.mode];
  out.result(
    { ready: true, coordinator: url, address: key.address, wallet, pid: process.pid },
    `This machine joins ${url} with ${cores} of its cores, ${when}.\nIt is paid at ${key.address}. Back up ${dirname(wallet)}, which holds the key.`,
  );
  spareMemory(signal);
  const surroundings = { ...surroundingsOf(context), config, onState, progress: note };
  await runNode(
    {
      url,
      key,
      cores,
      memoryBytes: config.work.maxMemoryBytes,
      open: (say) => new GuardedTasks({ ...surroundings, answers, say }),
      onStatement,
      onDisconnect: (why) => onState(why, "no-hub"),
    },
    signal,
  ).finally(() => note.end());
}

function requireUrl(given: string): string {
  const url = coordinatorUrl(given.replace(/#.*/, ""));
  if (url !== undefined) return url;
  throw workerError("USAGE", `${withoutCredentials(given.trim())} is not the URL of a public coordinator.`, {
    hint: "Use https://HOST, without credentials or a query. Plain http:// works only on loopback.",
  });
}

/** Unlike a worker, a node waits for an idle machine unless its owner says otherwise. */
export const modeOf = ({ values }: LoadedConfig, { always }: PublicOptions): string =>
  always ? "always" : (values.run?.mode ?? "auto");

export const nodeKeyFile = ({ keyFile }: LoadedConfig): string => join(dirname(keyFile), "node.json");

/** The node's own key, made on first use. `conun --wallet` opens it without a password. */
async function openNodeKey(loaded: LoadedConfig): Promise<{ key: BaseWallet; wallet: string }> {
  const wallet = nodeKeyFile(loaded);
  const { createLoginKey, generatedPassword } = await loginKeys();
  if (!existsSync(wallet)) await createLoginKey(wallet);
  return { key: await unlockKeystore(wallet, [() => generatedPassword(wallet)]), wallet };
}

/** Saves the node, unless the machine's service has another role. */
async function saveForService(context: CommandContext, url: string, options: PublicOptions): Promise<CommandContext> {
  const { loaded } = context;
  const saved = savedCodeFile();
  const isPrivateNode = existsSync(saved) && !isMemberAddress(readFileSync(saved, "utf8"));
  if (hasOperator(loaded) || isPrivateNode) {
    const role = hasOperator(loaded) ? "its own worker" : `a private fleet (${saved})`;
    throw workerError("USAGE", `This machine's service is for ${role}.`, { hint: "Join without --service." });
  }
  return savePublicNode(context, url, options);
}

/** Makes `start`, and so the service, run this node. @returns The context with its configuration. */
export async function savePublicNode(
  context: CommandContext,
  url: string,
  options: PublicOptions = {},
): Promise<CommandContext> {
  const { loaded, out } = context;
  const { key, wallet } = await openNodeKey(loaded);
  const configFile = loaded.file ?? defaultPaths().config;
  await changeConfig(configFile, { "run.mode": modeOf(loaded, options) });
  if (modeOf(loaded, options) === "always") {
    out.note(`It computes even while this machine is in use. To change that, set mode = "auto" in ${configFile}.`);
  }
  await writePrivate(savedCodeFile(), `${url}\n`, true);
  out.note(`This machine is paid at ${key.address}. Back up ${dirname(wallet)}, which holds the key.`);
  return { ...context, loaded: loadAgain(loaded) };
}
