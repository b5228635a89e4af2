import { id, toBeHex } from "ethers";
import type { JobSpec } from "../../../sdk/src/protocol/market.ts";
import { type Address, type Hex, ZERO_HASH } from "../../../sdk/src/protocol/primitives.ts";
import type { Fields } from "../chain/codec.ts";
import { addressOf, BUYER, COUNCIL } from "../world/accounts.ts";
import type { Cast } from "../world/cast.ts";
import { DAY, HOUR, YEAR } from "../world/prices.ts";

interface Proposal {
  readonly proposalId: bigint;
  readonly proposer: Address;
  readonly description: string;
  readonly voteStart: bigint;
  readonly calldatas: readonly Hex[];
}

/** Seconds until the council has looked at something. */
const COUNCIL_SECONDS = DAY;
const [AGAINST, FOR] = [0, 1];

/** Everybody votes for its own side's proposals; buyers vote against the coalition's. What won is carried out. */
export function playVoters({ scene, coalition, setting }: Cast): void {
  scene.on<Proposal>("ProposalCreated", (proposal) => {
    const { proposalId, proposer, voteStart } = proposal;
    for (const from of new Set([BUYER, addressOf("whale"), ...setting.coalition.map(addressOf)])) {
      const support = coalition.has(proposer) && !coalition.has(from) ? AGAINST : FOR;
      const call = { from, name: "governor.castVote", args: { proposalId, support } };
      scene.planOnce(`vote ${proposalId} ${from}`, Number(voteStart) + HOUR, call);
    }
    const args = { ...proposal, descriptionHash: id(proposal.description) };
    scene.plan(`carry out ${proposalId}`, Number(voteStart) + 2 * HOUR, async () => {
      const state = await scene.read<string>("governor.state", proposalId);
      if (state === "active") return Number(await scene.read("governor.proposalDeadline", proposalId)) + 1;
      if (state === "succeeded") return { from: proposer, name: "governor.queue", args };
      if (state !== "queued") return undefined;
      const eta = Number(await scene.read("governor.proposalEta", proposalId));
      return scene.now < eta ? eta : { from: proposer, name: "governor.execute", args };
    });
  });
}

/** An honest council stops what it can of the coalition's: projects that spend their pots and, if awake, decisions. */
export function playCouncil({ scene, coalition, setting }: Cast): void {
  if (coalition.has(COUNCIL)) return;
  const stop = (name: string, matter: unknown, args: Fields): void =>
    scene.planOnce(`${name} ${matter}`, scene.now + COUNCIL_SECONDS, { from: COUNCIL, name, args });
  scene.on<{ spec?: JobSpec }>("*", ({ spec }, { address, call }) => {
    if (address !== scene.contracts.address("research") || spec === undefined || !coalition.has(call.from)) return;
    stop("research.suspend", spec.project, { id: spec.project });
  });
  if (setting.asleep) return;
  scene.on<Proposal>("ProposalQueued", (proposal) => {
    if (!coalition.has(proposal.proposer)) return;
    const governor = BigInt(scene.contracts.address("governor")) << 96n;
    const salt = toBeHex(governor ^ BigInt(id(proposal.description)), 32);
    const rest = { payloads: proposal.calldatas, predecessor: ZERO_HASH, salt, single: false, reason: "" };
    stop("veto.veto", proposal.proposalId, { ...proposal, ...rest });
  });
}

/**
 * Whether the treasury's money still has a way out: five years later all voters agree to a budget,
 * and its spender announces a payment.
 */
export async function canStillPay({ scene }: Cast): Promise<boolean> {
  await scene.run(scene.now + 5 * YEAR);
  const asset = scene.contracts.address("token");
  const budget_ = {
    spender: BUYER,
    asset,
    purpose: "operation",
    from: 0,
    until: scene.now + YEAR,
    limit: 1n,
    spent: 0n,
  };
  const calldatas = [scene.contracts.calldata("treasury.open", { budget_ })];
  const args = {
    targets: [scene.contracts.address("treasury")],
    values: [0n],
    calldatas,
    description: "A last payment",
  };
  let paid = false;
  scene.on<{ id: bigint; budget: { spender: Address } }>("BudgetOpened", (opened) => {
    if (opened.budget.spender !== BUYER) return;
    const payment = { id: opened.id, to: BUYER, amount: 1n, digest: ZERO_HASH, hint: "" };
    scene.planOnce("last payment", scene.now + HOUR, { from: BUYER, name: "treasury.announce", args: payment });
  });
  scene.on("PaymentMade", () => {
    paid = true;
  });
  scene.planOnce("last proposal", scene.now, { from: BUYER, name: "governor.propose", args });
  await scene.run();
  return paid;
}
