import { untilAborted } from "@conun/cli-kit/internal";
import { failure, getOwnerOf } from "@conun/sdk";
import { SeatBooks } from "../fleet/books.ts";
import { readNodeRecords } from "../fleet/public/node-record.ts";
import { lastDays, reportSeats } from "../fleet/report.ts";
import { isSavedSeat } from "../fleet/saved-code.ts";
import { updateOlderCopy } from "../installation/windows/update-copy.ts";
import { newTicket } from "../page/access.ts";
import { Desk } from "../page/desk.ts";
import { KeptEarnings } from "../page/kept-earnings.ts";
import { labOf } from "../page/lab.ts";
import type { Earned, MachineReport, PageData } from "../page/machine-report.ts";
import { openBrowser } from "../page/open-browser.ts";
import { runningPage, takePresence } from "../page/presence.ts";
import { readProgress } from "../page/progress.ts";
import { accountOf } from "../page/public-node.ts";
import { earnedOf, nodeReportOf, reportOf, seatRows } from "../page/report.ts";
import { type ServedPage, servePage } from "../page/serve.ts";
import { readTaskCounts } from "../services/status/task-tally.ts";
import { readDatabase } from "../store/database.ts";
import { type CommandContext, reading } from "./context.ts";
import { recentEarnings } from "./earnings.ts";
import { operatorAddress } from "./operator.ts";
import { type LocalState, localState } from "./status.ts";
import { obstaclesOf } from "./why.ts";

/** Days that the page shows of each machine of a fleet. */
const SEAT_DAYS = 7;
/** The port unless another is named. */
const USUAL_PORT = 8559;

/** What stands in the window of a double click, whose reader may know neither terminals nor English. */
const windowText = (url: string): string =>
  [
    "페이지가 열리지 않으면 이 컴퓨터의 브라우저에 아래 주소를 넣으세요.",
    "If no page opens, open this address in a browser on this machine.",
    `\n  ${url}\n`,
    "다 쓴 뒤에는 이 창을 닫아도 됩니다. 켜 둔 작업 프로그램은 계속 일합니다.",
    "You can close this window when you are done. A started worker keeps running.",
  ].join("\n");

/** Serves a page about this machine to its own browsers until it is asked to stop. */
export async function pageCommand(
  context: CommandContext,
  { port, open = false }: { readonly port: number; readonly open?: boolean },
): Promise<void> {
  const { loaded, out, signal } = context;
  const { stateDir } = loaded;
  const tell = async (url: string, more = {}): Promise<void> => {
    // Whoever may not write there can read the page all the same.
    const ownerUrl = await newTicket(stateDir).then(
      (ticket) => `${url}#${ticket}`,
      () => url,
    );
    const plain = `Open ${ownerUrl} in a browser on this machine. Ctrl-C closes the page; a worker started from it keeps running.`;
    out.result({ ready: true, url, ownerUrl, ...more }, open ? windowText(ownerUrl) : plain);
    if (open) openBrowser(ownerUrl);
  };
  if (open) await updateOlderCopy(out.note);
  const presence = takePresence(stateDir);
  try {
    const running = open && presence === undefined ? await runningPage(stateDir, signal) : undefined;
    if (running !== undefined) return await tell(running, { already: true });
    const page = await serve(new Desk(context), port, open);
    presence?.tell(page.url);
    await tell(page.url);
    await untilAborted(signal);
    await page.stop();
  } finally {
    presence?.end();
  }
}

/** @param open Whether the browser is told where it is: then any port will do for the usual one. */
async function serve(desk: Desk, port: number, open: boolean): Promise<ServedPage> {
  const earnings = new KeptEarnings();
  const data = async (): Promise<PageData> => {
    const { context } = desk;
    const state = await localState(context);
    const machine = await readMachine(context, state, earnings);
    const { mistake } = desk;
    const reasons = mistake === undefined ? machine.reasons : [{ code: "config", what: mistake, todo: "" }];
    return { machines: [{ ...machine, reasons }], seats: readSeats(context, state) };
  };
  return servePage(port, data, desk).catch((cause: Error) => {
    if (open && port === USUAL_PORT) return servePage(0, data, desk);
    const hint = "Name another port with --port, or 0 for any that is free.";
    throw failure("ARGUMENT_INVALID", `Cannot listen on port ${port}: ${cause.message}.`, { cause, hint });
  });
}

async function readMachine(context: CommandContext, state: LocalState, earnings: KeptEarnings): Promise<MachineReport> {
  const { stateDir } = context.loaded;
  const { operator, seat, status } = state;
  const tasks = readTaskCounts(stateDir);
  if (operator !== undefined) {
    const earned = await earnings.of(status, () => readEarned(context));
    return { ...reportOf(state, obstaclesOf(state, context), earned), tasks };
  }
  const record = readNodeRecords(stateDir).find(({ terms }) => seat === undefined || terms.url === seat.hub);
  const account = record && accountOf(record);
  if (seat !== undefined) return { ...nodeReportOf(seat), tasks, account };
  if (account !== undefined || isSavedSeat(context.loaded))
    return { ...reportOf(state, [], undefined), tasks, account };
  return reportOf(state, obstaclesOf(state, context), undefined);
}

/** Machines that compute for this one, with what they earned lately. */
function readSeats({ loaded }: CommandContext, { running, status }: LocalState): PageData["seats"] {
  const database = readDatabase(loaded.databaseFile);
  try {
    const days = lastDays(SEAT_DAYS);
    const books = database && new SeatBooks(database);
    return seatRows(reportSeats(running ? status : undefined, books, days[0] ?? ""), days);
  } catch {
    return []; // A database that an older worker left.
  } finally {
    database?.close();
  }
}

/** Undefined for a machine without an owner, and in a lab. */
async function readEarned(context: CommandContext): Promise<Earned | undefined> {
  const { loaded, signal } = context;
  if (labOf(loaded) !== undefined) return undefined;
  const operator = await operatorAddress(loaded);
  return reading(context, async (client) => {
    const owner = (await getOwnerOf(client, { operator, signal })) ?? readProgress(loaded.stateDir).owner;
    if (owner === undefined) return undefined;
    const { recent } = await recentEarnings(context, client, { owner, operator });
    return recent && earnedOf(recent, recent.costPrices);
  });
}
