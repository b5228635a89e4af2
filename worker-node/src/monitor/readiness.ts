import { stakeAmount } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import { type Obstacle, obstaclesIn } from "../services/status/obstacles.ts";
import { reasonOf } from "../services/status/told-hold.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";

/** One thing that a worker needs, and why it is as it is. */
export interface Check {
  readonly name: "worker" | "chain" | "journal" | "stake" | "gas" | "tasks" | "seats";
  readonly ok: boolean;
  readonly reason: string;
  /** What to do about it. */
  readonly todo?: string;
}

/** A worker that can be asked how it is. */
export interface Watched {
  status(): WorkerStatus;
  /** Writes something into the journal; throws if that does not work. */
  touch(): void;
}

/** Whether a worker can do what it is there for. @param minGas Wei below which nothing is claimed. */
export function checksOf({ status: ask, touch }: Watched, minGas: bigint): readonly Check[] {
  const status = ask();
  const { account, chain, fleet, run, stakesOnDemand, state, works } = status;
  if (state === "starting") return [{ name: "worker", ok: false, reason: "It is starting and reading the chain." }];
  const obstacles = obstaclesIn(status, minGas);
  const check = (name: Check["name"], isMeant: (code: string) => boolean, fine: string): Check => {
    const found: Obstacle | undefined = obstacles.find(({ code }) => isMeant(code));
    return found ? { name, ok: false, reason: found.what, todo: found.todo } : { name, ok: true, reason: fine };
  };
  const checks: Check[] = [
    { name: "worker", ok: state === "working", reason: `It is ${state}.` },
    check("chain", (code) => code.startsWith("chain-"), `Block ${chain.block} was read.`),
    journalCheck(touch),
    ...(stakesOnDemand ? [] : [check("gas", (code) => code === "no-coins", "The operator can pay for transactions.")]),
    check("tasks", (code) => code === (run?.hold && reasonOf(run.hold)), "They may run."),
  ];
  if (works && !stakesOnDemand)
    checks.push(
      stakeCheck(
        check("stake", (code) => code === "no-owner", ""),
        account,
      ),
    );
  if (fleet !== undefined) {
    const free = fleet.seats.filter(({ hold }) => hold === undefined).length;
    const reason = `${free} of ${fleet.seats.length} connected fleet nodes may compute.`;
    // The hub's own machine may do without them.
    checks.push({ name: "seats", ok: free > 0 || run?.hold === undefined, reason });
  }
  return checks;
}

function journalCheck(touch: () => void): Check {
  try {
    touch();
    return { name: "journal", ok: true, reason: "It can be written." };
  } catch (error) {
    return { name: "journal", ok: false, reason: `It cannot be written: ${describeError(error).message}` };
  }
}

function stakeCheck(owner: Check, { allottedUnits, reservedUnits }: WorkerStatus["account"]): Check {
  if (!owner.ok) return owner;
  const reason = `${stakeAmount(BigInt(reservedUnits))} of ${stakeAmount(BigInt(allottedUnits))} are reserved.`;
  if (allottedUnits !== "0") return { ...owner, reason };
  return { ...owner, ok: false, reason: "No stake is allocated to it.", todo: "conun-worker stake allocate" };
}
