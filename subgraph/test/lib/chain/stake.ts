import {
  type Address,
  type Client,
  fromUnits,
  getAccount,
  getAllotment,
  getDefender,
  getMarketCap,
  getUnbonding,
  NOBODY,
} from "@conun/sdk";
import type { RegistryEvent } from "@conun/sdk/internal";
import { eventId, numberId, pairId } from "../ids.ts";
import type { Row, Table } from "../tables.ts";
import { type Ledger, named, sum } from "./ledger.ts";

/** Owners, what they staked and lost, and who works with it: the registry's views, and sums of events. */
export async function stakeTables(ledger: Ledger): Promise<Table[]> {
  const { client, registry, games, timeOf } = ledger;
  const addresses = new Set<Address>(named(games, "DefenderSet").map(({ owner }) => owner));
  for (const event of registry) if ("owner" in event) addresses.add(event.owner);
  const rows = async <T>(items: Iterable<T>, row: (item: T) => Promise<[string, Row]> | [string, Row]) =>
    new Map(await Promise.all([...items].map(row)));

  const owners = await rows(addresses, (owner) => ownerRow(ledger, owner));
  const allotments = await rows(named(registry, "OperatorAuthorised"), async (event) => {
    const { owner, operator, market: scope } = event;
    const { units, reserved } = await getAllotment(client, { allotmentId: event.allotmentId });
    const revoked = named(registry, "OperatorRevoked").find((one) => one.allotmentId === event.allotmentId);
    const amounts = { amount: fromUnits(units), reserved: fromUnits(reserved) };
    const row = {
      "owner.id": owner,
      "operator.id": operator,
      scope,
      ...amounts,
      revokedAt: revoked && timeOf(revoked.log),
    };
    return [numberId(event.allotmentId), row];
  });
  const operators = await rows(named(registry, "OperatorAuthorised"), ({ operator, owner }) => [
    operator.toLowerCase(),
    { "owner.id": owner },
  ]);
  const caps = await rows(named(registry, "MarketCapSet"), async ({ owner, market: scope }) => {
    const { capUnits } = await getMarketCap(client, { owner, market: scope });
    return [pairId(owner, scope), { "owner.id": owner, scope, cap: fromUnits(capUnits) }];
  });
  const stakes = await rows(named(registry, "Staked"), ({ owner, payer, units, log }) => [
    eventId(log),
    { "owner.id": owner, payer, amount: fromUnits(units), time: timeOf(log) },
  ]);
  const unbondings = await rows(named(registry, "UnbondingStarted"), ({ owner, unbondingId, units, readyAt, log }) => {
    const withdrawn = named(registry, "UnbondingWithdrawn").find(
      (event) => event.owner === owner && event.unbondingId === unbondingId,
    );
    const times = { startedAt: timeOf(log), readyAt, withdrawnAt: withdrawn && timeOf(withdrawn.log) };
    const row = { "owner.id": owner, number: unbondingId, amount: fromUnits(units), ...times };
    return [pairId(owner, numberId(unbondingId)), row];
  });
  const defenders = await rows(named(games, "DefenderSet"), async ({ owner, log: { address: resolver } }) => {
    const key = await getDefender(client, { owner });
    return [pairId(owner, resolver), { "owner.id": owner, resolver, key: key === NOBODY ? undefined : key }];
  });
  const slashes = await rows(named(registry, "Slashed"), (event) => slashRow(ledger, event));
  const assigned = new Map(named(registry, "RewardAssigned").map((event) => [event.quarantineId, event]));
  const rewards = await rows([...assigned.values()], async ({ quarantineId, beneficiary, units, log }) => {
    const paid = named(registry, "RewardPaid").find((event) => event.quarantineId === quarantineId);
    const row = {
      beneficiary,
      amount: fromUnits(paid?.units ?? units),
      time: timeOf(log),
      paidAt: paid && timeOf(paid.log),
    };
    return [numberId(quarantineId), row];
  });
  const tables = { owners, allotments, operators, defenders, stakeCaps: caps, stakes, unbondings, slashes, rewards };
  return Object.entries(tables).map(([name, all]) => ({ name, rows: all }));
}

async function ownerRow({ client, registry, market, timeOf }: Ledger, owner: Address): Promise<[string, Row]> {
  const own = <E extends object>(events: readonly E[]) =>
    events.filter((event) => "owner" in event && event.owner === owner);
  const units = (events: readonly { readonly units: bigint }[]) => fromUnits(sum(events.map((event) => event.units)));
  const { stake, allotted } = await getAccount(client, { owner });
  const paid = own(named(market, "AssignmentPaid"));
  const claims = own(named(market, "BatchClaimed"));
  const expired = named(market, "AssignmentExpired").filter(({ jobId, batch, slot, turn }) =>
    claims.some((one) => one.jobId === jobId && one.batch === batch && one.slot === slot && one.turn === turn),
  );
  const amounts = (name: "PayWithheld" | "PayReleased") => sum(own(named(market, name)).map(({ amount }) => amount));
  const restored = own(named(registry, "QuarantineRestored"));
  return [
    owner.toLowerCase(),
    {
      stake: fromUnits(stake),
      allotted: fromUnits(allotted),
      unbonding: fromUnits(await leaving(client, owner, own(named(registry, "UnbondingStarted")))),
      earned: sum(paid.map(({ earned }) => earned)),
      withheld: amounts("PayWithheld") - amounts("PayReleased"),
      penalties: units(own(named(registry, "Penalised"))),
      slashed: units(own(named(registry, "Slashed"))) - units(restored),
      claims: claims.length,
      paid: paid.length,
      expired: expired.length,
      refuted: own(named(market, "AssignmentRefuted")).length,
      lastHour: Math.floor((claims.length > 0 ? timeOf(claims.at(-1)?.log as { blockNumber: number }) : 0) / 3600),
    },
  ];
}

async function leaving(
  client: Client,
  owner: Address,
  all: readonly { readonly unbondingId: bigint }[],
): Promise<bigint> {
  const rest = await Promise.all(all.map(({ unbondingId }) => getUnbonding(client, { owner, unbondingId })));
  return sum(rest.map(({ units }) => units));
}

type Slashed = Extract<RegistryEvent, { readonly name: "Slashed" }>;

function slashRow(
  { registry, market, timeOf }: Ledger,
  { quarantineId, owner, units, releaseAt, log }: Slashed,
): [string, Row] {
  const has = (name: "QuarantineBurned" | "QuarantineRestored") =>
    named(registry, name).some((event) => event.quarantineId === quarantineId);
  const reward = named(registry, "RewardAssigned").findLast((event) => event.quarantineId === quarantineId);
  const refuted = named(market, "AssignmentRefuted").find(
    (event) => event.owner === owner && event.log.transactionHash === log.transactionHash,
  );
  return [
    numberId(quarantineId),
    {
      "owner.id": owner,
      "assignment.job.id": refuted?.jobId,
      "assignment.batch.number": refuted?.batch,
      amount: fromUnits(units),
      status: has("QuarantineBurned") ? "BURNED" : has("QuarantineRestored") ? "RESTORED" : "QUARANTINED",
      beneficiary: reward?.beneficiary,
      reward: fromUnits(reward?.units ?? 0n),
      time: timeOf(log),
      releaseAt,
      transaction: log.transactionHash,
    },
  ];
}
