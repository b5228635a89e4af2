import {
  accountOf,
  chooseFolder,
  connectMember,
  currentDeployment,
  foldersNamed,
  type MemberFolder,
  MembersView,
  NetworkError,
  type OwnDeployment,
  openFolder,
  type Seat,
} from "@conun/network-node/internal";
import { type Address, type Client, sameAddress } from "@conun/sdk";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { lineOf } from "../../economy/act.ts";
import type { MemberOption } from "../member-option.ts";

/** A member at its command line, and the network as it stands. */
export interface Voter extends Context, AsyncDisposable {
  readonly account: Address;
  readonly deployment: OwnDeployment;
  readonly client: Client;
  readonly view: MembersView;
  readonly seats: readonly Seat[];
}

export const LIST_HINT = `\`${COMMAND} network members\` lists them.`;

async function connectAs(context: Context, folder: MemberFolder): Promise<Voter> {
  const { signal } = context;
  await using stack = new AsyncDisposableStack();
  const connect = async (to?: OwnDeployment) =>
    stack.adopt(await connectMember(folder, signal, undefined, to), (one) => one.close());
  const first = await connect();
  const deployment = await currentDeployment(folder, first, signal);
  const client = deployment.previous === undefined ? first : await first.close().then(() => connect(deployment));
  const view = MembersView.byClient(client, deployment.members);
  const parts = { account: accountOf(folder.keys), deployment, client, view, seats: await view.seats() };
  const kept = stack.move();
  return { ...context, ...parts, [Symbol.asyncDispose]: () => kept.disposeAsync() };
}

/** Connects to look: any folder will do, with a seat or without. */
export async function connectAny(context: Context, { member }: MemberOption): Promise<Voter> {
  return connectAs(context, await openFolder((await foldersNamed(member))[0]));
}

/** Connects as the member that a command is about, which has to have a seat. */
export async function connectVoter(context: Context, { member }: MemberOption): Promise<Voter> {
  const folder = await chooseFolder(member);
  const voter = await connectAs(context, folder);
  if (voter.seats.some(({ account }) => account === voter.account)) return voter;
  await voter[Symbol.asyncDispose]();
  const hint = `The validators can add it with: ${COMMAND} network add ${voter.account}`;
  throw cliError("USAGE", `"${folder.settings.name}" is not in the validator set, so it cannot vote.`, { hint });
}

/** A member's name; any other account as it is. */
export function nameOf({ seats }: Pick<Voter, "seats">, account: Address): string {
  return lineOf(seats.find((seat) => sameAddress(seat.account, account))?.name ?? account);
}

/** Whether the members' contract has refused something with this error. */
export const isRefusal = (error: unknown, name: string): boolean =>
  error instanceof NetworkError && error.details.refusal === name;
