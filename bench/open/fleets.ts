// Public fleets among cheats. `CONUN_BENCH_SIZE=0.2` runs a fifth of each case with a trace, for development.
import { round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { type FleetMeasured, type FleetScenario, measureFleets } from "./fleets/scenario.ts";
import { row } from "./row.ts";

const CHEATS = ["identities", "defector", "challenger", "two_fleets"] as const;

const COLLUSION: FleetScenario = {
  pcs: { honest: 70, newcomer: 10, identities: 5, defector: 5, challenger: 5, two_fleets: 5 },
  cores: 24,
  shortTasks: 2_000,
  longTasks: 2,
};
const SABOTAGE: FleetScenario = { pcs: { honest: 12, saboteur: 12 }, cores: 6, shortTasks: 480, longTasks: 0 };

function resized(scenario: FleetScenario): FleetScenario {
  const size = Number(process.env.CONUN_BENCH_SIZE ?? 1);
  if (!(size > 0)) throw new Error("CONUN_BENCH_SIZE must be a number above 0");
  const scaled = (count: number): number => Math.ceil(size * count);
  return {
    pcs: Object.fromEntries(Object.entries(scenario.pcs).map(([role, count]) => [role, scaled(count)])),
    cores: scaled(scenario.cores),
    shortTasks: scaled(scenario.shortTasks),
    longTasks: scaled(scenario.longTasks),
    trace: process.env.CONUN_BENCH_SIZE !== undefined,
  };
}

function netLossRow(name: string, { burned, roles, slashed }: FleetMeasured): Row {
  if (roles.honest.forfeited > 0) throw new Error(`honest nodes are still owed ${roles.honest.forfeited} CON`);
  const forfeited = Object.values(roles).reduce((total, role) => total + role.forfeited, 0);
  const note = `${slashed.toFixed(1)} CON slashed, ${forfeited.toFixed(1)} CON forfeited by nodes, ${burned.toFixed(1)} CON burned`;
  return row(name, slashed + burned - forfeited, "CON", null, note);
}

export async function fleetRows(context: BenchContext): Promise<Row[]> {
  const measured = await measureFleets(resized(COLLUSION), context);
  const { audits, challenges, departures, overhead, paidToNodes, rewards, roles, spent, wrongDelivered } = measured;
  const cheats = CHEATS.map((role) => {
    const { earnedPerHour, forgeries, identities } = roles[role];
    if (forgeries === 0) throw new Error(`no node has had the chance to play the strategy ${role}`);
    const won = role === "challenger" ? `; ${challenges} challenges, ${rewards.toFixed(1)} CON of rewards` : "";
    const note = `${forgeries} forgeries, ${identities} identities${won}`;
    return row(`cheat_${role}`, earnedPerHour / roles.honest.earnedPerHour, "x", null, note);
  });
  const forgeries = CHEATS.reduce((total, role) => total + roles[role].forgeries, 0);
  const best = Math.max(...cheats.map(({ value }) => value));
  return [
    row(
      "wrong_delivered",
      wrongDelivered,
      "results",
      0,
      `of ${forgeries} forgeries; ${measured.wrongPaid} became final on chain`,
    ),
    row("cheat_on_chain", best, "x", 1, `an honest thread earns ${round(roles.honest.earnedPerHour)} CON an hour`),
    ...cheats,
    row("check_overhead", overhead.established, "x", 1.2, "with audits, duplicates and interrupted tasks"),
    row("check_overhead_all", overhead.all, "x", null, `${departures} PCs left during a task`),
    row(
      "node_share",
      paidToNodes / spent,
      "of payments",
      0.75,
      `honest nodes got ${Math.round(100 * measured.honestShare)} % of the short tasks`,
    ),
    row("audits_answered", audits.answered / audits.drawn, "of drawn audits", null, `${audits.drawn} were drawn`),
    netLossRow("coordinator_net_loss", measured),
  ];
}

export async function sabotageRows(context: BenchContext): Promise<Row[]> {
  const measured = await measureFleets(resized(SABOTAGE), context);
  const { roles, wrongDelivered } = measured;
  const { forfeited, forgeries } = roles.saboteur;
  return [
    row(
      "sabotage_delivered",
      wrongDelivered,
      "results",
      null,
      `of ${forgeries} forgeries; ${measured.wrongPaid} became final on chain`,
    ),
    row("sabotage_price", forfeited / Math.max(1, wrongDelivered), "CON", null, "varies widely between runs"),
    netLossRow("sabotage_net_loss", measured),
  ];
}
