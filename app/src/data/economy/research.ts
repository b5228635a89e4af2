import type { Address, Hex } from "@conun/sdk";
import type { Project } from "@conun/sdk/internal/economy";
import { type Flow, NO_FLOW } from "../../core/economy/research.ts";
import { reader } from "../conun.ts";
import { either, graph } from "../graph.ts";
import { chainLog, chainLogStart } from "../log.ts";
import { loggedProjects } from "./names.ts";

export interface FundedProject extends Project {
  /** Undefined where the past is not known from its beginning. */
  readonly flow: Flow | undefined;
}

export interface Research {
  /** Active ones first, then those that wait, each by what they have. */
  readonly projects: readonly FundedProject[];
  /** Wei of CON that are there for all. */
  readonly pot: bigint;
  /** Whether this month's grants can still be paid. */
  readonly canGrant: boolean;
}

/** One project as it stands. */
export async function readProject(id: Hex, signal?: AbortSignal): Promise<Project> {
  const [{ client }, { getProject }] = await Promise.all([reader(), import("@conun/sdk/economy")]);
  return getProject(client, { id, signal });
}

interface Told {
  readonly id: Hex;
  readonly about: string;
  readonly flow: Flow | undefined;
}

const MOST = 200;

/** All research projects with their money. */
export async function readResearch(signal: AbortSignal): Promise<Research> {
  const [{ client }, sdk, { getProjects }] = await Promise.all([
    reader(),
    import("@conun/sdk"),
    import("@conun/sdk/economy"),
  ]);
  const known = await either(
    () => fromGraph(signal),
    () => fromChain(signal),
  );
  const [projects, pot, grantedMonth, head] = await Promise.all([
    getProjects(client, { known, signal }),
    sdk.getBalance(client, { address: client.deployment.research as Address, signal }),
    sdk.readContract(client, "research", "grantedMonth", [], { signal }),
    client.provider.getBlock("latest"),
  ]);
  const flows = new Map(known.map(({ id, flow }) => [id, flow]));
  const funded = projects.map((one) => ({ ...one, flow: flows.get(one.id) }));
  funded.sort((a, b) => Number(b.active) - Number(a.active) || (b.funds > a.funds ? 1 : b.funds < a.funds ? -1 : 0));
  return { projects: funded, pot, canGrant: sdk.monthOf(head?.timestamp ?? 0) > BigInt(grantedMonth) };
}

async function fromGraph(signal: AbortSignal): Promise<readonly Told[]> {
  type Row = Readonly<Record<"about" | keyof Flow, string>> & { readonly id: Hex };
  const { projects } = await graph<{ readonly projects: readonly Row[] }>(
    `($first: Int!) {
      projects(first: $first, orderBy: registeredAt, orderDirection: desc) { id about donated granted sponsored }
    }`,
    { first: MOST },
    signal,
  );
  return projects.map(({ id, about, donated, granted, sponsored }) => ({
    id,
    about,
    flow: { donated: BigInt(donated), granted: BigInt(granted), sponsored: BigInt(sponsored) },
  }));
}

const FLOWS = { Donated: "donated", GrantPaid: "granted", JobSponsored: "sponsored" } as const;

async function fromChain(signal: AbortSignal): Promise<readonly Told[]> {
  const projects = [...(await loggedProjects(signal))].slice(-MOST);
  const isWhole = (await chainLogStart(signal)) === undefined;
  const flows = new Map(projects.map(([id]) => [id, NO_FLOW]));
  for (const event of isWhole ? await chainLog(signal) : []) {
    if (event.name !== "Donated" && event.name !== "GrantPaid" && event.name !== "JobSponsored") continue;
    const { id, amount } = event;
    const flow = flows.get(id);
    const way = FLOWS[event.name];
    if (flow !== undefined) flows.set(id, { ...flow, [way]: flow[way] + amount });
  }
  return projects.map(([id, about]) => ({ id, about, flow: isWhole ? flows.get(id) : undefined }));
}
