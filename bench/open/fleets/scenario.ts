// What one run of public fleets does, and what it measures. Amounts are CON.
import { runIsolated } from "../../lib/isolated.ts";
import type { BenchContext } from "../../lib/report.ts";
import type { Role } from "./roles.ts";

export interface FleetScenario {
  readonly pcs: Readonly<Partial<Record<Role, number>>>;
  /** Of each of the three coordinators. */
  readonly cores: number;
  readonly shortTasks: number;
  readonly longTasks: number;
  /** Whether progress, the commands' output and a count of the coordinators' messages go to standard error. */
  readonly trace?: boolean;
}

/** The PCs of one role. Of cheats, only those count that had the chance to forge. */
export interface RoleOutcome {
  readonly identities: number;
  readonly forgeries: number;
  /** With its history and rewards. */
  readonly earnedPerHour: number;
  /** Of what its history had held back. */
  readonly forfeited: number;
}

export interface FleetMeasured {
  readonly audits: { readonly drawn: number; readonly answered: number };
  readonly wrongDelivered: number;
  /** Wrong results of short tasks that became final, even if the requester replaced them with its own. */
  readonly wrongPaid: number;
  readonly roles: Readonly<Record<Role, RoleOutcome>>;
  readonly overhead: { readonly established: number; readonly all: number };
  /** Of the short tasks, those that honest nodes were given. */
  readonly honestShare: number;
  /** By requesters, with the market's fees. */
  readonly spent: number;
  readonly paidToNodes: number;
  /** The coordinators' stake. */
  readonly slashed: number;
  /** Forfeits that the coordinators have not kept. */
  readonly burned: number;
  readonly challenges: number;
  readonly rewards: number;
  /** PCs that were switched off in the middle of a task. */
  readonly departures: number;
}

export const measureFleets = (scenario: FleetScenario, context: BenchContext): Promise<FleetMeasured> =>
  runIsolated(new URL("./main.ts", import.meta.url), scenario, context);
