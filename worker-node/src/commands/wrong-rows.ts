import type { Row } from "@conun/cli-kit/internal";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import { wrongText } from "../strategy/wrong-result.ts";

/** What `status` says of seats that computed wrongly, and of what came of it. */
export function wrongRows({ fleet, wrong = [] }: WorkerStatus): Row[] {
  const names = (fleet?.out ?? []).map(({ name }) => name).join(", ");
  return [
    ["excluded nodes", names === "" ? undefined : `${names} computed a wrong result; see conun-worker fleet`],
    ...wrong.map((result): Row => ["wrong result", wrongText(result)]),
  ];
}
