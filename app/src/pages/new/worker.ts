/** The page worker in which programs are made and tried, and jobs stored: it may take long, and the page goes on. */
import { Posting } from "@conun/sdk/internal/request";
import "../../older.ts";
import { Conun, ConunError, type Hex, jobIdOf, type LoadedProgram, type PreparedRepost } from "@conun/sdk";
import type { RowForm } from "@conun/sdk/internal";
import { isEngine, MOST_PACKED_BYTES, missingIn, programOf } from "@conun/sdk/scripts";
import { TableError } from "@conun/sdk/tables";
import type { TaskResult } from "@conun/vm";
import { trapName } from "@conun/vm/internal";
import type { ScriptLanguage } from "@conun/vm/pack";
import { VoidSigner } from "ethers";
import { moneyOf } from "../../core/money.ts";
import type { Draft } from "../../core/new-draft.ts";
import { failureOf } from "../../core/new-failure.ts";
import { InputTooLarge, seeInputs, tasksOf } from "../../core/new-inputs.ts";
import { areIntended } from "../../core/new-intended.ts";
import { NoText } from "../../core/new-lines.ts";
import { optionsOf, SettingWrong } from "../../core/new-options.ts";
import { secretsIn } from "../../core/new-secrets.ts";
import { outputOf } from "../../core/outputs.ts";
import { namesIn } from "../../core/posted.ts";
import { keepPosted } from "../../data/posted.ts";
import type { DraftWish, News, OfferedJob, PostedBefore, Problem, RepostWish, Tried, Wish } from "./messages.ts";
import { rowFormOf } from "./row-form.ts";

type Done = Extract<News, { news: "done" }>["done"];

const tell = (news: News): void => postMessage(news);

/** Something that this page can say better than a message. */
class Stopped extends Error {
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(problem.problem);
    this.problem = problem;
  }
}

const engines = new Map<ScriptLanguage, Uint8Array>();

async function engineOf(language: ScriptLanguage): Promise<Uint8Array> {
  const known = engines.get(language);
  if (known !== undefined) return known;
  tell({ news: "engine", language });
  // Beside the page, wherever this file lies.
  const url = new URL(`engines/${language}.wasm`, base);
  // The browser's cache may hold the engine of an earlier version.
  for (const cache of ["default", "reload"] as const) {
    const response = await fetch(url, { cache }).catch(() => undefined);
    if (response?.ok !== true) break;
    const bytes = new Uint8Array(await response.arrayBuffer());
    if (!isEngine(language, bytes)) continue;
    engines.set(language, bytes);
    return bytes;
  }
  throw new Stopped({ problem: "engine", language });
}

let base = "";
let made: { readonly version: number; readonly program: LoadedProgram } | undefined;

async function programFor(conun: Conun, { program, data }: Draft, version: number): Promise<LoadedProgram> {
  if (made?.version === version) return made.program;
  made = undefined;
  const { name, content } = program;
  if (typeof content !== "string" && content.size > MOST_PACKED_BYTES) throw new Stopped({ problem: "codeTooLarge" });
  const bytes =
    typeof content === "string" ? new TextEncoder().encode(content) : new Uint8Array(await content.arrayBuffer());
  if (data.reduce((sum, { content: { size } }) => sum + size, 0) > MOST_PACKED_BYTES) {
    throw new Stopped({ problem: "dataTooLarge" });
  }
  const files = new Map<string, Uint8Array>();
  for (const file of data) files.set(file.path, new Uint8Array(await file.content.arrayBuffer()));
  const loaded = await conun.load(await programOf({ name, bytes }, { engine: engineOf, files }));
  made = { version, program: loaded };
  return loaded;
}

function triedOf(task: number, { kind, code, steps, output, log }: TaskResult, name: string): Tried {
  const trap = kind === "trapped" ? trapName(code) : undefined;
  const ended = outputOf({ index: task, kind, code, trap, steps, output, final: false });
  const words = new TextDecoder().decode(log);
  const failed = ended.ending !== "well";
  return {
    ...ended,
    log: words,
    failure: failed ? failureOf(words, name) : undefined,
    missing: failed ? missingIn(words) : undefined,
  };
}

/** What is stored is the requester's, who signs in the page. */
function connect(wish: Wish): Promise<Conun> {
  const signer = "requester" in wish ? new VoidSigner(wish.requester) : undefined;
  const { rpc, storage, deployment, subgraph } = wish.network;
  return Conun.connect({ rpc, storage, deployment, subgraph, money: moneyOf(wish.network), signer });
}

async function repost(wish: RepostWish): Promise<PreparedRepost> {
  const conun = await connect(wish);
  try {
    const job = await conun.attach(wish.id as Hex, { fromBlock: wish.postedBlock });
    const { name, outputs } = await job.manifest();
    // Some tiles are no picture: how many stand side by side is left out.
    const [mediaType] = outputs.mediaType.split(";");
    return await conun.prepareRepost(job, wish.tasks, { name, mediaType });
  } finally {
    await conun.close();
  }
}

const withRows = (draft: Draft, rows: RowForm | undefined): Draft =>
  draft.inputs.from === "table" && rows !== undefined ? { ...draft, inputs: { ...draft.inputs, rows } } : draft;

async function fulfil(wish: DraftWish): Promise<Done> {
  const { version } = wish;
  let draft = wish.wish === "store" ? withRows(wish.draft, wish.rows) : wish.draft;
  const secrets = await secretsIn(draft);
  if (wish.wish === "try") tell({ news: "secrets", secrets });
  else if (!areIntended(secrets, wish.intended)) throw new Stopped({ problem: "secrets" });
  const seen = await seeInputs(draft.inputs);
  tell({ news: "seen", seen });
  if (seen.count === 0) throw new Stopped({ problem: "noTasks" });
  const options = optionsOf(draft, wish.key);
  const conun = await connect(wish);
  try {
    const program = await programFor(conun, draft, version);
    if (wish.wish === "store") return await store(conun, program, { ...wish, draft }, seen.bytes);
    tell({ news: "running" });
    if (draft.inputs.from === "table" && draft.inputs.rows === undefined) {
      draft = withRows(draft, await rowFormOf(conun, program, draft.inputs, options));
      if (draft !== wish.draft) tell({ news: "seen", seen: await seeInputs(draft.inputs) });
    }
    const estimate = await conun.estimate(program, tasksOf(draft.inputs), {
      ...options,
      // What a project pays is no budget of the job's own, and pays no fees.
      budget: draft.project === undefined ? options.budget : 0n,
      checkpoints: false,
      taskCount: seen.count,
      repost: false,
      onMeasuring: ({ mostSteps, isOver }) => tell(isOver ? { news: "running" } : { news: "long", mostSteps }),
      onTried: (task, result) => tell({ news: "tried", tried: triedOf(task, result, draft.program.name) }),
    });
    return { ...estimate, spec: { ...estimate.spec, budget: options.budget ?? estimate.suggestedBudget } };
  } finally {
    await conun.close();
  }
}

async function store(
  conun: Conun,
  program: LoadedProgram,
  { draft, estimate, mediaType, key, again }: Extract<Wish, { wish: "store" }>,
  inputBytes: number,
): Promise<OfferedJob | PostedBefore> {
  // The page posts with its own steps, and funds no run.
  const options = { ...optionsOf(draft, key), key, checkpoints: false as const };
  const posting = new Posting(conun, { program, inputs: () => tasksOf(draft.inputs), options });
  try {
    const before = again ? await posting.find() : undefined;
    if (before !== undefined) return { posted: before.id, isSame: true };
  } catch (error) {
    if (!(error instanceof ConunError) || error.code !== "KEY_REUSED") throw error;
    return { posted: String(error.details.jobId), isSame: false };
  }
  const of = program.bytes.length + inputBytes;
  let [first, rest] = [0, 0];
  const progress = (): void => tell({ news: "storing", bytes: Math.min(of, first + rest), of });
  const { spec, hint, notices } = await posting.prepare({
    name: draft.title || draft.program.name,
    // The chain does not record a job's seed.
    annotations: { seed: String(options.seed) },
    mediaType,
    budget: draft.project === undefined ? estimate.spec.budget : 0n,
    price: { taskFee: estimate.spec.taskFee, stepPrice: estimate.spec.maxStepPrice }, // what was shown
    // The task fee covers the gas of these batches only.
    batchSize: estimate.spec.batchSize,
    // With a named bond the limit does not depend on the batches, and naming it too would discard the measurement.
    ...(options.bond === undefined && {
      limits: { ...options.limits, seconds: undefined, steps: estimate.spec.limits.steps },
    }),
    timeouts: { ...options.timeouts, execute: estimate.spec.commitTimeout },
    measured: estimate.measured,
    taskCount: estimate.tasks,
    onProgramStored: (bytes) => {
      first = bytes;
      progress();
    },
    onStored: ({ bytes }) => {
      rest = bytes;
      progress();
    },
  });
  const id = jobIdOf({ chainId: conun.client.chainId, market: conun.client.deployment.market, spec });
  await keepPosted(id, { ...(await namesIn(draft.inputs)), tried: estimate.measured?.results });
  return { spec, hint, challengeNeeds: notices?.find((one) => one.kind === "challenge")?.needed };
}

function problemOf(error: unknown): Problem {
  if (error instanceof Stopped) return error.problem;
  if (error instanceof SettingWrong) return { problem: "setting", setting: error.setting, why: error.why };
  if (error instanceof InputTooLarge) return { problem: "inputTooLarge", path: error.path };
  if (error instanceof NoText) return { problem: "noText" };
  if (error instanceof TableError) return { problem: "table", table: error.problem };
  // Engines say so wherever they happen to be when memory ends.
  if (error instanceof RangeError) return { problem: "noRoom" };
  if (error instanceof ConunError) {
    const { code, message, hint } = error;
    return { problem: "sdk", code, message, hint };
  }
  return { problem: "sdk", code: "", message: error instanceof Error ? error.message : String(error), hint: "" };
}

addEventListener("message", async ({ data }: MessageEvent<{ readonly wish: Wish; readonly base: string }>) => {
  base = data.base;
  try {
    tell({ news: "done", done: await (data.wish.wish === "repost" ? repost(data.wish) : fulfil(data.wish)) });
  } catch (error) {
    tell({ news: "failed", ...problemOf(error) });
  }
});
