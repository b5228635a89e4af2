import { count, type Row, roughCon } from "@conun/cli-kit/internal";
import type { WorkerStatus } from "../services/status/worker-status.ts";

/** For each keeper that owes receipts: what is withheld, and why. */
export function withheldRows(status: Pick<WorkerStatus, "undelivered"> | undefined): Row[] {
  return [...Map.groupBy(status?.undelivered ?? [], ({ keeper }) => keeper)].map(([keeper, results]) => {
    const sum = results.reduce((all, { withheld }) => all + BigInt(withheld ?? 0), 0n);
    const owes = `${keeper} owes the receipt for ${count(results.length, "result")}`;
    return ["attester", `${owes}${sum === 0n ? "" : `, ${roughCon(sum)} are withheld`}. ${results[0]?.why}`];
  });
}
