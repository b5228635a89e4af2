import { address, type Case, emit, word } from "../lib/cases.ts";
import { TIME } from "../lib/story.ts";

const sale = "TokenSale";
const fund = "ResearchFund";
const treasury = "Treasury";
const governor = "ConunGovernor";
const vault = "VestingVault";
const [ONE, TWO] = [address("6"), address("7")];
const PROJECT = word("a");
const at = String(TIME);

export const economy: readonly Case[] = [
  {
    name: "a sale has purchases, refunds and a listing; vaults release what has vested",
    blocks: [
      {
        timestamp: TIME,
        events: [
          emit(sale, "SignerSet", { signer: ONE }),
          emit(sale, "Bought", { buyer: ONE, region: 1, asset: TWO, paid: 30, usd: 31, con: 1000 }),
          emit(sale, "Bought", { buyer: TWO, paid: 5, usd: 9, con: 300 }),
          emit(sale, "ListingSet", { time: TIME + 9 }),
          emit(sale, "PermitsRevoked", { buyer: ONE, leastNonce: 2 }),
          emit(sale, "SuccessorSet", { successor: TWO }),
          emit(sale, "UnsoldReleased", { con: 77 }),
          emit(sale, "Refunded", { buyer: TWO, to: ONE, amount: 5 }),
          emit(vault, "OwnershipTransferred", { newOwner: ONE }),
          emit(vault, "ERC20Released", { amount: 4 }),
          emit(vault, "ERC20Released", { amount: 3 }),
          emit(vault, "OwnershipTransferred", { previousOwner: ONE, newOwner: TWO }),
        ],
      },
    ],
    assertions: [
      {
        query: `{ sales { raised sold listing successor unsold purchases(orderBy: paid) { buyer region asset paid usd con time }
          refunds { buyer amount } } vaults { beneficiary released releases(orderBy: amount) { amount } } }`,
        expected: {
          sales: [
            {
              ...{ raised: "40", sold: "1300", listing: String(TIME + 9), successor: TWO, unsold: "77" },
              purchases: [
                { buyer: TWO, region: 0, asset: address("0"), paid: "5", usd: "9", con: "300", time: at },
                { buyer: ONE, region: 1, asset: TWO, paid: "30", usd: "31", con: "1000", time: at },
              ],
              refunds: [{ buyer: TWO, amount: "5" }],
            },
          ],
          vaults: [{ beneficiary: TWO, released: "7", releases: [{ amount: "3" }, { amount: "4" }] }],
        },
      },
    ],
  },
  {
    name: "fees are shared, rewards claimed, projects approved, weighted, given to and suspended",
    blocks: [
      {
        timestamp: TIME,
        events: [
          emit("FeeSplitter", "FeesSplit", { research: 2, treasury: 4, rewards: 4 }),
          emit("RewardDistributor", "RewardClaimed", { owner: ONE, month: 700, work: 3, base: 1 }),
          emit(fund, "ProjectRegistered", { id: PROJECT, lead: ONE, pot: TWO, about: "Folding" }),
          emit(fund, "ProjectRegistered", { id: word("b"), lead: TWO, pot: ONE, about: 'Say "hello"' }),
          emit(fund, "ProjectApproved", { id: PROJECT, until: TIME + 50 }),
          emit(fund, "WeightsSet", { ids: [PROJECT, word("b")], parts: [200_000, 100_000] }),
          emit(fund, "WeightsSet", { ids: [PROJECT], parts: [250_000] }),
          emit(fund, "Donated", { id: PROJECT, donor: TWO, amount: 10 }),
          emit(fund, "Donated", { donor: TWO, amount: 11 }),
          emit(fund, "GrantPaid", { id: PROJECT, amount: 12 }),
          ...["c", "e"].map((job) =>
            emit(fund, "SponsorshipAnnounced", {
              id: PROJECT,
              jobId: word(job),
              member: ONE,
              amount: 20,
              readyAt: TIME,
            }),
          ),
          emit(fund, "SponsorshipCancelled", { id: PROJECT, jobId: word("e"), by: ONE, amount: 20 }),
          emit(fund, "JobSponsored", { id: PROJECT, jobId: word("c"), requester: ONE, amount: 13 }),
          emit(fund, "ProjectSuspended", { id: word("b"), by: ONE }),
          emit(fund, "ProjectSuspended", { id: word("d"), by: ONE }),
        ],
      },
    ],
    assertions: [
      {
        query: `{ feeSplits { research treasury rewards } rewardClaims { owner month work base }
          sponsorships(orderBy: id) { id waiting paid readyAt }
          donations(orderBy: amount) { amount donor project { id } }
          projects(orderBy: id) { id lead about approvedUntil suspended weight donated granted sponsored grants { amount } } }`,
        expected: {
          feeSplits: [{ research: "2", treasury: "4", rewards: "4" }],
          rewardClaims: [{ owner: ONE, month: 700, work: "3", base: "1" }],
          sponsorships: [
            { id: word("c"), waiting: "7", paid: "13", readyAt: String(TIME) },
            { id: word("e"), waiting: "0", paid: "0", readyAt: String(TIME) },
          ],
          donations: [
            { amount: "10", donor: TWO, project: { id: PROJECT } },
            { amount: "11", donor: TWO, project: null },
          ],
          projects: [
            {
              ...{ id: PROJECT, lead: ONE, about: "Folding", approvedUntil: String(TIME + 50), suspended: false },
              ...{ weight: 250_000, donated: "10", granted: "12", sponsored: "13", grants: [{ amount: "12" }] },
            },
            {
              ...{ id: word("b"), lead: TWO, about: 'Say "hello"', approvedUntil: null, suspended: true },
              ...{ weight: 0, donated: "0", granted: "0", sponsored: "0", grants: [] },
            },
          ],
        },
      },
    ],
  },
  {
    name: "the treasury announces payments, makes them and takes them back",
    blocks: [
      {
        timestamp: TIME,
        events: [
          emit(treasury, "BudgetOpened", {
            budget: { spender: ONE, asset: TWO, purpose: 2, from: TIME, until: TIME + 9, limit: 100 },
          }),
          ...[0, 1, 2].map((payment) =>
            emit(treasury, "PaymentAnnounced", {
              ...{ payment, to: TWO, amount: payment + 10 },
              ...{ digest: word("e"), hint: "ipfs://document" },
            }),
          ),
          emit(treasury, "PaymentMade", { payment: 0 }),
          emit(treasury, "PaymentCancelled", { payment: 1, by: ONE }),
          emit(treasury, "CouncilSet", { council: TWO, until: TIME + 9 }),
          emit(treasury, "BudgetClosed", { id: 0, by: ONE }),
        ],
      },
    ],
    assertions: [
      {
        query: `{ budgets { number spender asset purpose opensAt closesAt limit spent closedAt
          payments(orderBy: number) { number to amount status digest hint endedAt } } }`,
        expected: {
          budgets: [
            {
              ...{
                number: "0",
                spender: ONE,
                asset: TWO,
                purpose: "OPERATION",
                opensAt: at,
                closesAt: String(TIME + 9),
              },
              ...{ limit: "100", spent: "22", closedAt: at },
              payments: [
                { status: "PAID", endedAt: at },
                { status: "CANCELLED", endedAt: at },
                { status: "ANNOUNCED", endedAt: null },
              ].map((end, number) => ({
                ...{ number: String(number), to: TWO, amount: String(number + 10) },
                ...{ digest: word("e"), hint: "ipfs://document", ...end },
              })),
            },
          ],
        },
      },
    ],
  },
  {
    name: "a proposal is voted on, prolonged, and carried out or cancelled",
    blocks: [
      {
        timestamp: TIME,
        events: [
          ...[5, 6].map((proposalId) =>
            emit(governor, "ProposalCreated", {
              ...{ proposalId, proposer: ONE, description: "More for research" },
              ...{ targets: [TWO], values: [0], calldatas: ["0x1234"], voteStart: TIME + 1, voteEnd: TIME + 2 },
            }),
          ),
          emit(governor, "VoteCast", { proposalId: 5, voter: ONE, support: 1, weight: 100, reason: "yes" }),
          emit(governor, "VoteCast", { proposalId: 5, voter: TWO, support: 0, weight: 30 }),
          emit(governor, "VoteCastWithParams", { proposalId: 5, voter: address("8"), support: 2, weight: 7 }),
          emit(governor, "ProposalExtended", { proposalId: 5, extendedDeadline: TIME + 3 }),
          emit(governor, "ProposalQueued", { proposalId: 5, etaSeconds: TIME + 4 }),
          emit(governor, "ProposalExecuted", { proposalId: 5 }),
          emit(governor, "ProposalCanceled", { proposalId: 6 }),
        ],
      },
    ],
    assertions: [
      {
        query: `{ proposals(orderBy: number) { id number proposer description targets calldatas opensAt closesAt
          votesFor votesAgainst abstentions readyAt executedAt cancelledAt votes(orderBy: weight) { voter choice weight reason } } }`,
        expected: {
          proposals: [
            {
              ...{ id: `0x${"5".padStart(64, "0")}`, number: "5", proposer: ONE, description: "More for research" },
              ...{ targets: [TWO], calldatas: ["0x1234"], opensAt: String(TIME + 1), closesAt: String(TIME + 3) },
              ...{ votesFor: "100", votesAgainst: "30", abstentions: "7", readyAt: String(TIME + 4) },
              ...{ executedAt: at, cancelledAt: null },
              votes: [
                { voter: address("8"), choice: "ABSTAIN", weight: "7", reason: "" },
                { voter: TWO, choice: "AGAINST", weight: "30", reason: "" },
                { voter: ONE, choice: "FOR", weight: "100", reason: "yes" },
              ],
            },
            {
              ...{ id: `0x${"6".padStart(64, "0")}`, number: "6", proposer: ONE, description: "More for research" },
              ...{ targets: [TWO], calldatas: ["0x1234"], opensAt: String(TIME + 1), closesAt: String(TIME + 2) },
              ...{ votesFor: "0", votesAgainst: "0", abstentions: "0", readyAt: null },
              ...{ executedAt: null, cancelledAt: at, votes: [] },
            },
          ],
        },
      },
    ],
  },
];
