import { roughCon } from "@conun/cli-kit/internal";
import { type Address, getBalance } from "@conun/sdk";
import {
  cancelSponsorship,
  donate,
  getProject,
  getProjects,
  getSponsorships,
  paySponsorship,
  reclaimGrant,
  registerProject,
  setMember,
  sponsorJob,
  suspendProject,
} from "@conun/sdk/economy";
import { DAY_MS } from "@conun/sdk/internal";
import type { Project } from "@conun/sdk/internal/economy";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { type Columns, conText, pairs, table, timeText } from "../../output/output.ts";
import { attachJob, meantJob } from "../job/job-id.ts";
import { act, idOf, lineOf } from "./act.ts";

/** Characters of a project's description in the list. */
const ABOUT = 60;

/** `conun research list`: projects whose money pays no fees, and those that wait for approval. */
export async function researchList(context: Context): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const projects = await getProjects(conun.client, { signal: context.signal });
  const pot = await getBalance(conun.client, { address: conun.client.deployment.research as Address });
  const list = projects.length === 0 ? "no projects" : table(projects, COLUMNS);
  const common = `the grant balance for all projects is ${roughCon(pot)}; 1/24 of it is granted each month`;
  context.out.result({ ok: true, projects, pot }, `${list}\n\n${common}`);
}

const COLUMNS: Columns<Project> = {
  project: ({ id }) => id,
  active: ({ active }) => (active ? "yes" : "no"),
  has: ({ funds }) => roughCon(funds),
  grants: ({ weight }) => `${weight / 10_000} %`,
  about: ({ about }) => lineOf(about, ABOUT),
};

/** `conun research show PROJECT`. */
export async function researchShow(context: Context, text: string): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const project = await getProject(conun.client, { id: idOf(text, "project"), signal: context.signal });
  const announced = await getSponsorships(conun.client, { id: project.id, signal: context.signal });
  const rows = pairs([
    ["project", project.id],
    ["about", lineOf(project.about)],
    ["lead", project.lead],
    ...project.members.map((member, i) => [i === 0 ? "members" : "", member] as const),
    [
      "approved",
      project.until === 0 ? "no" : `until ${timeText(project.until)}${project.active ? "" : ", not active now"}`,
    ],
    ["balance", roughCon(project.funds)],
    ["grants", `${project.weight / 10_000} % of each month's grants`],
    ...announced.map(({ jobId, waiting, readyAt }, i) => {
      return [i === 0 ? "announced" : "", `${conText(waiting)} for ${jobId}, from ${timeText(readyAt)}`] as const;
    }),
  ]);
  context.out.result({ ok: true, ...project, announced }, rows);
}

/** `conun research register ABOUT`: registers a project that the account leads. */
export function researchRegister(context: Context, about: string): Promise<void> {
  return act(context, { would: `a project would be registered: ${lineOf(about)}` }, async ({ client }) => {
    const { id } = await registerProject(client, { about, signal: context.signal });
    const approve = `vote propose research approve ${id} ${nextYear()} --description "${APPROVE}"`;
    const text = `registered as ${id}\nThe project can fund jobs once governance approves it. Anyone with enough votes can propose that:`;
    return { value: { id }, text: `${text}\n  ${COMMAND} ${approve}` };
  });
}

const APPROVE = "What the project is for";
/** A year from today, as `vote propose` takes it. */
const nextYear = (): string => new Date(Date.now() + 365 * DAY_MS).toISOString().slice(0, 10);

/** `conun research member PROJECT ADDRESS`: says who may post jobs for a project. */
export function researchMember(
  context: Context,
  text: string,
  [requester]: readonly [Address],
  options: { readonly remove?: true },
): Promise<void> {
  const member = options.remove !== true;
  const said = member ? "may post jobs for the project" : "may no longer post jobs for the project";
  return act(context, { would: `then ${requester} ${said}` }, async ({ client }) => {
    await setMember(client, { id: idOf(text, "project"), requester, member, signal: context.signal });
    return { value: { requester, member }, text: `${requester} ${said}` };
  });
}

/** `conun research donate CON`: gives CON to one project, or to all. */
export function researchDonate(
  context: Context,
  amount: bigint,
  options: { readonly project?: string },
): Promise<void> {
  const id = options.project === undefined ? undefined : idOf(options.project, "project");
  const gift = `${conText(amount)} to ${id === undefined ? "all research projects" : `the project ${id}`}`;
  return act(context, { question: `Donate ${gift}?`, would: `would donate ${gift}` }, async ({ client }) => {
    await donate(client, { id, amount, signal: context.signal });
    return { value: { project: id, amount }, text: `donated ${gift}` };
  });
}

/** `conun research sponsor JOB CON`: announces that a project pays for a job of its. */
export function researchSponsor(context: Context, text: string, amount: bigint): Promise<void> {
  const { signal } = context;
  const would = `the project would pay ${conText(amount)} for the job`;
  return act(context, { would }, async (conun) => {
    const { id: job, spec } = await attachJob(context, conun, text);
    const { events } = await sponsorJob(conun.client, { spec, amount, signal });
    const readyAt = events.find((event) => event.name === "SponsorshipAnnounced")?.readyAt;
    const pays = `the project pays ${conText(amount)} for the job`;
    if (readyAt === undefined) return { value: { job, amount }, text: pays };
    const next = `From ${timeText(readyAt)}, anyone can execute the payment:\n  ${COMMAND} research pay ${job}`;
    return { value: { job, amount, readyAt }, text: `announced: ${pays}\n${next}` };
  });
}

/** `conun research pay JOB`: has a project pay what it announced. */
export function researchPay(context: Context, text: string): Promise<void> {
  const { signal } = context;
  return act(context, { would: "the project would pay what it announced for the job" }, async (conun) => {
    const { client } = conun;
    const { id: job, spec } = await attachJob(context, conun, text);
    const { amount } = await paySponsorship(client, { spec, signal });
    const [rest] = await getSponsorships(client, { id: spec.project, known: [job], signal });
    const waiting = rest?.waiting ?? 0n;
    const later =
      waiting === 0n
        ? ""
        : `; ${conText(waiting)} is pending, because a project pays at most a quarter of its balance per week`;
    return { value: { job, amount, waiting }, text: `the project paid ${conText(amount)} for the job${later}` };
  });
}

/** `conun research cancel JOB`: takes back what a project announced. */
export function researchCancel(context: Context, text: string): Promise<void> {
  return act(context, { would: "the project would pay for no further batch of the job" }, async (conun) => {
    const { jobId: job } = await meantJob(context, conun, text);
    await cancelSponsorship(conun.client, { jobId: job, signal: context.signal });
    return { value: { job }, text: "the project pays for no further batch of the job" };
  });
}

/** `conun research suspend PROJECT`: stops a project until votes approve it again. */
export function researchSuspend(context: Context, text: string): Promise<void> {
  const id = idOf(text, "project");
  const asked = {
    question: `Suspend ${id} until governance approves it again?`,
    would: "the project would be suspended",
  };
  return act(context, asked, async ({ client }) => {
    await suspendProject(client, { id, signal: context.signal });
    return { value: { id }, text: "the project is suspended: it pays for no batch that has not started" };
  });
}

/** `conun research reclaim JOB`: brings back to a project what its closed job did not spend. */
export function researchReclaim(context: Context, text: string): Promise<void> {
  const { signal } = context;
  return act(context, { would: "the job's unspent budget would return to its project" }, async (conun) => {
    const { id: job, spec } = await attachJob(context, conun, text);
    const { amount } = await reclaimGrant(conun.client, { spec, signal });
    return { value: { job, amount }, text: `${conText(amount)} went back to the project` };
  });
}
