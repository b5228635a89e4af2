import { count, duration, pairs, type Row, roughCon } from "@conun/cli-kit/internal";
import { fromUnits } from "@conun/sdk";
import { someNames } from "@conun/sdk/internal/status";
import { exposureText } from "../cli/exposure.ts";
import { readNodeRecord } from "../fleet/public/node-record.ts";
import { publicRows } from "../fleet/public/pay/report.ts";
import { readSeatNote, type SeatState } from "../fleet/seat-note.ts";
import { ownService } from "../installation/service/own-service.ts";
import { phonesText } from "../phones/describe.ts";
import type { ContainerStatus } from "../services/status/extension-status.ts";
import { leftOpen, unopenedText } from "../services/status/left-open.ts";
import { type Obstacle, runText } from "../services/status/obstacles.ts";
import { putOffText, takesText } from "../services/status/profit.ts";
import { readStatus } from "../services/status/status-file.ts";
import { switchOffText } from "../services/status/switch-off.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import { freeSpaceAdvice, isDiskFull } from "../store/disk-probe.ts";
import { isLocked, lockHolder } from "../store/lock.ts";
import { readMembership } from "../store/shared/membership.ts";
import { mapExposure } from "../strategy/exposure.ts";
import type { CommandContext } from "./context.ts";
import { disputeRows, lateRows, refutedRows, replayRows, watchRows } from "./dispute-rows.ts";
import { labObstacles, labSwitchOffText, speaksOfLab } from "./lab-shown.ts";
import { nodeText } from "./node-shown.ts";
import { hasOperator, keyMissing, operatorAddress } from "./operator.ts";
import { seatText } from "./seat-shown.ts";
import { withheldRows } from "./withheld-rows.ts";
import { wrongRows } from "./wrong-rows.ts";

/** Seconds after which a running worker should have written its state again. */
const STALE = 15;

/** What is known of the worker of this machine without asking the chain. */
export interface LocalState {
  readonly hasFullDisk?: true | undefined;
  readonly running: boolean;
  readonly pid: number | undefined;
  readonly operator: string | undefined;
  /** What it wrote last; of an earlier run if it does not run. */
  readonly status: WorkerStatus | undefined;
  /** Runs, but has not written its state for some time. */
  readonly stuck: boolean;
  /** The active hub, while this one stands by. */
  readonly active?: string | undefined;
  /** What this machine does as a seat of another; undefined if it is none now. */
  readonly seat?: SeatState | undefined;
}

export async function localState({ loaded }: CommandContext): Promise<LocalState> {
  const status = readStatus(loaded.stateDir);
  const operator = hasOperator(loaded) ? await operatorAddress(loaded) : undefined;
  const running = operator !== undefined && isLocked(loaded.lockDir, operator);
  const pid = running && operator !== undefined ? lockHolder(loaded.lockDir, operator) : undefined;
  const { standsBy } = await readMembership(loaded.stateDir);
  const active = running && standsBy?.pid === pid ? standsBy?.active : undefined;
  const stuck = running && active === undefined && status !== undefined && Date.now() - status.updatedAt > STALE * 1000;
  // The worker cannot write this into its status.
  const hasFullDisk = (await isDiskFull(loaded.stateDir)) || undefined;
  return { running, pid, operator, status, stuck, active, seat: readSeatNote(loaded.stateDir), hasFullDisk };
}

/** That the worker of a key does not run, or is silent, with what can be lost by that and when; undefined while it reports. */
export function absenceOf({ running, stuck, status }: LocalState): Obstacle | undefined {
  if (running && !stuck) return undefined;
  const [code, what, todo] = running
    ? [
        "silent",
        "The worker has not reported recently",
        "If conun-worker doctor cannot reach the network, the worker is waiting for it. Otherwise check its log, and restart it.",
      ]
    : ["off", "The worker does not run", "conun-worker start"];
  return { code, what: `${[what, ...(status === undefined ? [] : leftOpen(status))].join("; ")}.`, todo };
}

export function diskObstacles({ hasFullDisk }: LocalState, stateDir: string): Obstacle[] {
  const what = `The disk of ${stateDir} is full, so the worker can neither run tasks nor update its status.`;
  return hasFullDisk ? [{ code: "disk-full", what, todo: freeSpaceAdvice(stateDir) }] : [];
}

export async function statusCommand(context: CommandContext): Promise<void> {
  const { loaded, out } = context;
  const state = await localState(context);
  const { operator, seat } = state;
  const node = readNodeRecord(loaded.stateDir);
  if (operator === undefined && seat === undefined && node === undefined) throw keyMissing(loaded);
  const absence = operator === undefined ? undefined : absenceOf(state);
  const join = `conun-worker join ${node?.terms.url}${node?.always ? " --always" : ""}`;
  const restart = (): string => (ownService(loaded) === undefined ? join : "conun-worker service start");
  const isLab = speaksOfLab(context, state.status);
  const absent = absence === undefined ? [] : isLab ? labObstacles([absence]) : [absence];
  const parts = [
    ...[...diskObstacles(state, loaded.stateDir), ...absent].map(({ what, todo }) => `${what}\n  -> ${todo}`),
    ...(seat === undefined ? [] : [seatText(seat, loaded.stateDir)]),
    ...(operator === undefined ? [] : [statusText(state, isLab)]),
    ...(node && !seat ? [`The public node is not running. Start it with: ${restart()}`] : []),
    ...(node === undefined ? [] : [nodeText(node)]),
  ];
  out.result({ ...state, absence, node }, parts.join("\n\n"));
}

function containersText(status: ContainerStatus): string {
  if (status.state === "testing") return "the self-test is running";
  if (status.state === "unavailable") return `declined. ${status.cause} ${status.fix}`;
  const gib = (bytes: number): string => `${(bytes / 2 ** 30).toFixed(1)} GiB`;
  const gpus = status.gpus.map(({ model, memory }) => `${model} (${gib(memory)})`);
  const mounts = (status.mounts ?? []).map((name) => `/mnt/${name}`);
  const offer = [
    `on: ${status.platform}`,
    count(status.threads, "thread"),
    gib(status.memory),
    ...gpus,
    ...mounts,
  ].join(", ");
  const problems = [...(status.gpuProblems ?? []), ...(status.mountProblems ?? [])];
  return problems.length > 0 ? `${offer}. ${problems.join(" ")}` : offer;
}

function jobsText({ jobsInHand = [] }: WorkerStatus): string | undefined {
  return (
    someNames(jobsInHand.map(({ jobId, name }) => `${jobId.slice(0, 10)}${name ? ` (${name})` : ""}`)) || undefined
  );
}

function newWorkText({ drained, finishing }: WorkerStatus): string | undefined {
  if (drained) return "none, because the administrator has drained this machine";
  return finishing ? "none, until `conun-worker resume` or the next start" : undefined;
}

function statusText({ running, pid, operator, status, stuck, active }: LocalState, isLab: boolean): string {
  const head: Row[] = [
    ["operator", isLab ? undefined : (operator ?? "none")],
    [
      "worker",
      running ? `runs (process ${pid ?? "unknown"}${stuck ? ", but has not reported recently" : ""})` : "does not run",
    ],
  ];
  if (active !== undefined)
    return pairs([...head, ["state", `on standby; takes over when the coordinator ${active} stops`]]);
  if (status === undefined) return pairs([...head, ["state", "it never ran with this state directory"]]);
  const { account, chain, cores, drafts, commitments, refuted, run } = status;
  const count = (name: string) => commitments.filter((one) => one.status === name).length;
  const lacking = chain.endpoints.filter(({ lacksLogs }) => lacksLogs !== undefined).map(({ origin }) => origin);
  const working = Object.entries(drafts).map(([stage, number]) => `${number} ${stage}`);
  const unopened = unopenedText(status);
  const ago = `${duration((Date.now() - status.updatedAt) / 1000)} ago`;
  const ended = status.state === "stopped" ? `stopped ${ago}` : `exited unexpectedly ${ago}`;
  const stateRows: Row[] = [
    [
      "state",
      running
        ? `${run?.hold === undefined ? status.state : "resting"}, as of ${ago}`
        : `${ended}; the values below are from that time`,
    ],
    ["new work", running ? newWorkText(status) : undefined],
  ];
  const workRows: Row[] = [
    ["tasks", running ? run && runText(run) : undefined],
    ["jobs", running ? jobsText(status) : undefined],
    ["cores", running ? `${cores.running} of ${cores.limit} at work` : undefined],
    ["containers", running ? status.containers && containersText(status.containers) : undefined],
  ];
  const batches: Row = ["batches", working.length === 0 ? "none in progress" : working.join(", ")];
  if (isLab) {
    return pairs([
      ...head,
      ...stateRows,
      ["server", running && chain.error !== undefined ? "does not answer; see conun-worker why" : undefined],
      ...workRows,
      ...(working.length === 0 ? [] : [batches]),
      ["switching off", running && !stuck ? labSwitchOffText(status) : undefined],
      ...wrongRows(status),
    ]);
  }
  return pairs([
    ...head,
    ...stateRows,
    ["owner", status.owner ?? "none: not authorised yet"],
    ["chain", `${chain.chainId}, block ${chain.block}${chain.error === undefined ? "" : `, ${chain.error}`}`],
    ["endpoints", lacking.length === 0 ? undefined : `${lacking.join(", ")}: logs are left out; see conun-worker why`],
    ...workRows,
    ["price", running && status.works ? status.profit && takesText(status.profit) : undefined],
    batches,
    ["committed", `${count("committed")} wait for reveal, ${count("revealed")} for payment`],
    [
      "stake",
      `${roughCon(fromUnits(BigInt(account.reservedUnits)))} of ${roughCon(fromUnits(BigInt(account.allottedUnits)))} reserved`,
    ],
    ["switching off", running && !stuck ? switchOffText(status) : undefined],
    ["not revealed", unopened && `${unopened}; see conun-worker why`],
    ["can be lost", status.exposure && exposureText(mapExposure(status.exposure, BigInt))],
    ["deferred", status.profit?.putOff ? putOffText(status.profit.putOff) : undefined],
    ["credited", `${roughCon(BigInt(account.credit))}, not withdrawn`],
    ...withheldRows(status),
    ["transactions", `${status.pendingTransactions} pending`],
    ["phones", status.phones && phonesText(status.phones.crew)],
    ...publicRows(status.public),
    ...wrongRows(status),
    ...refutedRows(refuted),
    ...lateRows(status),
    ...replayRows(status),
    ...disputeRows(status),
    ...watchRows(status),
  ]);
}
