import { roughCon } from "@conun/cli-kit/internal";
import { type Agenda, readAgenda, sendToMembers } from "@conun/network-node/internal";
import { getBalance, NOBODY } from "@conun/sdk";
import { quorumOf } from "@conun/sdk/members";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { count, table, timeText } from "../../../output/output.ts";
import { lineOf } from "../../economy/act.ts";
import type { MemberOption } from "../member-option.ts";
import { agreeLine, cast, shortId } from "./cast.ts";
import { waitingText } from "./passed.ts";
import { connectAny, connectVoter, LIST_HINT, nameOf, type Voter } from "./voter.ts";
import { inWords } from "./words.ts";

type Open = Agenda["open"][number];

const agendaOf = ({ client, deployment, signal }: Voter) => readAgenda(client, deployment.members, signal);

function openNamed(open: readonly Open[], typed: string): Open {
  const wanted = typed.toLowerCase().replace(/^0x/, "");
  const found = open.find((one) => wanted === shortId(one) || wanted === one.id.slice(2));
  if (found !== undefined) return found;
  throw cliError("USAGE", `No open motion has the id "${typed}": it may have passed already.`, { hint: LIST_HINT });
}

/** `conun network members`. */
export async function membersCommand(context: Context, options: MemberOption): Promise<void> {
  await using voter = await connectAny(context, options);
  const { view, client, deployment, signal } = voter;
  const { open, invitations } = await agendaOf(voter);
  const common = await getBalance(client, { address: deployment.members, signal });
  const members = await Promise.all(
    voter.seats.map(async (seat) => ({ ...seat, isLeaving: await view.isLeaving(seat.account) })),
  );
  const motions = await Promise.all(
    open.map(async (one) => ({ ...one, does: (await inWords(voter, one.motion)).text })),
  );
  const waiting = members.some(({ isLeaving }) => isLeaving) ? await waitingText(voter) : "";
  const mayFail = members.length - quorumOf(members.length);
  const sections = [
    table(members, {
      validator: ({ name }) => lineOf(name),
      country: ({ country }) => lineOf(country),
      address: ({ url }) => lineOf(url),
      account: ({ account }) => account,
    }),
    `${count(members.length, "validator")}, of which ${mayFail || "none"} may fail. Their shared funds are ${roughCon(common, "down")}.`,
    ...members
      .filter(({ isLeaving }) => isLeaving)
      .map(({ name }) => `${lineOf(name)} is due to leave, but ${waiting}.`),
    ...invitations.map(({ account, replaces, until }) => {
      const seat = replaces === NOBODY ? "" : ` to replace ${nameOf(voter, replaces)}`;
      return `${account} is invited${seat} until ${timeText(until)}.`;
    }),
    ...motions.map((one) => {
      const voters = one.voters.map((account) => nameOf(voter, account)).join(", ");
      const needed =
        one.missing === 0 ? "any vote passes it, even a repeated one" : `it needs ${count(one.missing, "more vote")}`;
      return `Motion to ${one.does}\n  for it: ${voters}; ${needed}\n  ${agreeLine(one)}`;
    }),
    ...(motions.length === 0 ? ["No motion is open."] : []),
  ];
  context.out.result({ ok: true, members, common, invitations, motions }, sections.join("\n\n"));
}

/** `conun network agree ID`. */
export async function agreeCommand(context: Context, id: string, options: MemberOption): Promise<void> {
  await using voter = await connectVoter(context, options);
  await cast(voter, openNamed((await agendaOf(voter)).open, id).motion, { asks: true });
}

/** `conun network withdraw [ID]`. */
export async function withdrawCommand(context: Context, id: string | undefined, options: MemberOption): Promise<void> {
  await using voter = await connectVoter(context, options);
  const { open } = await agendaOf(voter);
  const own = (id === undefined ? open : [openNamed(open, id)]).filter(({ voters }) => voters.includes(voter.account));
  const [only] = own;
  if (only === undefined) throw cliError("USAGE", "This validator has no such vote to withdraw.", { hint: LIST_HINT });
  if (own.length > 1) {
    const listed = await Promise.all(
      own.map(async (one) => `${shortId(one)} to ${(await inWords(voter, one.motion)).text}`),
    );
    throw cliError("USAGE", `This validator has voted for ${own.length} motions.`, {
      hint: `Choose one:\n${listed.join("\n")}`,
    });
  }
  const { text: does } = await inWords(voter, only.motion);
  const { dryRun, signal, out } = context;
  if (!dryRun) await sendToMembers(voter.client, voter.deployment.members, ["withdraw", only.id], signal);
  out.result(
    { ok: true, id: only.id, does, ...(dryRun && { dryRun }) },
    `${dryRun ? "Would withdraw" : "Withdrew"} the vote to ${does}.`,
  );
}
